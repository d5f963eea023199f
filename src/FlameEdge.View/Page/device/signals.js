import { element, write } from "../base/dom.js";
import { limitsOf, signalsOfLimit, timesOf } from "./lines.js";

const fewest = 3;
const most = 12;

/** The signals that matter most: those of a broken limit, the reasons of the alarm or question, then those furthest from what is usual. */
export function urgentSignals(answer, row) {
  const names = answer.signals.map(signal => signal.name);
  const reasons = [...brokenSignals(answer, row, names), ...((row.alarm ?? row.question)?.because ?? []).map(reason => reason.value)];
  const named = [...reasons, ...row.values.slice(0, 1).map(value => value.name)].filter(name => names.includes(name));
  const others = names.map((name, index) => ({ name, share: shareOf(answer, index) })).sort((one, other) => other.share - one.share);
  return [...new Set([...named, ...reasons.length > 0 && named.length > 0 ? [] : others.map(({ name }) => name)])].slice(0, fewest);
}

// Of a field with two limits, the one that its newest value is nearer to is broken.
function brokenSignals(answer, row, names) {
  const newest = answer.windows.get(timesOf(answer).at(-1))?.values;
  const signalOf = limit => signalsOfLimit(limit).find(name => names.includes(name));
  const excessOf = limit => (limit.side === "above" ? 1 : -1) * (newest?.[names.indexOf(signalOf(limit))] - limit.value) || 0;
  return (row.causes ?? []).flatMap(cause => cause.fields ?? []).flatMap(field => limitsOf(row).filter(limit => limit.field === field)
    .sort((one, other) => excessOf(other) - excessOf(one)).slice(0, 1).flatMap(limit => signalOf(limit) ?? []));
}

// The largest distance of a value from the middle of its usual range. The edge of the range is 1.
const shareOf = ({ signals, windows }, index) => [...windows.values()].reduce((far, { values, bands, extremes }) => {
  const [low, high] = bands[index] ?? signals[index].usual ?? [0, 0];
  const shares = (extremes[index] ?? [values[index]]).map(value => Math.abs(2 * value - low - high) / (high - low));
  return high > low && values[index] !== null ? Math.max(far, ...shares) : far;
}, 0);

/** Lets people choose the signals of the chart. */
export class SignalChoice {
  #key = "";
  #title = element("summary", {}, "Signals");
  #list = element("div", { class: "signals" });
  #automatic = element("button", { type: "button" }, "Choose for me");

  element = element("details", { class: "signal-choice" }, this.#title, element("div", { tabindex: -1 }, this.#list, this.#automatic));

  /** @param chosen Called with the names, or with null for those that need attention. */
  constructor(chosen) {
    this.#list.addEventListener("change", () => chosen([...this.#list.querySelectorAll("input:checked")].map(input => input.value)));
    this.#automatic.addEventListener("click", () => chosen(null));
    this.element.addEventListener("keydown", event => {
      if (event.key === "Escape") {
        this.element.open = false;
        this.#title.focus();
      }
    });
    this.element.addEventListener("focusout", event => {
      this.element.open &&= this.element.contains(event.relatedTarget);
    });
  }

  /** Shows which of them are chosen. `titles` are the names that people see. */
  show(names, titles, shown, isAutomatic) {
    const key = JSON.stringify([names, titles]);
    if (key !== this.#key) {
      this.#key = key;
      this.#list.replaceChildren(...names.map((name, index) =>
        element("label", {}, element("input", { type: "checkbox", value: name }), " ", titles[index])));
    }

    for (const input of this.#list.querySelectorAll("input")) {
      input.checked = shown.includes(input.value);
      input.disabled = !input.checked && shown.length >= most;
    }

    write(this.#title, names.length === 0 ? "Signals" : `Signals: ${shown.length} of ${names.length}`);
    this.#automatic.hidden = isAutomatic;
  }
}
