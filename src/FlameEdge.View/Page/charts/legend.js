import { drawing } from "../base/dom.js";
import { measured } from "../base/words.js";
import { lineColour } from "./colours.js";
import { fitted, letters, widthOf } from "./lettering.js";

// Lines that share an axis differ in their strokes too, not only in colour.
const dashes = ["", "7 3", "2 3", "9 3 2 3"];

/** How a line is drawn. */
export const strokeOf = (line, panel, theme) => ({
  stroke: lineColour(line, theme),
  "stroke-width": line.isBeside ? 1 : 1.6,
  ...!line.isBeside && panel.indexOf(line) > 0 ? { "stroke-dasharray": dashes[panel.indexOf(line) % dashes.length] } : {},
});

/** How a limit is drawn. */
export const limitStroke = theme => ({ stroke: theme.limit, "stroke-width": 1.5, "stroke-dasharray": "6 3" });

/** How a line's area of the kind `usual` or `extremes` is drawn. An outline keeps a peak visible that is narrower than a pixel. */
export const fillOf = (kind, line, theme) => kind === "usual" ? { fill: theme.usual, "fill-opacity": 0.22 }
  : { fill: lineColour(line, theme), "fill-opacity": 0.22, stroke: lineColour(line, theme), "stroke-opacity": 0.6 };

/** A line's name with its unit. */
export const titleOf = line => line.unit ? `${line.name}, ${line.unit}` : line.name;

/** A limit in words. */
export const limitText = ({ side, value }, unit) => `${side === "above" ? "upper" : "lower"} limit ${measured(value, unit)}`;

/** The legend of a panel: its lines, areas and limits. It wraps into several rows. */
export class Legend {
  constructor(panel, width, size) {
    const mark = size * 1.6;
    const rows = [[]];
    let left = 0;
    for (const key of panel.flatMap(line => keysOf(line, panel))) {
      const weight = key.kind === "line" && !key.line.isBeside ? 600 : 400;
      const text = fitted(key.text, width - mark, size, weight);
      const whole = mark + widthOf(text, size, weight);
      if (left > 0 && left + whole > width) {
        rows.push([]);
        left = 0;
      }

      rows.at(-1).push({ ...key, text, weight, left });
      left += whole + size;
    }

    Object.assign(this, { panel, rows, size, mark, height: rows.length * size * 1.6 });
  }

  /** Draws it below `top`. */
  draw(top, start, theme) {
    const { size, mark } = this;
    return drawing("g", {}, ...this.rows.flatMap((row, index) => row.flatMap(key => {
      const base = top + size * (1.1 + index * 1.6);
      const x = start + key.left;
      const isName = key.weight > 400;
      return [
        this.#sample(key, x, base - size * 0.35, theme),
        letters(key.text, x + mark, base, size, isName ? theme.text : theme.soft, isName ? { "font-weight": key.weight } : {}),
      ];
    })));
  }

  #sample({ kind, line }, x, y, theme) {
    const width = this.size * 1.2;
    if (kind !== "line" && kind !== "limit") {
      return drawing("rect", { x, y: y - this.size * 0.4, width, height: this.size * 0.8, ...fillOf(kind, line, theme) });
    }

    const own = { ...strokeOf(line, this.panel, theme), "stroke-width": line.isBeside ? 1 : 2.5 };
    return drawing("line", { x1: x, x2: x + width, y1: y, y2: y, ...kind === "limit" ? limitStroke(theme) : own });
  }
}

// The usual range differs from mode to mode, so the legend names no figures for it.
function keysOf(line, panel) {
  const isBrief = line.short !== undefined && line.unit === panel[0].unit;
  return [
    { kind: "line", text: isBrief ? line.short : titleOf(line) },
    ...line.areas.extremes.length > 0 ? [{ kind: "extremes", text: "lowest to highest" }] : [],
    ...line.areas.usual.length > 0 ? [{ kind: "usual", text: "usual" }] : [],
    ...line.limits.map(limit => ({ kind: "limit", text: limitText(limit, line.unit) })),
  ].map(key => ({ ...key, line }));
}
