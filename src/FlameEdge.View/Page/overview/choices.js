import { harmless } from "../base/actions.js";
import { element, write } from "../base/dom.js";
import { answer, command } from "../base/requests.js";
import { Answers, canBeAnswered } from "../devices/answers.js";
import { longestNote } from "../devices/commands.js";
import { isOpen } from "./incident.js";

/** The three buttons of a card. Each keeps its element, so that the focus stays when its meaning changes. */
export class Choices {
  #row;
  #key = "";
  #offered = [];
  #buttons = [0, 1, 2].map(() => element("button", { type: "button" }));
  #note = element("input", { type: "text", maxlength: longestNote, required: "", "aria-label": "Note", placeholder: "A note…" });
  #noting = element("form", { class: "another", autocomplete: "off" }, this.#note, element("button", { type: "submit" }, "Add"));
  #asked = element("div", { class: "asked", hidden: "" });

  element = element("div", { class: "choices acts" }, element("div", { class: "three" }, ...this.#buttons), this.#asked);

  constructor(actions) {
    this.actions = actions;
    this.answers = new Answers(actions, (text, more) => this.#name(text, more), text => `Sent: this is ${text}.`);
    this.#buttons.forEach((button, place) => button.addEventListener("click", () => this.#offered[place].press()));
    this.#noting.addEventListener("submit", event => {
      event.preventDefault();
      this.#write();
    });
    this.#asked.addEventListener("keydown", event => event.key === "Escape" && this.#fold());
  }

  /** Offers what fits the device's state. Nothing reaches a lost agent. */
  update(row) {
    const canName = canBeAnswered(row.alarm) && classesOf(row).length > 0;

    // An answer does not end the alarm of a limit or a state, even if the behaviour is unusual too.
    const canDismiss = canBeAnswered(row.alarm) && !["limit", "state"].includes(row.alarm.kind);
    this.#row = row;
    this.element.hidden = !isOpen(row) || row.condition === "lost";
    this.#offered = [
      this.#firstOf(row),
      canName ? { label: "Name the fault", press: () => this.#unfold(this.answers.element) }
        : { label: "Add a note", press: () => this.#unfold(this.#noting) },
      canDismiss ? { label: "False alarm", effect: "The same again raises no alarm for 400 days.", press: () => this.#dismiss() }
        : this.#command("Pause 8 hours", "No alarms and no learning in this time.", "pause 8h"),
    ];
    if (canName) {
      this.answers.show(row, row.alarm.classes ?? [], [], row.alarm.kind === "class" ? row.class : null);
    }

    this.#label();
  }

  #firstOf(row) {
    const canClose = Boolean(row.incident) && (row.condition !== "alarm" || Boolean(row.acknowledged));
    return canClose ? this.#command("Repaired", "Closes the incident.", "repaired")
      : this.#command("I'm on it", "Acknowledges the alarm, and stops its reminders.", "acknowledge");
  }

  #label() {
    const key = this.#offered.map(({ label }) => label).join();
    if (key === this.#key) {
      return;
    }

    if (this.#key !== "") {
      this.actions.move();
    }

    // Typed text stays while the second button keeps its meaning.
    if (this.#buttons[1].textContent !== this.#offered[1].label) {
      this.#show(null);
    }

    this.#key = key;
    this.#offered.forEach(({ label, effect }, place) => {
      write(this.#buttons[place], label);
      this.#buttons[place].title = effect ?? "";
    });
  }

  #command(label, effect, text) {
    return { label, effect, press: () => this.#send(text) };
  }

  #send(text, words = text) {
    const send = () => command(this.#row.id, text);
    return this.actions.press({ wayBack: harmless, send, done: `Sent: ${words}.`, awaits: { kind: "command", text } });
  }

  #dismiss() {
    const send = () => answer(this.#row.id, "usual", { alarm: this.#row.alarm });
    return this.actions.press({ wayBack: harmless, send, done: "Sent: this is usual.", awaits: { kind: "answer", text: "usual" } });
  }

  async #name(text, more) {
    const problem = await answer(this.#row.id, text, { alarm: this.#row.alarm, ...more });
    if (problem === null) {
      this.#fold();
    }

    return problem;
  }

  async #write() {
    if (await this.#send(`note ${this.#note.value.trim()}`, "note")) {
      this.#note.value = "";
      this.#fold();
    }
  }

  #unfold(part) {
    this.#show(this.#asked.hidden ? part : null);
    this.#asked.querySelector(".buttons button, input[type=text]")?.focus();
  }

  #fold() {
    this.#show(null);
    this.#buttons[1].focus();
  }

  #show(part) {
    this.#asked.hidden = part === null;
    this.#asked.replaceChildren(...part === null ? [] : [part]);
    this.#buttons[1].setAttribute("aria-expanded", part !== null);
  }
}

const classesOf = row => [...row.alarm.classes ?? [], ...row.classLists.find(list => list.agent === row.agent)?.classes ?? []];
