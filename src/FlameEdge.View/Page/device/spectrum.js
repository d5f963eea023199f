import { element, write } from "../base/dom.js";
import { ask } from "../base/requests.js";
import { clock, digits } from "../base/words.js";
import { Bearing } from "./bearing.js";
import { envelopePlot, levelPlot } from "./spectrum-plot.js";

// Each request costs the agent a few transforms.
const shortestPause = 5_000;

/** The spectrum of a device's last burst, and the facts of its bearing. It is hidden for a device without vibration. */
export class Spectrum {
  #bearing = new Bearing();
  #ended = new AbortController();
  #field = element("select", { "aria-label": "Axis", hidden: "" });
  #note = element("p", { class: "finding" }, "Asking the agent…");
  #plots = element("div", { class: "plots" });
  #axes = [];
  #row = null;
  #asked = null;
  #isBusy = false;

  element = element("section", { class: "spectrum", hidden: "" },
    element("header", {}, element("h3", {}, "Last burst"), this.#field), this.#note, this.#plots, this.#bearing.element);

  constructor(row) {
    this.#field.addEventListener("change", () => this.#draw());
    this.update(row);
  }

  update(row) {
    this.#row = row;
    this.element.hidden = !row.bearing;
    if (row.bearing) {
      this.#bearing.update(row);
      this.#read();
    }
  }

  end() {
    this.#ended.abort();
  }

  // The agent is asked again only after a new burst, or a change of the bearing.
  async #read() {
    const { id, heard, time, bearing, condition } = this.#row;
    const key = JSON.stringify([heard ?? time, bearing, condition]);
    if (this.#isBusy || key === this.#asked || this.#ended.signal.aborted || !bearing || document.hidden) {
      return;
    }

    this.#isBusy = true;
    this.#asked = key;
    const { answer, problem } = await ask(`api/spectrum?id=${encodeURIComponent(id)}`, this.#ended.signal);
    const axes = (answer ?? []).filter(part => typeof part.field === "string");
    if (axes.length > 0) {
      this.#show(axes);
    } else if (problem !== null || this.#axes.length === 0) {
      write(this.#note, problem ?? "The agent has no burst of this device at present. The next one appears here.");
    }

    setTimeout(() => {
      this.#isBusy = false;
      this.#read();
    }, shortestPause);
  }

  #show(axes) {
    if (axes.map(({ field }) => field).join() !== this.#axes.map(({ field }) => field).join()) {
      this.#field.replaceChildren(...axes.map(({ field }) => element("option", {}, field)));
      this.#field.selectedIndex = Math.max(0, axes.findIndex(({ field }) => this.#row.alarm?.because?.[0]?.value.startsWith(`${field} `)));
    }

    this.#axes = axes;
    this.#field.hidden = axes.length < 2;
    this.#draw();
  }

  #draw() {
    const axis = this.#axes[this.#field.selectedIndex];
    write(this.#note, findingOf(axis));
    this.#plots.replaceChildren(levelPlot(axis), envelopePlot(axis));
  }
}

function findingOf({ time, rpm, outer, race }) {
  const lacking = [rpm > 0 ? "" : "the speed", outer > 0 ? "" : "the bearing's orders"].filter(Boolean).join(" and ");
  const finding = lacking
    ? `To name a damaged race, the agent needs ${lacking}.`
    : `The envelope has the lines of ${race ? `the ${race}` : "neither"} race.`;
  return `${clock(time)}${rpm > 0 ? `, at ${digits(rpm)} rpm` : ""}. ${finding}`;
}
