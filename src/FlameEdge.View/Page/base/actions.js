import { element, write } from "./dom.js";

// A button that has just appeared under a finger was not the one that was meant.
const settleTime = 400;

/** Buttons that send something, one at a time, and a line that reports how that went. */
export class Actions {
  #isSending = false;
  #moved = -settleTime;
  #kept = null;
  #awaited = null;

  /** The line. */
  report = element("p", { class: "report", role: "status" });

  /** Call it when buttons have moved by themselves. */
  move() {
    this.#moved = performance.now();
  }

  /** Takes the last answer that the agent has kept. If it is the one that was sent from here, the line confirms it. */
  confirm(kept) {
    this.#kept = kept ?? null;
    if (this.#awaited === null || this.#isSending || kept?.class !== this.#awaited.text || JSON.stringify(kept) === this.#awaited.before) {
      return;
    }

    const isClass = kept.class !== "usual" && kept.class !== "unusual";
    const number = `${kept.rows} ${isClass ? "row" : "window"}${kept.rows === 1 ? "" : "s"}`;
    this.tell(isClass ? `Kept: ${number} of ${kept.class}.` : `Kept: ${number} as ${kept.class}.`, false);
  }

  /** A button that sends the answer `text`. The line reports `done` until the agent confirms it. */
  answer(label, effect, text, send, done) {
    return this.button(label, effect, send, done, text);
  }

  /** A button. `send` returns what went wrong, or null; `done` is then reported, or what it returns. */
  button(label, effect, send, done, answer = null) {
    const button = element("button", { type: "button" }, element("strong", {}, label), effect === null ? null : element("span", {}, effect));
    button.addEventListener("click", async () => {
      if (this.#isSending) {
        return;
      }

      if (performance.now() - this.#moved < settleTime) {
        this.tell("The buttons have just moved. Look again, then press.", true);
        return;
      }

      this.#isSending = true;
      this.tell("Sending…", false);
      const before = JSON.stringify(this.#kept);
      const problem = await send();
      this.#isSending = false;
      this.tell(problem ?? (typeof done === "function" ? done() : done), problem !== null);
      this.#awaited = answer === null || problem !== null ? null : { text: answer, before };
      this.confirm(this.#kept);
    });
    return button;
  }

  /** Reports something. */
  tell(text, isProblem) {
    this.#awaited = null;
    this.report.classList.toggle("problem", isProblem);
    write(this.report, text);
  }
}
