"use strict";
// This script makes a page of the protocol light or dark, like the theme that the reader has chosen in the
// manual. Without a choice, the page follows the system.
{
  /** @type {Record<string, string>} the color scheme of each of mdBook's themes */
  const schemes = { light: "light", rust: "light", ayu: "dark", coal: "dark", navy: "dark" };

  /** @returns {void} */
  const apply = () => {
    try {
      document.documentElement.style.colorScheme = schemes[localStorage.getItem("mdbook-theme")] ?? "";
    } catch {
      // The reader has blocked the storage, so mdBook has not saved a choice either.
    }
  };
  apply();
  addEventListener("pageshow", apply); // Back and Forward can show a page without loading it
  addEventListener("storage", apply); // a choice in another tab
}
