import { element, write } from "../base/dom.js";
import { clock, nameOf, units } from "../base/words.js";
import { Chart } from "../charts/chart.js";
import { titleOf } from "../charts/legend.js";
import { Marks } from "../journal/marks.js";
import { bandsOf } from "./bands.js";
import { Beside, BesideChoice, likeMachines } from "./beside.js";
import { spanBackTo } from "./choice.js";
import { TimeChoice } from "./dates.js";
import { History } from "./history.js";
import { Labels } from "./labels.js";
import { captionOf, lineOf, timesOf } from "./lines.js";
import { Period } from "./period.js";
import { Remembered } from "./remembered.js";
import { SignalChoice, urgentSignals } from "./signals.js";

// An agent stores single windows for this many hours.
const week = 168;

// The axis is at least this long, also for a device's first window.
const shortestTime = units.min;

// An agent stores one row of each minute, so a chart of a shorter label shows this much around it.
const aroundMinute = 1.5 * units.min;

// Browsers limit how often a page may change its address.
const savePause = 300;
const hint = "Draw to mark a time. Zoom with Ctrl and the wheel, or two fingers.";

// Changes that reload the chart at once: an alarm, a question, a label, and an agent that is lost or back.
const newsOf = row => JSON.stringify([row.alarm?.time, row.question?.id, row.answer, row.condition === "lost"]);

const captionsOf = row => JSON.stringify([row.limits, row.shown]);

/** A device's past: its signals, states and labels as a chart, and the answers for a marked time. */
export class Past {
  #history = new History(() => this.row, () => this.#draw());
  #signals = new SignalChoice(names => this.#choose({ signals: names }));
  #period = new Period((from, to) => this.#choose({ period: [from, to] }));
  #labels = new Labels(period => this.#visit(period));
  #remembered = new Remembered(() => this.row);
  #marks = new Marks(() => this.#draw());
  #time = new TimeChoice(change => this.#choose({ ...change, zoom: null }));
  #beside = new Beside(() => this.#draw());
  #besideChoice = new BesideChoice(beside => this.#choose({ beside }));
  #readAt = element("span");
  #note = element("span", { class: "note", role: "status" });
  #again = element("button", { type: "button" }, "Read again");
  #urgent = { key: null, names: [] };
  #marked;
  #saving = 0;

  element = element("div", { class: "past" });

