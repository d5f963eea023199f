import { element, write } from "../base/dom.js";
import { draftKey, keepDraft } from "../base/drafts.js";
import { isSameClass } from "../base/words.js";
import { alike } from "./spelling.js";

// Agents refuse longer names.
const longestClass = 40;
const mostOfOthers = 8;

// A first class with any other name may be a fault, so people must tick the box themselves.
const healthy = /^(ok|healthy|normal|good|fine)$/i;

/** The way back of an answer. */
export const undoAnswer = "Undo the last answer takes it back.";

/** True if people can label the windows of this alarm. */
export const canBeAnswered = alarm => Boolean(alarm?.id) || alarm?.kind === "class" || alarm?.kind === "unusual";

/** The answers that people can give: known classes, those of other agents, a new one, and words such as `usual`. */
export class Answers {
  #key = "";
  #first = null;
  #known = [];
  #doubted = null;
  #buttons = element("div", { class: "buttons" });
  #box = element("input", { type: "checkbox" });
  #boxText = element("span");
  #before = element("label", { class: "before" }, this.#box, this.#boxText);
  #field = element("input", { type: "text", placeholder: "Another fault…", "aria-label": "Another fault", maxlength: longestClass });
  #another = element("form", { class: "another", autocomplete: "off" }, this.#field, element("button", { type: "submit" }, "Add"));

  element = element("div", { class: "answers" }, this.#buttons);

  /**
   * @param send Gets a class and `{ add, before }`, and returns an error text or null.
   * @param done Returns the text for a sent class.
   * @param about Names the draft of a new class.
   */
  constructor(actions, send, done, about = "alarm") {
    Object.assign(this, { actions, send, done, about });
    this.#another.addEventListener("submit", event => {
      event.preventDefault();
      this.#add(this.#field.value.trim());
    });
  }

  /**
   * @param row The device.
   * @param classes Its classes as the alarm, the question or the history names them.
   * @param words Further buttons, each as `[answer, label, effect]`.
   * @param shown The classes that an alarm names.
   */
  show(row, classes, words, shown = []) {
    keepDraft(this.#field, draftKey(row.id, this.about));
    const own = [...new Set([...classes, ...row.classLists.find(list => list.agent === row.agent)?.classes ?? []])];
    const canAdd = own.length > 0;
    const others = canAdd ? othersOf(row, own) : [];
    const key = JSON.stringify([own, others, words, shown, canAdd]);
    if (key === this.#key) {
      return;
    }

    if (this.#key !== "") {
      this.actions.move();
    }

    this.#key = key;
    this.#known = [...own, ...others.map(([name]) => name)];
    this.#offer(canAdd ? own[0] : null);
    this.#buttons.replaceChildren(
      ...own.map(name => this.#button(name, name, shown.includes(name) ? "The alarm is right." : null, false)),
      ...others.map(([name, agent]) => this.#button(name, name, `Known from ${agent}.`, true)),
      ...words.map(([text, label, effect]) => this.#button(text, label, effect, false)));
  }

  // The field and the box stay while the buttons change, so that the focus stays.
  #offer(first) {
    if (first === this.#first) {
      return;
    }

    this.#first = first;
    this.#box.checked = healthy.test(first ?? "");
    write(this.#boxText, `Before that it was ${first}`);
    this.element.replaceChildren(...first === null ? [this.#buttons] : [this.#before, this.#buttons, this.#another]);
  }

  #button(text, label, effect, add) {
    const button = this.actions.button({ label, effect, ...this.#actionOf(text, add) });
    button.dataset.answer = text;
    return button;
  }

  #add(name) {
    const meant = alike(name, this.#known);
    if (name === "") {
      this.actions.tell("Type the name of the fault first, such as bearing.", true);
    } else if (meant !== undefined && name !== this.#doubted) {
      this.#doubted = name;
      this.actions.tell(`Did you mean ${meant}? Then press that. Press Add again to keep ${name}.`, true);
    } else {
      this.actions.press({ ...this.#actionOf(name, true), typed: [this.#field] });
    }
  }

  #actionOf(text, add) {
    return { wayBack: undoAnswer, send: () => this.#send(text, add), done: () => this.done(text), awaits: { kind: "answer", text } };
  }

  #send(text, add) {
    const isFault = this.#first !== null && !["usual", "unusual", this.#first].some(name => isSameClass(name, text));
    return this.send(text, { add, before: isFault && this.#box.checked ? this.#first : null });
  }
}

// The classes that only other agents have for this dataset, each with one of these agents.
function othersOf(row, own) {
  const others = [];
  for (const { agent, classes } of row.classLists.toSorted((one, other) => one.agent < other.agent ? -1 : 1)) {
    const isNew = name => ![...own, ...others.map(([known]) => known)].some(known => isSameClass(known, name));
    others.push(...classes.filter(isNew).slice(0, mostOfOthers - others.length).map(name => [name, agent]));
  }

  return others;
}
