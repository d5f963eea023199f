import { drawing, element, write } from "../base/dom.js";
import { colours, lineColour } from "./colours.js";
import { modelOf } from "./model.js";
import { pictureOf } from "./picture.js";
import { markOf, plot } from "./plot.js";
import { follow } from "./pointer.js";
import { Readout, sentenceAt, summaryOf } from "./reading.js";
import { saveAs } from "./saving.js";
import { tableFile } from "./table.js";
import { Zoom } from "./zoom.js";

const letterShare = 0.8;
let charts = 0;

/** Lines over time or over a number, with states as bands. People can read, mark and save what it shows. */
export class Chart {
  #plot = null;
  #marks = null;
  #readout = new Readout();
  #model = modelOf({ x: "number" });
  #summary = element("p", { class: "unseen", id: `chart-${++charts}` });
  #report = element("p", { class: "report problem", role: "status" });
  #ground;
  #content = { x: "number" };

  /** The position that is being read, and the marked range. Each is null if there is none. */
  position = null;
  marked = null;

  /** The part of the time that is shown; null for a chart without zoom. */
  zoom = null;

  /**
   * @param options `title` for people; `name` begins the names of saved files.
   * `selected(from, to)` is called with each marked stretch, and with null twice when there is none.
   * With `zoomed(view)` people can zoom; `from` and `to` of the content must then be milliseconds.
   * `isSmall` is for a single panel in little room.
   */
  constructor({ title, name = title, selected = null, zoomed = null, isSmall = false }) {
    this.isSmall = isSmall;
    this.title = title;
    this.name = name;
    this.selected = selected;
    const marks = selected ? ", with Shift they mark a time, Escape removes the mark" : "";
    const keys = `Arrow keys read values${marks}.${zoomed ? " Plus and minus zoom, 0 shows the whole time." : ""}`;
    this.#ground = element("div", { class: "plot", role: "slider", tabindex: "0", "aria-label": `${title}. ${keys}`, "aria-describedby": this.#summary.id, "aria-valuemin": 0, title: "" });
    this.zoom = zoomed && new Zoom(this.#ground, this, () => {
      this.#renew();
      zoomed(this.zoom.view);
    });
    this.element = element("figure", { class: "chart" },
      element("figcaption", {}, element("h3", {}, title), this.zoom?.element ?? null, element("div", { class: "files" },
        this.#button("Picture", "Saves the chart as a picture (PNG)", async () =>
          saveAs(this.name, "png", await pictureOf(this.#seen, this.title))),
        this.#button("Table", "Saves the shown values as a table (CSV)", async () => saveAs(this.name, "csv", tableFile(this.#seen))))),
      this.#summary, element("div", { class: "frame" }, this.#ground, this.#readout.element), this.#report);
    follow(this.#ground, this);
    this.element.addEventListener("recolour", () => this.#draw());
    new ResizeObserver(() => this.#resize()).observe(this.#ground);
  }

  get canMark() { return this.selected !== null; }
  get stops() { return this.#model.stops; }

  // The screen, the picture and the table are all made of this.
  get #seen() { return { ...this.#model, marked: this.marked }; }

  /**
   * Shows `{ x: "time" | "number", xName, lines: [{ name, unit, points: [[x, y or null, details], …], limits, colour, panel }],
   * bands: [{ from, to, state, text, row }], pins: [{ at, state, text }] }`.
   * Times are milliseconds or ISO texts. Lines with the same `panel`, else with the same unit, share an axis.
   * A point's `details` may have the ranges `usual` and `extremes` as `[low, high]`, and the `hours` that it is the mean of.
   * `limits` are `{ side: "above" | "below", value }`. `colour` is a number. A line with `isBeside` is thin, and `short` is its legend.
   * States are those of devices/states.js.
   * A band's `caption` names its row, and `short` replaces its text inside the band. With `isTintOnly` it only shades the lines.
   * `from` and `to` are the axis's ends, else those of the values; `nothing` is shown where there is no line.
   * `view` is the part of the axis that a chart with zoom shows; null for all of it. Without it, the zoom stays.
   */
  show(content) {
    this.#content = content;
    this.zoom?.limit(content.from, content.to, content.view === undefined ? this.zoom.view : content.view);
    this.#renew();
  }

  /** Marks a stretch; null twice removes the mark. `isDone` passes it on to `selected`. */
  mark(from, to, isDone = false) {
    if (this.canMark) {
      this.marked = from === null ? null : [from, to];
      this.#drawMarks();
      if (isDone) {
        this.selected(from, to);
      }
    }
  }

  /** The position at a distance from the left edge. */
  placeOf(x) { return this.#plot?.atOf(x) ?? 0; }

  /** Shows the values at a position. */
  read(at) {
    this.position = at;
    this.#drawMarks();
    if (at !== null && this.#plot !== null) {
      this.#readout.show(this.#model, at, this.#plot.xOf(at), this.#ground.clientWidth, colours());
      this.#ground.setAttribute("aria-valuenow", this.stops.indexOf(at));
      this.#ground.setAttribute("aria-valuetext", sentenceAt(this.#model, at));
    }
  }

  /** Hides the readout. */
  leave() { this.#readout.hide(); }

  #renew() {
    const [from, to] = this.zoom?.view ?? [this.#content.from, this.#content.to];
    this.#model = modelOf({ ...this.#content, from, to });
    if (!this.stops.includes(this.position)) {
      this.position = null;
      this.leave();
    }

    write(this.#summary, summaryOf(this.#model));
    this.#draw();
  }

  #resize() {
    if (this.#ground.clientWidth !== Number(this.#plot?.element.getAttribute("width") ?? 0)) {
      this.#draw();
    }
  }

  #draw() {
    const width = this.#ground.clientWidth;
    if (width === 0) {
      return; // The chart is not on the page yet.
    }

    const size = Math.round(letterShare * Number.parseFloat(getComputedStyle(document.documentElement).fontSize));
    this.#plot = plot(this.#model, { width, size, theme: colours(), isSmall: this.isSmall });
    this.#marks = drawing("g");
    this.#plot.element.append(this.#marks);
    this.#ground.replaceChildren(this.#plot.element);
    this.#ground.setAttribute("aria-valuemax", Math.max(0, this.stops.length - 1));
    this.#ground.setAttribute("aria-valuenow", Math.max(0, this.stops.indexOf(this.position)));
    this.#drawMarks();
  }

  #drawMarks() {
    if (this.#plot === null) {
      return;
    }

    const { xOf, start, end, panels } = this.#plot;
    const theme = colours();
    const marks = [markOf(this.#seen, this.#plot, theme) ?? ""];
    if (this.position !== null) {
      const x = xOf(this.position);
      marks.push(drawing("line", { x1: x, x2: x, y1: start, y2: end, stroke: theme.text, "stroke-width": 1 }));
      marks.push(...panels.flatMap(panel => panel.lines.map(line => [panel, line.values.get(this.position) ?? null, line])).filter(([, y]) => y !== null)
        .map(([panel, y, line]) => drawing("circle", {
          cx: x, cy: panel.yOf(y), r: 4, fill: lineColour(line, theme), stroke: theme.ground, "stroke-width": 1.5,
        })));
    }

    this.#marks.replaceChildren(...marks);
  }

  #button(label, what, save) {
    const button = element("button", { type: "button", title: what, "aria-label": `${label}: ${this.title}` }, label);
    button.addEventListener("click", async () => {
      try {
        write(this.#report, "");
        await save();
      } catch {
        write(this.#report, `The browser could not make the ${label.toLowerCase()}. Try another browser.`);
      }
    });
    return button;
  }
}
