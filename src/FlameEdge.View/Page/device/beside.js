import { element } from "../base/dom.js";
import { nameOf } from "../base/words.js";
import { History } from "./history.js";
import { linesBeside } from "./lines.js";

// The second machine matters less, so its agent is asked less often.
const shortestPause = 15_000;
const names = new Intl.Collator("en", { numeric: true });

/** The other machines of a device's dataset, of all agents. */
export const likeMachines = (row, fleet) =>
  [...fleet.rows].filter(other => other.dataset === row.dataset && other.id !== row.id && !other.isGroup);

/** The history of a second machine, for the time of a chart. */
export class Beside {
  #row = null;
  #history = null;

  /** @param changed Called after each change. */
  constructor(changed) {
    this.changed = changed;
  }

  /** The machine's id; undefined without one. */
  get id() {
    return this.#row?.id;
  }

  /** Why its line is missing; empty if it is not. */
  get problem() {
    const { problem, answer } = this.#history ?? {};
    const why = problem ?? (answer?.windows.size === 0 ? "It has no values in this time." : null);
    return why === null ? "" : `${nameOf(this.#row)}: ${why}`;
  }

  /** Follows a machine, or none for undefined. The time is that of `History.read`. */
  follow(row, hours, until = null) {
    if (row?.id !== this.id) {
      this.close();
    }

    if (row) {
      this.#row = row;
      this.#history ??= new History(() => this.#row, this.changed, shortestPause);
      if (!this.#history.isOf(hours, until)) {
        this.#history.read(hours, until);
      }
    }
  }

  /** Reads more windows of `[from, to]`. */
  lookAt(view) {
    this.#history?.lookAt(view);
  }

  /** Its line of a signal, in a list that may be empty. */
  linesOf(name) {
    return linesBeside(this.#row, this.#history?.seen, name);
  }

  close() {
    this.#history?.close();
    this.#history = null;
    this.#row = null;
  }
}

/** Lets people choose the second machine. */
export class BesideChoice {
  #key = "";
  #select = element("select");

  element = element("label", { class: "beside" }, "Compare with ", this.#select);

  /** @param chosen Called with the machine's id, which is empty for none. */
  constructor(chosen) {
    this.#select.addEventListener("change", () => chosen(this.#select.value));
  }

  /** Lists the like machines of a device, and shows which one is chosen. */
  show(row, fleet, id) {
    const textOf = other => [nameOf(other), other.place, other.agent === row.agent ? null : other.agent].filter(Boolean).join(" · ");
    const options = likeMachines(row, fleet).map(other => [other.id, textOf(other)]);
    if (id !== "" && !options.some(([other]) => other === id)) {
      options.push([id, `${id.split("/").at(-1)} (not there)`]);
    }

    const key = JSON.stringify(options);
    if (key !== this.#key) {
      this.#key = key;
      options.sort(([, one], [, other]) => names.compare(one, other));
      this.#select.replaceChildren(...[["", "no machine"], ...options].map(([value, text]) => element("option", { value }, text)));
    }

    if (this.#select.value !== id) {
      this.#select.value = id;
    }

    this.element.hidden = options.length === 0;
  }
}
