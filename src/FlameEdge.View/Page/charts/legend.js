import { drawing } from "../base/dom.js";
import { digits } from "../base/words.js";
import { fitted, letters, widthOf } from "./lettering.js";

// Lines that share an axis differ in their strokes too, not only in colour.
const dashes = ["", "7 3", "2 3", "9 3 2 3"];

/** How a line is drawn. */
export const strokeOf = (line, panel, theme) => ({
  stroke: theme.lines[line.index % theme.lines.length],
  ...panel.length > 1 && panel.indexOf(line) > 0 ? { "stroke-dasharray": dashes[panel.indexOf(line) % dashes.length] } : {},
});

/** A line's name with its unit. */
export const titleOf = line => line.unit ? `${line.name}, ${line.unit}` : line.name;

/** The legend of a panel, with each line's name and usual range. It wraps into several rows. */
export class Legend {
  constructor(panel, width, size) {
    const mark = size * 2;
    const rows = [[]];
    let left = 0;
    for (const line of panel) {
      const name = fitted(titleOf(line), width - mark, size, 600);
      const usual = line.usual ? `usually ${digits(line.usual[0])} to ${digits(line.usual[1])}` : "";
      const nameWidth = widthOf(name, size, 600);
      const whole = mark + nameWidth + (usual ? size * 0.6 + widthOf(usual, size) : 0);
      const words = whole <= width ? usual : "";
      if (left > 0 && left + whole > width) {
        rows.push([]);
        left = 0;
      }

      rows.at(-1).push({ line, name, words, left, nameWidth });
      left += whole + size * 1.5;
    }

    Object.assign(this, { panel, rows, size, mark, height: rows.length * size * 1.6 });
  }

  /** Draws it below `top`. */
  draw(top, start, theme) {
    const { size, mark } = this;
    return drawing("g", {}, ...this.rows.flatMap((row, index) => row.flatMap(({ line, name, words, left, nameWidth }) => {
      const base = top + size * (1.1 + index * 1.6);
      const x = start + left;
      return [
        drawing("line", { x1: x, x2: x + size * 1.5, y1: base - size * 0.35, y2: base - size * 0.35, "stroke-width": 2.5, ...strokeOf(line, this.panel, theme) }),
        letters(name, x + mark, base, size, theme.text, { "font-weight": 600 }),
        words ? letters(words, x + mark + nameWidth + size * 0.6, base, size, theme.soft) : null,
      ].filter(part => part !== null);
    })));
  }
}