  /** @param row The device. @param choice The chart's settings. @param fleet All devices. */
  constructor(row, choice, fleet) {
    this.fleet = fleet;
    this.row = row;
    this.choice = choice;
    this.chart = new Chart({
      title: `Signals of ${nameOf(row)}`,
      name: `${nameOf(row)} signals`,
      selected: (from, to) => this.#choose({ period: from === null ? null : [from, to] }),
      zoomed: zoom => this.#choose({ zoom }, savePause),
    });
    this.#again.addEventListener("click", () => this.#read());
    this.element.append(
      element("div", { class: "range-of-chart" }, this.#time.spans, this.#besideChoice.element, this.#signals.element),
      this.#time.dates,
      this.chart.element,
      element("div", { class: "reading" }, element("p", {}, this.#readAt, this.#note), this.#again),
      this.#period.element,
      this.#labels.element,
      this.#remembered.element,
      this.#marks.element);
    this.follow();
  }

  /** Called when the device has changed. */
  update(row) {
    const isNews = newsOf(row) !== newsOf(this.row);
    const isRenamed = captionsOf(row) !== captionsOf(this.row);
    this.row = row;
    this.#followOthers();
    this.#showPeriod();
    if (isNews) {
      this.#read();
    } else if (isRenamed) {
      this.#draw();
    }
  }

  /** Called when the chart's settings have changed. */
  follow() {
    this.#followOthers();
    this.#time.show(this.choice);
    if (this.#history.isOf(...this.#asked())) {
      this.#draw();
    } else {
      this.#read();
    }
  }

  /** Called when the chart is closed. */
  end() {
    clearTimeout(this.#saving);
    this.#history.close();
    this.#beside.close();
    this.#marks.close();
  }

  // The hours and the end of the chart's time.
  #asked() {
    const { hours, dates } = this.choice;
    return dates === null ? [hours, null] : [(dates[1] - dates[0]) / units.h, dates[1]];
  }

  #followOthers() {
    const { row, fleet, choice: { hours, dates, beside } } = this;
    this.#marks.follow(row, dates === null ? hours : spanBackTo(dates[0]), dates);
    this.#besideChoice.show(row, fleet, beside);
    this.#beside.follow(likeMachines(row, fleet).find(other => other.id === beside), ...this.#asked());
  }

  // If the device has no recent windows, the chart switches to a week.
  async #read() {
    const { choice } = this;
    await this.#history.read(...this.#asked());
    const { answer } = this.#history;
    const isFree = !choice.isChosen && choice.dates === null && choice.hours < week;
    if (this.element.isConnected && isFree && answer?.windows.size === 0 && answer.changes.length === 0) {
      this.#choose({ hours: week });
    }
  }

  #choose(change, pause = 0) {
    Object.assign(this.choice, change);
    this.follow();
    this.#save(pause);
  }

  #save(pause) {
    clearTimeout(this.#saving);
    if (pause === 0) {
      this.choice.save();
    } else {
      this.#saving = setTimeout(() => this.choice.save(), pause);
    }
  }

  #visit(period) {
    const [from, to] = period;
    const isFine = timesOf(this.#history.answer).filter(at => at >= from && at <= to).length > 1;
    this.#choose({ period });
    this.chart.zoom.showAround(isFine ? period : [from - aroundMinute, to + aroundMinute]);
    this.chart.element.scrollIntoView({ block: "nearest" });
  }

  #draw() {
    [this.#history, this.#beside].forEach(reader => reader.lookAt(this.choice.zoom));
    const { seen: answer, isReading } = this.#history;
    const signals = answer?.signals ?? [];
    const names = signals.map(signal => signal.name);
    const times = timesOf(this.#history.answer);
    const shown = (this.choice.signals ?? this.#urgentSignals(answer)).filter(name => names.includes(name));
    const pins = this.#marks.all;
    const { dates } = this.choice;
    const to = dates?.[1] ?? Math.max(answer?.to ?? Date.now(), times.at(-1) ?? 0, pins.at(-1)?.at ?? 0);
    const asked = answer?.from ?? to - this.choice.hours * units.h;

    // An hourly figure stands at the start of its hour, which can lie before the chosen time.
    const begin = dates && Math.min(dates[0], answer?.hours ? times[0] ?? dates[0] : dates[0]);
    const titles = names.map(name => captionOf(this.row, answer, name)).map(({ label, unit }) => titleOf({ name: label, unit }));
    this.#signals.show(names, titles, shown, this.choice.signals === null);
    this.chart.show({
      x: "time",
      from: begin ?? Math.min(to - shortestTime, Math.max(asked, Math.min(times[0] ?? asked, pins[0]?.at ?? to))),
      to,
      view: this.choice.zoom,
      lines: shown.flatMap(name => [lineOf(this.row, answer, name), ...this.#beside.linesOf(name)]),
      bands: answer === null ? [] : bandsOf({ ...answer, to: Math.min(to, Math.max(answer.to, Date.now())) }, timesOf(answer), this.row),
      pins,
      nothing: answer === null && isReading ? "Asking the agent…" : "No values",
    });
    this.#keepView(shown);
    this.#labels.show(answer?.labels ?? []);
    this.#remembered.show(answer?.falseAlarms ?? []);
    this.#showPeriod();
    this.#tell(times);
  }

  // The chart may have moved the zoom. A zoom or a mark fixes the signals, because the address must show the same ones later.
  #keepView(shown) {
    const { choice, chart: { zoom } } = this;
    const before = JSON.stringify(choice);
    choice.zoom = zoom.view;
    choice.signals ??= (choice.zoom ?? choice.period) !== null && shown.length > 0 ? shown : null;
    if (JSON.stringify(choice) !== before) {
      this.#save(savePause);
    }
  }

  // New windows must not change which signals people look at.
  #urgentSignals(answer) {
    const key = `${answer?.readAt} ${answer?.signals.length}`;
    if (key !== this.#urgent.key) {
      this.#urgent = { key, names: answer === null ? [] : urgentSignals(answer, this.row) };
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
    const { seen: answer, problem } = this.#history;
    const hasWindows = problem === null && times.length > 0;
    const last = hasWindows && !this.#history.answer.hours ? `Last window at ${clock(new Date(times.at(-1)).toISOString())}.` : "";
    this.#note.classList.toggle("problem", problem !== null || this.#beside.problem !== "");
    this.#again.hidden = problem === null;
    write(this.#readAt, hasWindows ? [last, ...remarksOn(answer), hint].filter(Boolean).join(" ") : "");
    const lack = answer === null ? "Asking the agent…" : hasWindows ? this.#beside.problem
      : answer.changes.length > 0 ? "" : "The agent has no window of this time.";
    write(this.#note, problem ?? lack);
  }
}

// What the lines stand for, and what the agent cannot show.
function remarksOn({ hours, days, from, readAt }) {
  const age = Math.floor((readAt - from) / units.days);
  return [
    hours ? `Each value is the mean of ${hours} h from its time on. Zoom in for more detail.` : "",
    hours && age > days ? `This agent stores hourly figures of ${days} days.` : "",
  ];
}
