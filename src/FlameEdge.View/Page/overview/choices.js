import { element, write } from "../base/dom.js";
import { keepDraft } from "../base/drafts.js";
import { Answers, canBeAnswered, undoAnswer } from "../devices/answers.js";
import { longestNote } from "../devices/commands.js";
import { acknowledge, answerAlarm, hasNote, note, noteKey, pauseAlarmed, repair } from "../devices/orders.js";
import { classesOf } from "../devices/reasons.js";
import { isOpen } from "./incident.js";

/** The three buttons of a card. Each keeps its element, so that the focus stays when its meaning changes. */
export class Choices {
  #row;
  #key = "";
  #buttons = [0, 1, 2].map(() => element("button", { type: "button" }));
  #three = element("div", { class: "three" }, ...this.#buttons);
  #note = element("input", { type: "text", maxlength: longestNote, "aria-label": "Note", placeholder: "A note…" });
  #noting = element("form", { class: "another", autocomplete: "off" }, this.#note, element("button", { type: "submit" }, "Add"));
  #asked = element("div", { class: "asked" });
  #unfolded = null;

  element = element("div", { class: "choices acts" }, this.#three, this.#asked);

  constructor(actions) {
    this.actions = actions;
    this.answers = new Answers(actions, (text, more) => this.#name(text, more), text => `Sent: this is ${text}.`);
    this.#asked.append(this.answers.element, this.#noting);
    this.#buttons.forEach((button, place) => button.addEventListener("click", () => this.#press(this.#offered()[place])));
    this.#noting.addEventListener("submit", async event => {
      event.preventDefault();
      if (await actions.press(note(this.#row, this.#note))) {
        this.#fold();
      }
    });
    this.#asked.addEventListener("keydown", event => event.key === "Escape" && this.#fold());
  }

  /** Offers what fits the device's state. Nothing reaches a lost agent. */
  update(row) {
    this.#row = row;
    keepDraft(this.#note, noteKey(row));
    if (canName(row)) {
      this.answers.show(row, row.alarm.classes ?? [], [], classesOf(row));
    }

    this.#label();
    this.#show(this.#unfolded);
  }

  #offered() {
    const row = this.#row;
    const canClose = Boolean(row.incident) && (row.condition !== "alarm" || Boolean(row.acknowledged));

    // An answer does not end the alarm of a limit or a state, even if the behaviour is unusual too.
    const canDismiss = canBeAnswered(row.alarm) && !["limit", "state"].includes(row.alarm.kind);
    return [
      canClose ? repair(row, this.#note) : acknowledge(row, "I'm on it", this.#note),
      canName(row) ? { label: "Name the fault", part: this.answers.element } : { label: "Add a note", part: this.#noting },
      canDismiss ? dismiss(row) : pauseAlarmed(row, "Pause 8 hours", "8h"),
    ];
  }

  #label() {
    const offered = this.#offered();
    const key = offered.map(({ label }) => label).join();
    if (this.#key !== "" && key !== this.#key) {
      this.actions.move();
    }

    this.#key = key;
    this.#unfolded = this.#unfolded === offered[1].part ? this.#unfolded : null;
    offered.forEach(({ label, effect }, place) => {
      write(this.#buttons[place], label);
      this.#buttons[place].title = effect ?? "";
    });
  }

  #press({ part, ...action }) {
    if (!part) {
      this.actions.press(action);
      return;
    }

    this.#show(this.#unfolded === part ? null : part);
    this.#unfolded?.querySelector(".buttons button, input[type=text]")?.focus();
  }

  async #name(text, more) {
    const problem = await answerAlarm(this.#row, text, more);
    if (problem === null) {
      this.#fold();
    }

    return problem;
  }

  #fold() {
    this.#show(null);
    this.#buttons[1].focus();
  }

  // A typed note stays in sight, also after its incident has closed. One that is typed under More does not unfold this field.
  #show(part) {
    const canAct = isOpen(this.#row) && this.#row.condition !== "lost";
    this.#unfolded = canAct ? part : null;
    this.#three.hidden = !canAct;
    this.answers.element.hidden = this.#unfolded !== this.answers.element;
    this.#noting.hidden = this.#unfolded !== this.#noting && !(hasNote(this.#row) && (!this.#noting.hidden || !canAct));
    this.#asked.hidden = this.answers.element.hidden && this.#noting.hidden;
    this.element.hidden = !canAct && this.#asked.hidden;
    this.#buttons[1].setAttribute("aria-expanded", this.#unfolded !== null);
  }
}

const canName = row => canBeAnswered(row.alarm)
  && [...row.alarm.classes ?? [], ...row.classLists.find(list => list.agent === row.agent)?.classes ?? []].length > 0;

const dismiss = row => ({
  label: "False alarm",
  effect: "The same again raises no alarm for 400 days.",
  wayBack: undoAnswer,
  send: () => answerAlarm(row, "usual"),
  done: "Sent: this is usual.",
  awaits: { kind: "answer", text: "usual" },
});
