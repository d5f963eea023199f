import { Actions } from "../base/actions.js";
import { linkTo } from "../base/address.js";
import { element } from "../base/dom.js";
import { range } from "./range.js";
import { answer, command } from "../base/requests.js";
import { clock, digits, isAll, measured, nameOf, percent } from "../base/words.js";

const movesOthers = ["question", "alarm"];

// The chart marks so many milliseconds before and after a question's window.
const aroundQuestion = 10_000;

/** The opened part of a row: why there is an alarm, figures, the open question, and what people can do. */
export class Details {
  #parts = new Map();
  #actions = new Actions();

  /** @param row The device. @param hasPage Whether to lead to the device's own page. */
  constructor(row, hasPage = false) {
    this.hasPage = hasPage;
    this.id = row.id;
    this.element = element("div", { class: "details", role: "group", tabindex: "-1", "aria-label": nameOf(row) });
    this.element.append(
      element("div", { class: "needs" }, this.#add("alarm"), this.#add("question")),
      element("div", { class: "facts" }, this.#add("numbers"), this.#add("place")),
      this.#add("commands"),
      this.#actions.report);
    this.update(row);
  }

  /** Shows a device as it is. A part changes only where its content does, so that the focus stays. */
  update(row) {
    this.#show("question", row.question, question => this.#question(question));
    this.#show("alarm", row.alarm, alarm => this.#alarm(alarm));
    this.#show("numbers", row.numbers, numbers => this.#numbers(numbers));
    this.#show("place", [row.agent, row.dataset, row.name, clock(row.time), row.class, row.confidence, row.unusual, row.refusal],
      () => this.#place(row));
    this.#show("commands", isAll(row), all => this.#commands(all));
    this.#actions.confirm(row.answer, row.refusal);
  }

  #add(name) {
    const part = element("section", { class: name });
    this.#parts.set(name, { element: part, key: "" });
    return part;
  }

  #show(name, content, build) {
    const part = this.#parts.get(name);
    const key = JSON.stringify(content ?? null);
    if (part.key === key) {
      return;
    }

    const hadFocus = part.element.contains(document.activeElement);
    if (part.key !== "" && movesOthers.includes(name)) {
      this.#actions.move();
    }

    part.key = key;
    part.element.hidden = key === "null";
    part.element.replaceChildren(...key === "null" ? [] : build(content));
    if (hadFocus) {
      this.element.focus({ preventScroll: true });
    }
  }

  #question(question) {
    return [
      element("h3", {}, `What was it at ${clock(question.time)}?`),
      element("p", {}, `The model is not sure${question.guess ? `. Its guess is ${question.guess}` : ""}. Your answer teaches it.`),
      reasonTable(question.because ?? []),
      element("p", {}, element("a", { href: this.#chartAt(question.time) }, "Show this time in the chart")),
      element("div", { class: "buttons" }, ...(question.classes ?? []).map(name =>
        this.#actions.answer(name, null, name, () => answer(this.id, name, { question }), `Sent: it was ${name}.`))),
    ];
  }

  #chartAt(time) {
    const [from, to] = [-aroundQuestion, aroundQuestion].map(shift => new Date((Date.parse(time) || 0) + shift).toISOString());
    return linkTo({ device: this.id, hours: 1, from, to });
  }

  #alarm(alarm) {
    const canBeAnswered = alarm.kind === "class" || alarm.kind === "unusual";
    const button = (label, effect, text) => this.#actions.answer(label, effect, text, () => answer(this.id, text, { alarm }), `Sent: this is ${text}.`);
    return [
      element("h3", {}, alarm.text),
      element("p", {}, `Severity ${alarm.severity}, since ${clock(alarm.time)}.`),
      Array.isArray(alarm.checks) ? element("p", {}, readyChecks(alarm.checks)) : "",
      reasonTable(alarm.because ?? []),
      canBeAnswered && alarm.classes?.length > 0 ? element("p", {}, "What is it? Your answer labels the windows of this alarm.") : "",
      canBeAnswered
        ? element("div", { class: "buttons" },
          ...(alarm.classes ?? []).map(name => button(name, null, name)),
          button("This is usual", "Behaviour like this raises no more alarms.", "usual"))
        : "",
    ];
  }

  #numbers(numbers) {
    const all = Object.entries(numbers);
    const hasForecast = all.some(([, number]) => typeof number.forecast === "number");
    return [table(["Measured", "Is", "Expected", ...hasForecast ? ["Forecast"] : []], all.map(([name, number]) =>
      [name, measured(number.value, number.unit), measured(number.expected, number.unit), ...hasForecast ? [measured(number.forecast, number.unit)] : []]))];
  }

  #place(row) {
    const facts = [
      ["Device", nameOf(row)], ["Agent", row.agent], ["Dataset", row.dataset],
      ["Class", row.class ? `${row.class}${typeof row.confidence === "number" ? `, ${percent(row.confidence)} sure` : ""}` : "the model is not sure, or there is none"],
      ["Unusual", typeof row.unusual === "number" ? `${row.unusual.toFixed(2)}; an alarm begins at 1` : "not known yet"],
      ["Last message", clock(row.time) || "not known"],
      ...row.refusal ? [[`Refused ${row.refusal.kind}`, `${clock(row.refusal.time)}: ${row.refusal.why}`]] : [],
    ];
    return [element("dl", {}, ...facts.map(([name, value]) => element("div", {}, element("dt", {}, name), element("dd", {}, value))))];
  }

  #commands(all) {
    const whom = all ? " For all devices of the dataset." : "";
    const one = (label, effect, text) => this.#actions.command(label, effect + whom, text, () => command(this.id, text),
      `Sent: ${label.toLowerCase()}. The row changes when the agent has done it.`);
    return [element("div", { class: "buttons" },
      this.hasPage ? element("a", { href: linkTo({ device: this.id }) }, element("strong", {}, "Last hours"), element("span", {}, "Shows its signals and states as a chart.")) : null,
      one("Pause for 8 hours", "No alarms, no questions and no learning.", "pause 8h"),
      one("Resume", "Ends a pause at once.", "resume"),
      one("Test alarm", "Raises an alarm for a short time.", "test"))];
  }
}

function readyChecks(checks) {
  return checks.length === 0 ? "No check for unusual behaviour is ready yet." : `Ready checks: ${checks.join(", ")}.`;
}

function reasonTable(reasons) {
  return reasons.length === 0 ? "" : table(["Value", "Is", "Usually", "Alarm"], reasons.map(reason => [
    element("div", {}, typeof reason.text === "string" ? reason.text : reason.value, range(reason)),
    measured(reason.is),
    reason.usual?.length === 2 ? `${digits(reason.usual[0])} to ${digits(reason.usual[1])}` : "–",
    [["below", reason.alarmBelow], ["above", reason.alarmAbove]]
      .filter(([, limit]) => typeof limit === "number")
      .map(([side, limit]) => `${side} ${digits(limit)}`).join(", ") || "–",
  ]));
}

function table(heads, rows) {
  return element("div", { class: "wide" }, element("table", {},
    element("thead", {}, element("tr", {}, ...heads.map(head => element("th", { scope: "col" }, head)))),
    element("tbody", {}, ...rows.map(([name, ...cells]) => element("tr", {}, element("th", { scope: "row" }, element("div", {}, name)), ...cells.map(cell => element("td", {}, cell)))))));
}
