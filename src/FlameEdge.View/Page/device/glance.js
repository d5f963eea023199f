import { element, write } from "../base/dom.js";
import { nameOf, units, valueName } from "../base/words.js";
import { Chart } from "../charts/chart.js";
import { stateOf } from "../devices/states.js";
import { bandsOf } from "./bands.js";
import { Beside, likeMachines } from "./beside.js";
import { History } from "./history.js";
import { lineOf, timesOf } from "./lines.js";
import { urgentSignals } from "./signals.js";

// The lengths of the chart in hours. It takes the shortest one of which the incident fills at most half.
const lengths = [1 / 6, 0.5, 1, 2, 4, 8, 24, 72, 168, 720, 2160, 9600];
const week = 168;

// A slow or silent device gets a longer time, until it has this many windows.
const fewestWindows = 8;

const isHealthy = row => row?.condition === "ok" && ["ok", "learning"].includes(stateOf(row)) && row.values.length > 0;

/** The chart of a card: the value that the alarm is about, from before the start of the incident until now. */
export class Glance {
  #history = new History(() => this.row, () => this.#draw());
  #beside = new Beside(() => this.#draw());
  #chart = null;
  #note = element("p", { class: "glance-note", hidden: "" });
  #signal = { key: null, name: undefined };
  #least = 0;
  #start = 0;
  #fleet = null;

  element = element("div", { class: "glance" }, this.#note);

  /** @param start When the incident began, in milliseconds. */
  update(row, start, fleet) {
    const isBack = this.row?.condition === "lost";
    this.row = row;
    this.#start = start > 0 ? start : Date.now();
    this.#fleet = fleet;
    this.element.hidden = Boolean(row.isGroup) || row.condition === "lost";
    if (!this.element.hidden) {
      this.#draw(isBack);
    }
  }

  end() {
    this.#history.close();
    this.#beside.close();
  }

  #draw(isStale = false) {
    const hours = this.#hours();
    if (isStale || !this.#history.isOf(hours)) {
      this.#history.read(hours); // This draws again.
      return;
    }

    const { answer, problem } = this.#history;
    const name = this.#signalOf(answer);
    this.#beside.follow(name === undefined ? undefined : this.#likeMachine(), hours);
    this.#chart ??= new Chart({ title: `Signals of ${nameOf(this.row)}`, isSmall: true });
    this.element.prepend(...this.element.contains(this.#chart.element) ? [] : [this.#chart.element]);
    this.#chart.element.hidden = name === undefined && (answer !== null || problem !== null);
    write(this.#note, problem ?? (this.#chart.element.hidden ? "The agent has no measured values of this machine." : ""));
    this.#note.hidden = this.#note.textContent === "";
    this.#chart.show(name === undefined ? { x: "time", nothing: "Asking the agent…" } : this.#contentOf(answer, name));
  }

  #hours() {
    const { answer, hours } = this.#history;
    if (answer !== null && answer.windows.size < fewestWindows && hours < week) {
      this.#least = Math.min(week, 6 * hours);
    }

    return lengths.find(length => length >= Math.max(this.#least, 2 * (Date.now() - this.#start) / units.h)) ?? lengths.at(-1);
  }

  // New windows must not change which signal people look at.
  #signalOf(answer) {
    const { alarm, limits } = this.row;
    const key = JSON.stringify([answer?.readAt, answer?.signals.map(({ name }) => name), alarm?.kind, alarm?.renewed, alarm?.time, limits]);
    if (key !== this.#signal.key) {
      this.#signal = { key, name: answer === null ? undefined : urgentSignals(answer, this.row)[0] };
    }

    return this.#signal.name;
  }

  #likeMachine() {
    const known = this.#fleet?.get(this.#beside.id);
    if (isHealthy(known) || !this.#fleet) {
      return known;
    }

    const nearness = other => 2 * (other.place === this.row.place) + (other.agent === this.row.agent);
    return likeMachines(this.row, this.#fleet).filter(isHealthy)
      .sort((one, other) => nearness(other) - nearness(one) || one.id.localeCompare(other.id))[0];
  }

  // There is room for one strip. It shows the alarm if the line cannot, and otherwise the mode.
  #contentOf(answer, name) {
    const times = timesOf(answer);
    const line = lineOf(this.row, answer, name);
    const to = Math.max(answer.to, times.at(-1) ?? 0);
    const strip = ["state", "silent"].includes(this.row.alarm?.kind) ? "state" : "mode";
    return {
      x: "time",
      from: Math.min(to - units.min, Math.max(to - this.#history.hours * units.h, times[0] ?? 0), times.at(-1) ?? to),
      to,
      lines: [{ ...line, name: valueName(line.name) }, ...this.#beside.linesOf(name)],
      bands: bandsOf({ ...answer, to }, times).filter(band => band.row === "state" || band.row === strip)
        .map(band => ({ ...band, caption: undefined, isTintOnly: band.row !== strip })),
    };
  }
}
