import { element, write } from "./dom.js";
import { isSameClass } from "./words.js";

// Presses are ignored for this long after buttons have moved, because the person aimed at another button.
const settleTime = 400;

/** Buttons that send one request at a time, and a status line that reports the result. */
export class Actions {
  #isSending = false;
  #moved = -settleTime;
  #kept = null;
  #refusal = null;
  #awaited = null;

  /** The status line. */
  report = element("p", { class: "report", role: "status" });

  /** Call it when buttons have moved by themselves. */
  move() {
    this.#moved = performance.now();
  }

  /** Takes the agent's last stored answer and last refusal. Reports either if it belongs to the request sent from here. */
  confirm(kept, refusal) {
    this.#kept = kept ?? null;
    this.#refusal = refusal ?? null;
    const awaited = this.#awaited;
    if (awaited === null || this.#isSending) {
      return;
    }

    // A refusal quotes only the start of a long command.
    if (refusal?.kind === awaited.kind && refusal.id !== awaited.refused && awaited.text.startsWith(refusal.command ?? "")) {
      this.tell(`Refused: ${refusal.why}.`, true);
      return;
    }

    if (awaited.text === "undo" && kept?.undone && JSON.stringify(kept) !== awaited.before) {
      this.tell(`Taken back: ${kept.class}.`, false);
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

  /** Creates a button. `send` returns an error text or null. On success, `done` (a text or a function) is reported. */
  button(label, effect, send, done, request = null) {
    const button = element("button", { type: "button" }, element("strong", {}, label), effect === null ? null : element("span", {}, effect));
    button.addEventListener("click", () => this.press(send, done, request));
    return button;
  }

  /** Sends a button's request. Returns true if it was sent. */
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

  /** Shows a text in the status line. */
  tell(text, isProblem) {
    this.#awaited = null;
    this.report.classList.toggle("problem", isProblem);
    write(this.report, text);
  }
}
