import { element, write } from "../base/dom.js";
import { clock, nameOf, units } from "../base/words.js";
import { Chart } from "../charts/chart.js";
import { Marks } from "../journal/marks.js";
import { bandsOf } from "./bands.js";
import { spans } from "./choice.js";
import { History } from "./history.js";
import { Labels } from "./labels.js";
import { Period } from "./period.js";
import { SignalChoice, urgentSignals } from "./signals.js";

const longestHours = Number(Object.keys(spans).at(-1));

// The axis is at least this long, also for a device's first window.
const shortestTime = units.min;
const hint = "Draw to mark a time. Zoom with Ctrl and the wheel, or two fingers.";

// Changes that reload the chart at once: an alarm, a question, a label, and an agent that is lost or back.
const newsOf = row => JSON.stringify([row.alarm?.time, row.question?.id, row.answer, row.condition === "lost"]);

/** A device's last hours: its signals, states and labels as a chart, and the answers for a marked time. */
export class Past {
  #history = new History(() => this.row, () => this.#draw());
  #signals = new SignalChoice(names => this.#choose({ signals: names }));
  #period = new Period((from, to) => this.#choose({ period: [from, to] }));
  #labels = new Labels(period => this.#visit(period));
  #marks = new Marks(() => this.#draw());
  #spans = element("fieldset", { class: "spans" }, element("legend", { class: "unseen" }, "Time"));
  #readAt = element("span");
  #note = element("span", { class: "note", role: "status" });
  #again = element("button", { type: "button" }, "Read again");
  #urgent = { key: null, names: [] };
  #marked;

  element = element("div", { class: "past" });

  /** @param row The device. @param choice The chart's settings. */
  constructor(row, choice) {
    this.row = row;
    this.choice = choice;
    this.chart = new Chart({
      title: `Signals of ${nameOf(row)}`,
      name: `${nameOf(row)} signals`,
      selected: (from, to) => this.#choose({ period: from === null ? null : [from, to] }),
      zoomed: view => this.#history.lookAt(view),
    });
    for (const [hours, text] of Object.entries(spans)) {
      const input = element("input", { type: "radio", name: "hours", value: hours });
      input.addEventListener("change", () => this.#choose({ hours: Number(hours), isChosen: true }));
      this.#spans.append(element("label", { class: "choice" }, input, text));
    }

    this.#again.addEventListener("click", () => this.#read());
    this.element.append(
      element("div", { class: "range-of-chart" }, this.#spans, this.#signals.element),
      this.chart.element,
      element("div", { class: "reading" }, element("p", {}, this.#readAt, this.#note), this.#again),
      this.#period.element,
      this.#labels.element,
      this.#marks.element);
    this.follow();
  }

  /** Called when the device has changed. */
  update(row) {
    const isNews = newsOf(row) !== newsOf(this.row);
    this.row = row;
    this.#marks.follow(row, this.choice.hours);
    this.#showPeriod();
    if (isNews) {
      this.#read();
    }
  }

  /** Called when the chart's settings have changed. */
  follow() {
    this.#marks.follow(this.row, this.choice.hours);
    this.#spans.querySelector(`[value="${this.choice.hours}"]`).checked = true;
    if (this.choice.hours !== this.#history.hours) {
      this.chart.zoom.show(null);
      this.#read();
    } else {
      this.#draw();
    }
  }

  /** Called when the chart is closed. */
  end() {
    this.#history.close();
    this.#marks.close();
  }

  // If the device has no recent windows, the chart switches to the longest period.
  async #read() {
    const { choice } = this;
    await this.#history.read(choice.hours);
    if (this.element.isConnected && !choice.isChosen && choice.hours < longestHours && this.#history.answer?.windows.size === 0) {
      this.#choose({ hours: longestHours });
    }
  }

  #choose(change) {
    Object.assign(this.choice, change);
    this.choice.save();
    this.follow();
  }

  #visit(period) {
    this.#choose({ period });
    this.chart.zoom.showAround(period);
    this.chart.element.scrollIntoView({ block: "nearest" });
  }

  #draw() {
    const { answer, isReading } = this.#history;
    const signals = answer?.signals ?? [];
    const names = signals.map(signal => signal.name);
    const times = [...answer?.windows.keys() ?? []].sort((one, other) => one - other);
    const shown = (this.choice.signals ?? this.#urgentSignals(answer)).filter(name => names.includes(name));
    const pins = this.#marks.all;
    const to = Math.max(answer?.to ?? Date.now(), times.at(-1) ?? 0, pins.at(-1)?.at ?? 0);
    const asked = answer?.from ?? to - this.choice.hours * units.h;
    const lineOf = index => ({ ...signals[index], panel: names[index], points: times.map(at => [at, answer.windows.get(at)[index]]) });
    this.#signals.show(names, shown, this.choice.signals === null);
    this.chart.show({
      x: "time",
      from: Math.min(to - shortestTime, Math.max(asked, Math.min(times[0] ?? asked, pins[0]?.at ?? to))),
      to,
      lines: shown.map(name => lineOf(names.indexOf(name))),
      bands: answer === null ? [] : bandsOf({ ...answer, to }, times),
      pins,
      nothing: answer === null && isReading ? "Asking the agent…" : "No values",
    });
    this.#labels.show(answer?.labels ?? []);
    this.#showPeriod();
    this.#tell(times);
  }

  // New windows must not change which signals people look at.
  #urgentSignals(answer) {
    const key = `${answer?.readAt} ${answer?.signals.length}`;
    if (key !== this.#urgent.key) {
      this.#urgent = { key, names: urgentSignals(answer?.signals ?? [], this.row) };
    }

    return this.#urgent.names;
  }

  // New windows must not remove a mark that people are still drawing.
  #showPeriod() {
    const { period } = this.choice;
    const { answer } = this.#history;
    if (period !== this.#marked) {
      this.#marked = period;
      this.chart.mark(...period ?? [null, null]);
    }

    this.#period.show(this.row, period, answer?.classes.length > 0 ? answer.classes : this.row.question?.classes ?? []);
  }

  #tell(times) {
    const { answer, problem } = this.#history;
    const hasWindows = problem === null && times.length > 0;
    this.#note.classList.toggle("problem", problem !== null);
    this.#again.hidden = problem === null;
    write(this.#readAt, hasWindows ? `Last window at ${clock(new Date(times.at(-1)).toISOString())}. ${hint}` : "");
    write(this.#note, problem ?? (answer === null ? "Asking the agent…" : hasWindows ? "" : "The agent has no window of this time."));
  }
}
