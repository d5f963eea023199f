import { Curves } from "./curves.js";
import { Layout } from "./layout.js";
import { DeviceRow } from "./row.js";

// Extra rows beyond the edges of the window, so that fast scrolling shows no gap.
const spare = 6;
const page = 10;
const canHover = matchMedia("(hover: hover)");

// After a touch, people need a moment to aim at a row.
const touchHolds = 3_000;

/** A long list of which only the rows in sight are in the document. One row at a time can be open. */
export class DeviceList {
  #layout = new Layout();
  #rows = new Map();
  #curves = new Curves(id => this.find(id), () => this.drawSoon());
  #open = "";
  #current = "";
  #frame = 0;
  #touched = -Infinity;
  #sizes = new ResizeObserver(() => this.drawSoon());

  /** @param find Returns the device for an id. @param opened Called with the identity of the open row, or with an empty text. */
  constructor(element, find, opened) {
    this.element = element;
    this.find = find;
    this.opened = opened;
    addEventListener("scroll", () => this.drawSoon(), { passive: true });
    addEventListener("resize", () => this.drawSoon());
    addEventListener("pointerup", () => this.#release());
    addEventListener("pointercancel", () => this.#release());
    element.addEventListener("pointerdown", () => this.#touched = Infinity);
    element.addEventListener("click", event => this.#click(event));
    element.addEventListener("keydown", event => this.#press(event));
    element.addEventListener("focusin", event => this.#current = this.#idOf(event.target));
  }

  get order() {
    return this.#layout.order;
  }

  /** True while the pointer, a touch or the focus is on a row. Rows must not move then. */
  get isHeld() {
    return this.element.contains(document.activeElement)
      || (canHover.matches ? this.element.matches(":hover") : performance.now() - this.#touched < touchHolds);
  }

  /** Shows devices in a new order. */
  show(order) {
    this.#layout.arrange(order);
    this.draw();
  }

  /** Opens a row and scrolls to it. The row does not get the focus, so the list keeps sorting. */
  reveal(id) {
    if (this.#layout.has(id)) {
      this.#toggle(id, true);
      this.#bring(id);
    }
  }

  /** The list is out of sight, and needs no curves until it is drawn again. */
  rest() {
    this.#curves.want([]);
  }

  /** Draws in the next animation frame, so that many changes cause one redraw. */
  drawSoon() {
    this.#frame ||= requestAnimationFrame(() => this.draw());
  }

  draw() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    const layout = this.#layout;
    const focused = document.activeElement;
    const top = this.element.getBoundingClientRect().top;
    const from = Math.max(0, layout.indexAt(-top) - spare);
    const wanted = layout.order.slice(from, layout.indexAt(innerHeight - top) + spare + 1);
    const held = this.element.contains(focused) ? layout.indexOf(this.#idOf(focused)) : -1;
    if (held >= 0 && (held < from || held >= from + wanted.length)) {
      // The focused row stays in the document, or the focus would be lost.
      wanted.splice(held < from ? 0 : wanted.length, 0, layout.order[held]);
    }

    this.#place(wanted, wanted.includes(this.#current) ? this.#current : layout.order[layout.indexAt(layout.usual - 1 - top)]);
    if (focused !== document.activeElement && this.element.contains(focused)) {
      focused.focus({ preventScroll: true });
    }

    this.#curves.want(this.element.offsetParent !== null ? wanted : []);
    this.#position();
    this.#measure(top);
  }

  #place(wanted, reachable) {
    const kept = new Set(wanted);
    for (const [id, row] of this.#rows) {
      if (!kept.has(id)) {
        row.element.remove();
        this.#rows.delete(id);
      }
    }

    let next = this.element.firstElementChild;
    for (const id of wanted) {
      const row = this.#rows.get(id) ?? this.#add(id);
      if (row.element === next) {
        next = next.nextElementSibling;
      } else {
        this.element.insertBefore(row.element, next);
      }

      row.update(this.find(id), this.#curves.get(id));
      row.reach(id === reachable);
      this.#expand(row);
    }
  }

  #add(id) {
    const row = new DeviceRow(id);
    this.#rows.set(id, row);
    return row;
  }

  #expand(row) {
    const before = row.details;
    row.expand(row.id === this.#open);
    if (row.details !== null && row.details !== before) {
      this.#sizes.disconnect();
      this.#sizes.observe(row.details.element);
    }
  }

  // The style sheet decides how high a row is. A row above the window that proves higher must not move those in sight.
  #measure(top) {
    const layout = this.#layout;
    const first = layout.indexAt(-top);
    const before = layout.topOf(first);
    if (layout.measure([...this.#rows].map(([id, row]) => [id, row.element.offsetHeight]))) {
      this.#position();
      if (layout.topOf(first) !== before) {
        scrollBy({ top: layout.topOf(first) - before, behavior: "instant" });
      }

      this.drawSoon();
    }
  }

  #position() {
    const layout = this.#layout;
    this.element.style.height = `${layout.total}px`;
    for (const [id, row] of this.#rows) {
      const index = layout.indexOf(id);
      row.place(layout.topOf(index), index, layout.order.length);
    }
  }

  #release() {
    this.#touched = Math.min(this.#touched, performance.now());
  }

  #idOf(target) {
    const element = target.closest(".device");
    return [...this.#rows.values()].find(row => row.element === element)?.id ?? "";
  }

  #click(event) {
    if (event.target.closest(".head")) {
      const id = this.#idOf(event.target);
      this.#toggle(id, this.#open !== id);
    }
  }

  // The pressed row stays where it is, also when an open one above it closes.
  #toggle(id, isOpen) {
    const row = this.#rows.get(id);
    const before = row?.head.getBoundingClientRect().top;
    this.#layout.forget(this.#open);
    this.#open = isOpen ? id : "";
    this.draw();
    if (row !== undefined) {
      scrollBy({ top: row.head.getBoundingClientRect().top - before, behavior: "instant" });
    }

    this.opened(this.#open);
  }

  #press(event) {
    const id = this.#idOf(event.target);
    if (event.key === "Escape" && this.#open === id) {
      this.#toggle(id, false);
      this.#goTo(id);
      event.preventDefault();
      return;
    }

    const last = this.#layout.order.length - 1;
    const steps = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -last, End: last };
    if (event.target.classList.contains("head") && Object.hasOwn(steps, event.key) && !event.ctrlKey && !event.altKey && !event.metaKey) {
      this.#goTo(this.#layout.order[Math.min(last, Math.max(0, this.#layout.indexOf(id) + steps[event.key]))]);
      event.preventDefault();
    }
  }

  #goTo(id) {
    this.#bring(id);
    this.#rows.get(id)?.head.focus({ preventScroll: true });
  }

  #bring(id) {
    if (!this.#rows.has(id)) {
      const top = this.element.getBoundingClientRect().top + this.#layout.topOf(this.#layout.indexOf(id));
      scrollBy({ top: top - innerHeight / 2, behavior: "instant" });
      this.draw();
    }

    this.#rows.get(id)?.head.scrollIntoView({ block: "nearest", behavior: "instant" });
  }
}
