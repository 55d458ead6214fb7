"use strict";
// The form of the decoder. kgen's own code does the decoding. It is compiled to
// WebAssembly and sets the functions kgenExplain, kgenDeferred and kgenQuestion.
{
  const get = (id) => document.getElementById(id);
  const hint = get("pasted").placeholder;
  let file = null;
  let isReady = false;

  /** @typedef {{pasted: string, message: string, version: string, parts: string}} Form the values of the fields, by ID */
  /** @type {Form} */
  const blank = { pasted: "", message: "", version: "", parts: "2" };

  const fill = (element, html) => {
    element.innerHTML = html;
    for (const example of element.querySelectorAll(".example")) prepare(example);
  };
  // Large messages are in the page only while their call is open.
  const toggled = (call) => {
    for (const placeholder of call.querySelectorAll(":scope > [data-deferred]")) {
      if (call.open) fill(placeholder, kgenDeferred(Number(placeholder.dataset.deferred)));
      else placeholder.replaceWith(placeholder.cloneNode()); // if it is only emptied, Chromium keeps the memory
    }
  };
  const show = (answer) => {
    get("problem").textContent = answer.problem;
    fill(get("answer"), answer.html);
    get("share").hidden = !answer.link;
    get("link").href = answer.link || "#";
    get("no-link").hidden = Boolean(answer.link) || !(answer.html || answer.isTooLong);
  };

  // An entry of the tab's history is either a link or has the form as its state. Unlike the address, that state
  // is not shared or listed among the visited pages. Unlike the web storage, other pages of the host cannot read it.
  let pendingSave = 0;
  /**
   * Saves the form for a reload, Back and Forward, unless the address is a link to it.
   * @returns {void}
   */
  const save = () => {
    if (location.hash) return;
    try {
      history.replaceState(Object.fromEntries(Object.keys(blank).map((id) => [id, get(id).value])), "");
    } catch {
      history.replaceState(null, ""); // the text exceeds the browser's limit, and an earlier one must not return
    }
  };
  /**
   * Saves the form when the typing pauses. Browsers refuse to change the history as often as a key repeats.
   * @returns {void}
   */
  const saveSoon = () => {
    clearTimeout(pendingSave);
    pendingSave = setTimeout(save, 200);
  };
  /**
   * Removes a link from the address, so that nobody reloads or shares the bytes of an earlier message. Back returns to it.
   * @returns {void}
   */
  const leaveLink = () => {
    if (location.hash) history.pushState(null, "", location.href.split("#")[0]);
  };
  /**
   * Shows the answer to the form.
   * @returns {string} the link to that answer, or ""
   */
  const explain = () => {
    const bytes = file ? file.bytes : new TextEncoder().encode(get("pasted").value);
    const version = get("version").value === "" ? -1 : Number(get("version").value);
    const answer = kgenExplain(file ? file.name : "", bytes, get("message").value.trim(), version, Number(get("parts").value));
    show(answer);
    return answer.link;
  };
  const decode = () => {
    if (explain() !== location.hash) leaveLink();
    save();
  };
  // forget clears the chosen file when other bytes are entered. The same file can
  // then be chosen again.
  const forget = () => {
    file = null;
    get("file").value = "";
    get("pasted").placeholder = hint;
  };
  const take = async (chosen) => {
    if (!chosen) return;
    file = { name: chosen.name, bytes: new Uint8Array(await chosen.arrayBuffer()) };
    get("pasted").value = "";
    get("pasted").placeholder = chosen.name;
    decode();
  };
  /**
   * Replaces everything in the form, including a file.
   * @param {Form} form
   * @returns {void}
   */
  const enter = (form) => {
    forget();
    for (const id of Object.keys(blank)) get(id).value = form[id];
  };
  /**
   * Shows the answer to the link in the address, and goes to it. On a phone, the form fills the screen.
   * @returns {void}
   */
  const follow = () => {
    const isShown = !get("share").hidden && get("link").hash === location.hash; // as after "Link to this"
    const question = kgenQuestion(location.hash);
    if (question.problem) {
      show({ html: "", link: "", problem: question.problem });
    } else {
      enter({
        pasted: question.data,
        message: question.message,
        version: question.version < 0 ? "" : String(question.version),
        parts: String(question.parts || (question.message ? 0 : 2)),
      });
      explain();
    }

    if (isShown) return;
    get("result").scrollIntoView();
    get("result").focus({ preventScroll: true });
  };
  /**
   * Returns to the current entry of the history.
   * @returns {void}
   */
  const restore = () => {
    clearTimeout(pendingSave); // it was for the entry that the user has left
    enter(history.state ?? blank);
    if (!isReady) return;

    if (location.hash) follow();
    else if (get("pasted").value.trim()) explain();
    else show({ html: "", link: "", problem: "" });
  };
  addEventListener("popstate", restore);
  get("question").addEventListener("input", saveSoon);
  if (history.state) restore();

  // example is a DeleteRecords request: the records of partition 0 of the topic
  // orders, up to offset 42.
  const example = "00000029 0015 0002 00000007 0002 6d65 00 02 07 6f7264657273 02 00000000 000000000000002a 00 00 00007530 00";

  // Other bytes outdate the link at once, even if they are never decoded.
  for (const [id, event] of [["pasted", "input"], ["file", "change"]]) {
    get(id).addEventListener(event, () => {
      get("share").hidden = get("no-link").hidden = true;
      leaveLink();
    });
  }

  // A file that arrives while the program is loading waits in the file field, unless text replaces it.
  get("pasted").addEventListener("input", forget);
  const dropping = (on) => document.body.classList.toggle("dropping", on);
  addEventListener("dragover", (e) => { e.preventDefault(); dropping(true); });
  addEventListener("dragleave", (e) => { if (!e.relatedTarget) dropping(false); });
  addEventListener("drop", (e) => {
    e.preventDefault();
    dropping(false);
    if (!e.dataTransfer.files.length) return;
    get("file").files = e.dataTransfer.files;
    get("file").dispatchEvent(new Event("change"));
  });

  const ready = (messages) => {
    isReady = true;
    get("loading").hidden = true;
    get("example").disabled = false;
    get("example").addEventListener("click", () => {
      enter({ ...blank, pasted: example });
      decode();
    });
    get("messages").append(...messages.map((name) => new Option(name)));
    get("decode").disabled = false;
    get("question").addEventListener("submit", (e) => { e.preventDefault(); decode(); });
    get("pasted").addEventListener("paste", () => setTimeout(decode)); // after the text is inserted
    get("pasted").addEventListener("keydown", (e) => { if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) decode(); });
    get("file").addEventListener("change", (e) => take(e.target.files[0]));
    get("answer").addEventListener("toggle", (e) => toggled(e.target), { capture: true }); // it does not bubble

    // What was entered while the program was loading is more recent than the link that opened the page.
    const waiting = get("file").files[0];
    if (waiting) take(waiting);
    else if (get("pasted").value.trim()) decode();
    else if (location.hash) follow();
  };
  // The program is in a script, because pages opened from a disk can load only
  // scripts.
  const start = async () => {
    const packed = Uint8Array.from(atob(kgenProgram), (c) => c.charCodeAt(0));
    const program = new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip")));
    const go = new Go();
    const { instance } = await WebAssembly.instantiate(await program.arrayBuffer(), go.importObject);
    globalThis.kgenReady = ready;
    go.run(instance);
  };
  const script = document.createElement("script");
  script.src = "program.js";
  const failed = (e) => { get("loading").hidden = true; get("problem").textContent = `Cannot load the decoder: ${e.message || "program.js is missing"}`; };
  script.addEventListener("load", () => start().catch(failed));
  script.addEventListener("error", failed);
  document.head.append(script);
}
