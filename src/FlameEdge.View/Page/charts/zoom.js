import { element } from "../base/dom.js";

const step = 2;
const shortest = 10_000;

// A marked period gets this share of its length as a margin on each side.
const aroundMark = 0.25;

// Scrolling this many pixels doubles the visible period.
const wheelPixels = 200;

/** The part of a chart's time that is shown. Buttons, keys, the wheel and two fingers change it. */
export class Zoom {
  #whole = [0, 1];
  #fingers = new Map();
  #buttons = {
    earlier: this.#button("‹", "Earlier", () => this.move(-1 / step)),
    later: this.#button("›", "Later", () => this.move(1 / step)),
    whole: this.#button("All", "All of the time", () => this.show(null)),
    out: this.#button("−", "Zoom out", () => this.#scale(step)),
    in: this.#button("+", "Zoom in", () => this.#enter()),
  };

  /** `[from, to]`; null for the whole time. */
  view = null;
  element = element("div", { class: "zoom", role: "group", "aria-label": "Zoom" }, ...Object.values(this.#buttons));

  /**
   * @param target The element that receives input.
   * @param chart Has `placeOf(x)`, `position` and `marked`.
   * @param changed Called after each change.
   */
  constructor(target, chart, changed) {
    Object.assign(this, { chart, changed });
    target.addEventListener("keydown", event => this.#press(event));
    target.addEventListener("wheel", event => this.#turn(event, target.clientWidth), { passive: false });
    target.addEventListener("dblclick", event => this.#scale(1 / step, chart.placeOf(event.offsetX)));
    target.addEventListener("pointerdown", event => event.pointerType === "touch" && this.#fingers.set(event.pointerId, event.offsetX));
    target.addEventListener("pointermove", event => this.#pinch(event));
    target.addEventListener("pointerup", event => this.#fingers.delete(event.pointerId));
    target.addEventListener("pointercancel", event => this.#fingers.delete(event.pointerId));
  }

  get isPinching() {
    return this.#fingers.size > 1;
  }

  /** Sets the whole period and the view. If that is the present view and touches the end, it moves with the end. */
  limit(from, to, view) {
    const shift = view !== null && view === this.view && view[1] >= this.#whole[1] ? to - this.#whole[1] : 0;
    this.#whole = [from, to];
    this.#fit(view?.map(at => at + shift) ?? null);
  }

  /** Shows `[from, to]`, or the whole time for null. */
  show(view) {
    this.#fit(view);
    this.changed();
  }

  /** Shows a time with some room around it. */
  showAround([from, to]) {
    this.show([from - (to - from) * aroundMark, to + (to - from) * aroundMark]);
  }

  /** Moves the view by a share of its length. */
  move(share) {
    if (this.view !== null) {
      const [from, to] = this.view;
      this.show([from + (to - from) * share, to + (to - from) * share]);
    }
  }

  #fit(view) {
    const [first, last] = this.#whole;
    const length = view === null ? Infinity : Math.max(shortest, view[1] - view[0]);
    const to = Math.min(last, Math.max(first + length, view === null ? last : (view[0] + view[1] + length) / 2));
    this.view = length >= last - first ? null : [to - length, to];
    const { earlier, later, whole, out } = this.#buttons;
    [earlier, later, whole, out].forEach(button => button.setAttribute("aria-disabled", this.view === null));
  }

  // Zooms around the time `around`. Without it, the newest windows stay visible.
  #scale(factor, around = null) {
    const [from, to] = this.view ?? this.#whole;
    const at = around ?? (to >= this.#whole[1] ? to : (from + to) / 2);
    const share = Math.max(factor, shortest / (to - from));
    this.show([at + (from - at) * share, at + (to - at) * share]);
  }

  // The first zoom step goes to the marked period.
  #enter(around = null) {
    const [from, to] = this.view ?? this.#whole;
    const { marked } = this.chart;
    if (marked !== null && Math.max(shortest, marked[1] - marked[0]) * step < to - from) {
      this.showAround(marked);
    } else {
      this.#scale(1 / step, around);
    }
  }

  #press(event) {
    const { position } = this.chart;
    const enter = () => this.#enter(position);
    const act = { "+": enter, "=": enter, "-": () => this.#scale(step, position), "0": () => this.show(null) }[event.key];
    if (act !== undefined && !event.ctrlKey && !event.altKey && !event.metaKey) {
      act();
      event.preventDefault();
    }
  }

  // The wheel alone scrolls the page. A pinch on a touchpad arrives as a wheel event with Ctrl.
  #turn(event, width) {
    if (event.ctrlKey || event.metaKey) {
      this.#scale(step ** (event.deltaY / wheelPixels), this.chart.placeOf(event.offsetX));
      event.preventDefault();
    } else if (this.view !== null && Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      this.move(event.deltaX / width);
      event.preventDefault();
    }
  }

  // One finger moves at a time, so the time under the other one stays where it is.
  #pinch({ pointerId, offsetX }) {
    const before = this.#fingers.get(pointerId);
    if (before === undefined) {
      return;
    }

    this.#fingers.set(pointerId, offsetX);
    const [, other] = [...this.#fingers].find(([id]) => id !== pointerId) ?? [];
    const factor = (before - other) / (offsetX - other);
    if (factor > 0 && Number.isFinite(factor)) {
      this.#scale(factor, this.chart.placeOf(other));
    }
  }

  #button(text, name, act) {
    const button = element("button", { type: "button", title: name, "aria-label": name }, text);
    button.addEventListener("click", act);
    return button;
  }
}
