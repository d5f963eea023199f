import { element, write } from "./dom.js";
import { takeDraft } from "./drafts.js";
import { askAbout } from "./question.js";
import { isSameClass } from "./words.js";

// Presses are ignored for this long after buttons have moved, because the person aimed at another button.
const settleTime = 400;

/** The way back of an action that needs none, such as a note or a download. */
export const harmless = "It changes nothing that you must take back.";

// True while the second half of a double click is handled, also by a form that it submits.
let isSecondClick = false;
addEventListener("click", event => {
  isSecondClick = event.detail > 1;
  setTimeout(() => isSecondClick = false);
}, { capture: true });

/**
 * What a button does. It is declared before the press, so that `send` names the target that the person has seen.
 * @typedef Action
 * @property label The button's words.
 * @property [effect] One sentence below them, and in the question.
 * @property target What it acts on, such as "the job wear". The question is "`verb` `target`?".
 * @property [verb] Replaces the label in the question.
 * @property [reach] A sentence that names what it changes beyond what the card shows. With one, it asks first.
 * @property [wayBack] A sentence on how to undo it, or `harmless`. Without one, it asks first.
 * @property [problem] What is wrong with the input. With one, nothing is sent.
 * @property send Sends the request. Returns an error text or null.
 * @property [done] A text, or a function that returns one. It is reported on success.
 * @property [typed] The fields whose drafts it sends. They are cleared once it is sent, and filled again if an agent refuses it.
 * @property [awaits] The `{ kind, text }` of a command or answer that an agent confirms or refuses later: see `confirm`.
 */

/** The guard of all buttons: it sends one request at a time, asks first where needed, and reports the receiver's answer. */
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
      awaited.restore.forEach(restore => restore());
      this.tell(`Refused: ${refusal.why}.`, true);
      return;
    }

    if (awaited.kind === "command" && awaited.text.startsWith("undo ") && kept?.undone && JSON.stringify(kept) !== awaited.before) {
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

  /** Creates the button of an action. */
  button(action) {
    const { label, effect } = action;
    const button = element("button", { type: "button" }, element("strong", {}, label), effect ? element("span", {}, effect) : null);
    button.addEventListener("click", () => this.press(action));
    return button;
  }

  /** Carries out an action. Returns true if it was sent. */
  async press(action) {
    if (this.#isSending || isSecondClick) {
      return false;
    }

    const problem = hasSettled(this.#moved) ? action.problem : "The buttons have just moved. Look again, then press.";
    if (problem) {
      this.tell(problem, true);
      return false;
    }

    if (action.reach || !action.wayBack) {
      const asked = performance.now();
      this.tell("", false);
      if (!await askAbout(action, () => !isSecondClick && hasSettled(asked))) {
        return false;
      }
    }

    return this.#send(action);
  }

  /** Shows a text in the status line. */
  tell(text, isProblem) {
    this.#awaited = null;
    this.report.classList.toggle("problem", isProblem);
    write(this.report, text);
  }

  async #send({ send, done = "", typed = [], awaits }) {
    this.#isSending = true;
    this.tell("Sending…", false);
    const before = JSON.stringify(this.#kept);
    const refused = this.#refusal?.id;
    const texts = typed.map(input => input.value);
    const problem = await send();
    const restore = problem === null ? typed.map((input, at) => takeDraft(input, texts[at])) : [];
    this.#isSending = false;
    this.tell(problem ?? (typeof done === "function" ? done() : done), problem !== null);
    this.#awaited = awaits && problem === null ? { ...awaits, before, refused, restore } : null;
    this.confirm(this.#kept, this.#refusal);
    return problem === null;
  }
}

const hasSettled = moved => performance.now() - moved >= settleTime;
