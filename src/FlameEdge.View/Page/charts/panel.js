import { drawing } from "../base/dom.js";
import { letters } from "./lettering.js";
import { strokeOf } from "./legend.js";
import { numberTicks } from "./ticks.js";

const room = 0.08;

/** Lines that share an axis. */
export class Panel {
  constructor(lines, height, size) {
    const values = lines.flatMap(line => [...line.drawn.flat().map(([, y]) => y), ...line.usual ?? []]);
    const low = values.reduce((one, other) => Math.min(one, other), Infinity);
    const high = values.reduce((one, other) => Math.max(one, other), -Infinity);
    const margin = high > low ? (high - low) * room : Math.abs(high) * room || 1;
    this.lines = lines;
    this.height = height;
    this.size = size;
    [this.low, this.high] = values.length === 0 ? [0, 1] : [low - margin, high + margin];
    this.ticks = values.length === 0 ? [] : numberTicks(this.low, this.high, Math.max(4, Math.floor(height / (size * 2.6))));
  }

  /** The vertical position of a value. */
  yOf(value) {
    return this.top + this.height * (this.high - value) / (this.high - this.low);
  }

  /** Draws it below `top`. */
  draw(top, left, right, xOf, theme) {
    this.top = top;
    return drawing("g", {},
      ...this.lines.filter(line => line.usual).map(line => this.#usual(line, left, right, theme)),
      ...this.ticks.flatMap(({ at, text }) => [
        drawing("line", { x1: left, x2: right, y1: this.yOf(at), y2: this.yOf(at), stroke: theme.grid }),
        letters(text, left - this.size * 0.6, this.yOf(at) + this.size * 0.35, this.size, theme.soft, { "text-anchor": "end" })]),
      ...this.lines.map(line => drawing("path", {
        d: pathOf(line.drawn, xOf, value => this.yOf(value)),
        fill: "none", "stroke-width": 1.6, "stroke-linejoin": "round", "stroke-linecap": "round", ...strokeOf(line, this.lines, theme),
      })));
  }

  #usual(line, left, right, theme) {
    const [low, high] = line.usual;
    const colour = strokeOf(line, this.lines, theme).stroke;
    return drawing("rect", { x: left, width: right - left, y: this.yOf(high), height: Math.max(1, this.yOf(low) - this.yOf(high)), fill: colour, "fill-opacity": 0.13 });
  }
}

// The final "h0" draws a single value as a dot.
const pathOf = (parts, xOf, yOf) =>
  parts.map(part => `M${part.map(([at, y]) => `${xOf(at).toFixed(1)} ${yOf(y).toFixed(1)}`).join("L")}h0`).join("");
