import { element, write } from "./dom.js";
import { isSameClass } from "./words.js";

// A button that has just appeared under a finger was not the one that was meant.
const settleTime = 400;

/** Buttons that send something, one at a time, and a line that reports how that went. */
export class Actions {
  #isSending = false;
  #moved = -settleTime;
  #kept = null;
  #refusal = null;
  #awaited = null;

  /** The line. */
  report = element("p", { class: "report", role: "status" });

  /** Call it when buttons have moved by themselves. */
  move() {
    this.#moved = performance.now();
  }

  /** Takes the last answer that the agent has kept, and its last refusal. The line reports what is about the request from here. */
  confirm(kept, refusal) {
    this.#kept = kept ?? null;
    this.#refusal = refusal ?? null;
    const awaited = this.#awaited;
    if (awaited === null || this.#isSending) {
      return;
    }

    if (refusal?.kind === awaited.kind && refusal.id !== awaited.refused && (refusal.command ?? awaited.text) === awaited.text) {
      this.tell(`Refused: ${refusal.why}.`, true);
      return;
    }

    if (awaited.kind !== "answer" || !kept || !isSameClass(kept.class, awaited.text) || JSON.stringify(kept) === awaited.before) {
      return;
    }

    const isClass = kept.class !== "usual" && kept.class !== "unusual";
    const number = `${kept.rows} ${isClass ? "row" : "window"}${kept.rows === 1 ? "" : "s"}`;
    const before = kept.before ? `, ${kept.beforeRows ?? 0} of ${kept.before}` : "";
    this.tell(isClass ? `Kept: ${number} of ${kept.class}${before}.` : `Kept: ${number} as ${kept.class}.`, false);
  }

  /** A button that sends the answer `text`. The line reports `done` until the agent confirms or refuses it. */
  answer(label, effect, text, send, done) {
    return this.button(label, effect, send, done, { kind: "answer", text });
  }

  /** A button that sends the command `text`. The line reports `done` unless the agent refuses it. */
  command(label, effect, text, send, done) {
    return this.button(label, effect, send, done, { kind: "command", text });
  }

  /** A button. `send` returns what went wrong, or null; `done` is then reported, or what it returns. */
  button(label, effect, send, done, request = null) {
    const button = element("button", { type: "button" }, element("strong", {}, label), effect === null ? null : element("span", {}, effect));
    button.addEventListener("click", () => this.press(send, done, request));
    return button;
  }

  /** Does what a button does. Returns true if it was sent. */
  async press(send, done, request) {
    if (this.#isSending) {
      return false;
    }

    if (performance.now() - this.#moved < settleTime) {
      this.tell("The buttons have just moved. Look again, then press.", true);
      return false;
    }

    this.#isSending = true;
    this.tell("Sending…", false);
    const before = JSON.stringify(this.#kept);
    const refused = this.#refusal?.id;
    const problem = await send();
    this.#isSending = false;
    this.tell(problem ?? (typeof done === "function" ? done() : done), problem !== null);
    this.#awaited = request === null || problem !== null ? null : { ...request, before, refused };
    this.confirm(this.#kept, this.#refusal);
    return problem === null;
  }

  /** Reports something. */
  tell(text, isProblem) {
    this.#awaited = null;
    this.report.classList.toggle("problem", isProblem);
    write(this.report, text);
  }
}
