"use strict";
// This script highlights a line of the tree and its bytes together, by pointer and
// by keyboard, and searches the index. All content can be read without it.
document.documentElement.classList.add("scripted");

// A key that moves the focus can scroll another line under a resting pointer. The browser reports that
// like a move, so the focus keeps the mark until the pointer's position changes or the wheel turns.
let focusHasMark = false;
let pointerPosition = "";
for (const event of ["mouseout", "mouseover", "mousemove", "wheel"]) {
  addEventListener(event, (e) => {
    const position = `${e.clientX},${e.clientY}`;
    if (position !== pointerPosition || event === "wheel") focusHasMark = false;
    pointerPosition = position;
  }, { capture: true, passive: true });
}

/**
 * Links the bytes of an example to the lines of its tree.
 * @param {HTMLElement} example
 */
const prepare = (example) => {
  const bytes = [...example.querySelectorAll(".bytes b")];
  const lines = [...example.querySelectorAll(".tree li")];
  const status = example.querySelector(".status");
  let marked = [];

  // mark highlights a line and its bytes. Lines within compressed records have
  // no bytes of their own.
  const mark = (line) => {
    if (line === marked[0]) return;
    for (const element of marked) element.classList.remove("on");
    marked = [];
    status.textContent = "";
    if (!line) return;
    const start = Number(line.dataset.o), length = Number(line.dataset.l);
    marked = line.dataset.o === undefined ? [line] : [line, ...bytes.slice(start, start + length)];
    for (const element of marked) element.classList.add("on");
    status.textContent = line.querySelector("code").textContent;
  };
  const scroller = example.querySelector(".pinned .wide");
  /**
   * Scrolls the bytes, but not the page, to those that are marked. If they do not all fit, their start wins.
   * @returns {void}
   */
  const reveal = () => {
    if (marked.length < 2) return;
    const top = scroller.getBoundingClientRect().top;
    const toLast = marked.at(-1).getBoundingClientRect().bottom - top - scroller.clientHeight;
    const toFirst = marked[1].getBoundingClientRect().top - top;
    scroller.scrollTop += Math.min(Math.floor(toFirst), Math.max(Math.ceil(toLast), 0));
  };
  const lineOf = (target) => {
    const byte = target.closest(".bytes b");
    return byte ? lines[Number(byte.dataset.n)] : target.closest(".tree li");
  };
  /**
   * Marks the line or the byte that an element belongs to.
   * @param {Element} target
   * @returns {void}
   */
  const select = (target) => {
    mark(lineOf(target));
    if (target.closest(".tree")) reveal(); // a byte must stay under the pointer
  };
  for (const event of ["mouseover", "mousemove"]) {
    example.addEventListener(event, (e) => { if (!focusHasMark) select(e.target); });
  }
  example.addEventListener("mouseleave", () => { if (!focusHasMark) mark(null); });
  example.addEventListener("focusin", (e) => {
    focusHasMark = true;
    select(e.target);
  });
  example.addEventListener("focusout", () => mark(null));

  // Tab moves to the bytes or to the tree, and the arrow keys within them.
  const move = (list, from, step) => {
    const to = list[from + step];
    if (!to) return false;
    list[from].tabIndex = -1;
    to.tabIndex = 0;
    to.focus();
    return true;
  };
  example.addEventListener("keydown", (e) => {
    if (e.altKey || e.metaKey) return; // the browser's shortcuts for Back and Forward
    const inBytes = bytes.indexOf(e.target), inLines = lines.indexOf(e.target);
    const steps = inBytes >= 0
      ? { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -16, ArrowDown: 16, Home: -inBytes, End: bytes.length - 1 - inBytes }
      : { ArrowUp: -1, ArrowDown: 1, Home: -inLines, End: lines.length - 1 - inLines };
    const step = steps[e.key];
    if ((inBytes < 0 && inLines < 0) || step === undefined) return;
    if (move(inBytes >= 0 ? bytes : lines, Math.max(inBytes, inLines), step)) e.preventDefault();
  });
};
for (const example of document.querySelectorAll(".example")) prepare(example);

// Mark the shown version in the list of versions.
const versions = [...document.querySelectorAll(".versions a")];
const markVersion = () => {
  const chosen = versions.find((a) => a.hash === location.hash) || versions.find((a) => a.className === "latest");
  for (const a of versions) a.removeAttribute("aria-current");
  if (chosen) chosen.setAttribute("aria-current", "true");
};
addEventListener("hashchange", markVersion);
markVersion();

/**
 * Says so if the address asks for a version that the page lacks, such as one that Kafka has removed.
 * @returns {void}
 */
const noteMissingVersion = () => {
  const notice = document.getElementById("missing-version"), asked = location.hash.match(/^#v(\d+)$/)?.[1];
  if (!notice) return;
  const isMissing = asked !== undefined && !document.getElementById(`v${asked}`);
  const shown = document.querySelector(".version.latest").id.slice(1);
  notice.textContent = isMissing ? `This page has no version ${asked}, so it shows version ${shown}.` : "";
};
addEventListener("hashchange", noteMissingVersion);
noteMissingVersion();

// Links to sections scroll without changing the address, which selects the version.
// Otherwise they behave like any link: they move the focus, and Back returns to them.
for (const a of document.querySelectorAll(".sections a")) {
  a.addEventListener("click", (e) => {
    if (e.altKey || e.ctrlKey || e.metaKey || e.shiftKey) return;
    history.pushState(null, "");

    const section = document.getElementById(a.hash.slice(1));
    const details = section.closest("details");
    if (details) details.open = true;
    (details || section).scrollIntoView();
    section.tabIndex = -1;
    section.focus({ preventScroll: true });
    e.preventDefault();
  });
}

const search = document.getElementById("search");
if (search) {
  const rows = [...document.querySelectorAll(".index tbody tr")];
  // Kafka's protocol guide spells RackId as rack_id.
  const fold = (text) => text.toLowerCase().replaceAll("_", "");
  const filter = () => {
    const wanted = fold(search.value.trim()), parts = wanted.split(/\s+/);
    let count = 0, first = null;
    for (const row of rows) {
      const key = row.cells[0].textContent, name = fold(row.cells[1].textContent), words = fold(row.dataset.words);
      const hit = wanted === key || parts.every((part) => name.includes(part) || words.includes(part));
      row.hidden = !hit;
      if (!hit) continue;
      count++;
      // Enter opens the first result, but prefers the message with exactly this name.
      const link = row.querySelector("a");
      if (link && (!first || name === parts.join(""))) first = link;
    }
    for (const group of document.querySelectorAll(".group")) {
      group.hidden = !group.querySelector("tbody tr:not([hidden])");
    }
    document.getElementById("found").textContent = wanted ? `${count} found` : "";
    return first;
  };
  search.addEventListener("input", filter);
  search.addEventListener("keydown", (e) => {
    const link = e.key === "Enter" && search.value.trim() ? filter() : null;
    if (link) link.click();
  });
  filter(); // the browser may have restored an earlier search
}
