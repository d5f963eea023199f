import { Actions } from "../base/actions.js";
import { linkTo } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { answer } from "../base/requests.js";
import { captioned, nameOf, statesOf } from "../base/words.js";
import { Answers, canBeAnswered } from "./answers.js";
import { Commands } from "./commands.js";
import { Corrections } from "./corrections.js";
import { factList, factsOf, numberTable, reasonTable, valueList } from "./facts.js";
import { answerAlarm } from "./orders.js";
import { alarmOf, classesOf, pendingOf, questionOf } from "./reasons.js";

const movesButtons = ["question", "alarm"];
const usual = ["usual", "This is usual", "Raises no alarm again."];
const unusual = ["unusual", "This is unusual", "It never counts as usual by itself."];

// The chart marks this many milliseconds before and after a question's window.
const aroundQuestion = 10_000;

/** The opened part of a row: why there is an alarm, figures, the open question, and what people can do. */
export class Details {
  #parts = new Map();
  #actions = new Actions();
  #row;
  #commands;
  #corrections = new Corrections(this.#actions);
  #title = element("h3");
  #alarm = new Answers(this.#actions, (text, more) => answerAlarm(this.#row, text, more), text => `Sent: this is ${text}.`);
  #question = new Answers(this.#actions, (text, more) => this.#answer(text, more), text => `Sent: it was ${text}.`, "question");
  #sections = {
    alarm: element("section", { class: "alarm" }, this.#title, this.#add("alarm", "cause"), this.#alarm.element),
    question: element("section", { class: "question" }, this.#add("question", "cause"), this.#question.element),
  };

  /** @param row The device. @param hasPage Whether to lead to the device's own page. */
  constructor(row, hasPage = false) {
    this.#commands = new Commands(this.#actions, hasPage);
    this.needs = element("div", { class: "needs" });
    this.element = element("div", { class: "details", role: "group", tabindex: "-1", "aria-label": nameOf(row) },
      element("div", { class: "work" }, this.needs, this.#commands.element, this.#corrections.element),
      element("div", { class: "facts" }, this.#add("values"), this.#add("numbers"), this.#add("place")),
      this.#actions.report);
    this.update(row);
  }

  /** Shows a device's current state. A part is rebuilt only if its content changes, so that the focus stays. */
  update(row) {
    const hadFocus = this.element.contains(document.activeElement);
    this.#row = row;
    this.#showAlarm(row);
    this.#showQuestion(row);
    const sections = Object.keys(this.#sections).filter(name => row[name]).map(name => this.#sections[name]);
    if (sections.length !== this.needs.children.length || sections.some(section => section.parentElement === null)) {
      this.needs.replaceChildren(...sections);
    }

    const shown = [...statesOf(row), ...row.values].map(value => captioned(row, value));
    this.#show("values", shown.length > 0 && row.condition !== "lost" ? shown : null, values => [valueList(values)]);
    this.#show("numbers", row.numbers, numbers => [numberTable(numbers)]);
    this.#show("place", factsOf(row), pairs => [factList(pairs)]);
    this.#commands.update(row);
    this.#corrections.update(row);
    this.#actions.confirm(row.answer, row.refusal);
    if (hadFocus && !this.element.contains(document.activeElement)) {
      this.element.focus({ preventScroll: true });
    }
  }

  #add(name, style = name) {
    const part = element("div", { class: style });
    this.#parts.set(name, { element: part, key: "" });
    return part;
  }

  #show(name, content, build) {
    const part = this.#parts.get(name);
    const key = JSON.stringify(content ?? null);
    if (part.key === key) {
      return;
    }

    if (part.key !== "" && movesButtons.includes(name)) {
      this.#actions.move();
    }

    part.key = key;
    part.element.hidden = key === "null";
    part.element.replaceChildren(...key === "null" ? [] : build(content));
  }

  #showAlarm(row) {
    const { alarm } = row;
    const takesAnswers = canBeAnswered(alarm);
    this.#show("alarm", alarm, () => [
      Array.isArray(alarm.checks) ? element("p", {}, readyChecks(alarm.checks)) : "",
      reasonTable(alarm.because ?? []),
      takesAnswers && alarm.classes?.length > 0 ? element("p", {}, "What is it? Your answer labels the windows of this alarm.") : "",
    ]);
    write(this.#title, alarm ? `${nameOf(row)}: ${alarmOf(row)}` : "");
    this.#alarm.element.hidden = !takesAnswers;
    if (takesAnswers) {
      this.#alarm.show(row, alarm.classes ?? [], pendingOf(row)?.usualAfterSeconds ? [usual, unusual] : [usual], classesOf(row));
    }
  }

  #showQuestion(row) {
    const { question } = row;
    this.#show("question", question, () => [
      element("h3", {}, questionOf(question)),
      element("p", {}, question.text ? "This is no alarm. Your answer labels the windows of this change." : doubtOf(question)),
      reasonTable(question.because ?? []),
      element("p", {}, element("a", { href: this.#chartOf(question) }, "Show this time in the chart")),
    ]);
    if (question) {
      this.#question.show(row, question.classes ?? [], question.text ? [usual] : []);
    }
  }

  #answer(text, more) {
    return answer(this.#row.id, text, { question: this.#row.question, ...more });
  }

  // A change may still be going on, so its period is not marked.
  #chartOf({ time, text }) {
    if (text) {
      return linkTo({ device: this.#row.id });
    }

    const [from, to] = [-aroundQuestion, aroundQuestion].map(shift => new Date((Date.parse(time) || 0) + shift).toISOString());
    return linkTo({ device: this.#row.id, hours: 1, from, to });
  }
}

const doubtOf = ({ guess }) => `The model is not sure${guess ? `. Its guess is ${guess}` : ""}. Your answer teaches it.`;

function readyChecks(checks) {
  return checks.length === 0 ? "No check for unusual behaviour is ready yet." : `Ready checks: ${checks.join(", ")}.`;
}
