import { Details } from "./details.js";
import { drawing, element, shape, write } from "../base/dom.js";
import { whyOf } from "./reasons.js";
import { stateOf, states } from "./states.js";
import { ValueCell } from "./value.js";
import { classOf, nameOf, numbers, shortClock } from "../base/words.js";

// The bar ends at one and a half times the limit for an alarm.
const barWidth = 48;
const barEnd = 1.5;

/** One device in the list: a button that opens its details. */
export class DeviceRow {
  #shown = null;
  #curve;
  #state = "";
  #cells = Object.fromEntries(["state", "name", "place", "why", "figure", "since"].map(name => [name, element("span", { class: name })]));
  #value = new ValueCell();
  #unusual = element("span", { class: "unusual" }, element("span", { class: "unseen" }, "unusual "));
  #shape = shape("ok");
  #bar = drawing("rect", { class: "share", height: 6, width: 0 });

  /** The opened part; null while it is closed. */
  details = null;

  constructor(id) {
    const { state, name, place, why, figure, since } = this.#cells;
    const bar = drawing("svg", { class: "bar", viewBox: `0 0 ${barWidth} 6`, "aria-hidden": "true" },
      drawing("rect", { class: "track", width: barWidth, height: 6 }), this.#bar, drawing("rect", { class: "limit", x: barWidth / barEnd, width: 1.5, height: 6 }));
    this.id = id;
    this.#unusual.append(figure, bar);
    this.head = element("button", { type: "button", class: "head", "aria-expanded": "false" },
      this.#shape, state, element("span", { class: "device-name" }, name, " ", place), this.#value.element, why, this.#unusual, since);
    this.element = element("li", { class: "device", "data-id": id }, this.head);
  }

  /** Puts the row where it belongs in the whole list. */
  place(top, index, size) {
    const move = `translateY(${top}px)`;
    if (this.element.style.transform !== move) {
      this.element.style.transform = move;
    }

    this.#set(this.element, "aria-posinset", index + 1);
    this.#set(this.element, "aria-setsize", size);
  }

  /** Only one row can be reached with the tab key; the arrow keys lead to the others. */
  reach(canReach) {
    this.#set(this.head, "tabindex", canReach ? 0 : -1);
  }

  /** Opens or closes the details. */
  expand(isOpen) {
    if (isOpen === (this.details !== null) || (isOpen && this.#shown === null)) {
      return;
    }

    this.details?.element.remove();
    this.details = isOpen ? new Details(this.#shown, true) : null;
    this.#set(this.head, "aria-expanded", isOpen);
    this.element.classList.toggle("open", isOpen);
    if (this.details !== null) {
      this.element.append(this.details.element);
    }
  }

  /** Shows a device's current state. `row` is undefined if the device was removed while the list is held. */
  update(row, curve) {
    if (row === this.#shown && curve === this.#curve) {
      return;
    }

    if (row === undefined) {
      write(this.#cells.why, "removed");
      return;
    }

    this.#shown = row;
    this.#curve = curve;
    this.#show(stateOf(row));
    write(this.#cells.name, nameOf(row));
    write(this.#cells.place, row.place ?? (nameOf(row).includes(row.dataset) ? row.agent : `${row.agent} · ${row.dataset}`));
    const isCurrent = row.condition !== "lost"; // The last report of a lost agent is out of date.
    const shown = row.condition === "ok" && !row.question ? [classOf(row), numbers(row)] : [];
    write(this.#cells.why, [...shown, whyOf(row)].filter(Boolean).join(" · "));
    this.#value.show(row, curve);
    write(this.#cells.since, shortClock(row.alarm?.time ?? row.since));
    const isKnown = isCurrent && typeof row.unusual === "number";
    this.#unusual.classList.toggle("none", !isKnown);
    write(this.#cells.figure, isKnown ? row.unusual.toFixed(2) : "");
    this.#set(this.#bar, "width", isKnown ? Math.round(Math.min(Math.max(row.unusual, 0), barEnd) / barEnd * barWidth) : 0);
    this.details?.update(row);
  }

  #show(state) {
    if (state !== this.#state) {
      this.#state = state;
      this.element.dataset.state = state;
      this.#shape.firstChild.setAttribute("href", `#shape-${state}`);
      write(this.#cells.state, states[state]);
    }
  }

  #set(target, name, value) {
    if (target.getAttribute(name) !== String(value)) {
      target.setAttribute(name, value);
    }
  }
}
