import { element, write } from "../base/dom.js";
import { clock, nameOf } from "../base/words.js";
import { Chart } from "../charts/chart.js";
import { bandsOf } from "./bands.js";
import { spans } from "./choice.js";
import { History } from "./history.js";
import { Period } from "./period.js";
import { SignalChoice, urgentSignals } from "./signals.js";

const hour = 3_600_000;

/** A device's last hours: its signals and states as a chart, and what people say about a marked time. */
export class Past {
  #history = new History(() => this.#draw());
  #signals = new SignalChoice(names => this.#choose({ signals: names }));
  #period = new Period((from, to) => this.#choose({ period: [from, to] }));
  #spans = element("fieldset", { class: "spans" }, element("legend", { class: "unseen" }, "Time"));
  #readAt = element("span");
  #note = element("span", { class: "note", role: "status" });
  #again = element("button", { type: "button" }, "Read again");

  element = element("div", { class: "past" });

  /** @param row The device. @param choice What is shown of it. */
  constructor(row, choice) {
    this.row = row;
    this.choice = choice;
    this.chart = new Chart({ title: `Signals of ${nameOf(row)}`, name: `${row.name} signals`, selected: (from, to) => this.#choose({ period: from === null ? null : [from, to] }) });
    for (const [hours, text] of Object.entries(spans)) {
      const input = element("input", { type: "radio", name: "hours", value: hours });
      input.addEventListener("change", () => this.#choose({ hours: Number(hours) }));
      this.#spans.append(element("label", { class: "choice" }, input, text));
    }

    this.#again.addEventListener("click", () => this.#read());
    this.element.append(
      element("div", { class: "range-of-chart" }, this.#spans, this.#signals.element), this.chart.element,
      element("div", { class: "reading" }, element("p", {}, this.#readAt, this.#note), this.#again), this.#period.element);
    this.#period.confirm(row.answer, row.refusal);
    this.follow();
  }

  /** The device has changed. A new alarm is shown with its reasons at once, and so is all that an agent knows after it was lost. */
  update(row) {
    const isNews = row.alarm?.time !== this.row.alarm?.time || (row.condition === "lost") !== (this.row.condition === "lost");
    this.row = row;
    this.#period.confirm(row.answer, row.refusal);
    if (isNews) {
      this.#read();
    }
  }

  /** The choice has changed. */
  follow() {
    this.#spans.querySelector(`[value="${this.choice.hours}"]`).checked = true;
    if (this.choice.hours !== this.#history.hours) {
      this.#read();
    } else {
      this.#draw();
    }
  }

  /** Nobody looks at it any more. */
  end() {
    this.#history.close();
  }

  #read() {
    this.#history.read(this.row.id, this.choice.hours);
  }

  #choose(change) {
    Object.assign(this.choice, change);
    this.choice.save();
    this.follow();
  }

  #draw() {
    const { answer, isReading } = this.#history;
    const { period, hours } = this.choice;
    const signals = answer?.signals ?? [];
    const shown = this.choice.signals?.filter(name => signals.some(signal => signal.name === name)) ?? urgentSignals(signals, this.row);
    this.#signals.show(signals.map(signal => signal.name), shown, this.choice.signals === null);
    this.chart.mark(...period ?? [null, null]);
    this.chart.show({
      x: "time",
      from: answer?.from ?? Date.now() - hours * hour,
      to: answer?.to ?? Date.now(),
      lines: shown.map(name => signals.find(signal => signal.name === name)).map(({ name, usual, values }) => ({ name, usual, panel: name, points: answer.times.map((at, index) => [at, values[index]]) })),
      bands: answer === null ? [] : bandsOf(answer),
      nothing: isReading ? "Asking the agent…" : "No values",
    });
    this.#period.show(this.row, period, answer?.classes.length > 0 ? answer.classes : this.row.question?.classes ?? []);
    this.#tell();
  }

  #tell() {
    const { answer, problem, readAt } = this.#history;
    this.#note.classList.toggle("problem", problem !== null);
    write(this.#readAt, problem === null && answer?.times.length > 0 ? `Read at ${clock(new Date(readAt).toISOString())}` : "");
    write(this.#note, problem ?? (answer === null ? "Asking the agent…"
      : answer.times.length === 0 ? "The agent has no window of this time."
      : ""));
  }
}
