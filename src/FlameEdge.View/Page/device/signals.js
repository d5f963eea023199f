import { element, write } from "../base/dom.js";

const fewest = 3;
const most = 12;

/** The signals that matter most: the reasons of the alarm or the question, then those furthest from what is usual. */
export function urgentSignals(signals, row) {
  const reasons = ((row.alarm ?? row.question)?.because ?? []).map(reason => reason.value);
  const named = [...reasons, ...row.values.slice(0, 1).map(value => value.name)].filter(name => signals.some(one => one.name === name));
  const others = signals.map(signal => ({ name: signal.name, share: shareOf(signal) })).sort((one, other) => other.share - one.share).map(signal => signal.name);
  return [...new Set([...named, ...reasons.length > 0 && named.length > 0 ? [] : others])].slice(0, fewest);
}

// The largest distance of a value from the middle of the usual range. The edge of the range is 1.
function shareOf({ usual, values }) {
  const [low, high] = usual ?? [0, 0];
  return high > low ? values.filter(value => value !== null).reduce((far, value) => Math.max(far, Math.abs(2 * value - low - high) / (high - low)), 0) : 0;
}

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

  /** Shows which of them are chosen. */
  show(names, shown, isAutomatic) {
    const key = JSON.stringify(names);
    if (key !== this.#key) {
      this.#key = key;
      this.#list.replaceChildren(...names.map(name => element("label", {}, element("input", { type: "checkbox", value: name }), " ", name)));
    }

    for (const input of this.#list.querySelectorAll("input")) {
      input.checked = shown.includes(input.value);
      input.disabled = !input.checked && shown.length >= most;
    }

    write(this.#title, names.length === 0 ? "Signals" : `Signals: ${shown.length} of ${names.length}`);
    this.#automatic.hidden = isAutomatic;
  }
}
