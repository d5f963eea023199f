import { drawing } from "../base/dom.js";
import { colourOf } from "./colours.js";
import { fitted, letters, widthOf } from "./lettering.js";

/** Draws states as labelled bands, in as many rows as needed to avoid overlaps. */
export class Strip {
  constructor(bands, size) {
    this.rows = rowsOf(bands);
    this.size = size;
    this.rowHeight = Math.round(size * 1.75);
    this.captionWidth = Math.max(0, ...this.rows.map(([{ caption = "" }]) => widthOf(caption, size)));
    this.height = this.rows.length * this.rowHeight;
  }

  /** Draws them below `top`. */
  draw(top, left, xOf, theme) {
    return drawing("g", {}, ...this.rows.flatMap((row, index) => {
      const y = top + index * this.rowHeight;
      const { caption } = row[0];
      const name = caption && letters(caption, left - this.size * 0.6, this.#baseOf(y), this.size, theme.soft, { "text-anchor": "end" });
      return [name ?? null, ...row.map(band => this.#band(band, y, xOf, theme))];
    }));
  }

  #baseOf(top) {
    return top + this.rowHeight - 3 - this.size * 0.45;
  }

  #band(band, top, xOf, theme) {
    const [ground, ink] = colourOf(band.state, theme);
    const left = xOf(band.from);
    const width = Math.max(1.5, xOf(band.to) - left);
    const gap = width > 6 ? 1 : 0; // A gap separates neighbouring bands.
    const words = this.#wordsOf(band.short ?? band.text, width - this.size);
    return drawing("g", {},
      drawing("rect", { x: left, y: top, width: width - gap, height: this.rowHeight - 3, rx: Math.min(3, width / 4), fill: ground }),
      words === "" ? null : letters(words, left + this.size / 2, this.#baseOf(top), this.size, ink, { "font-weight": 600 }));
  }

  // Falls back to the first word, which names the state, as in "silent for 10 s".
  #wordsOf(text, width) {
    const [first] = text.split(" ", 1);
    return [text, first].find(words => widthOf(words, this.size, 600) <= width) ?? fitted(first, width, this.size, 600);
  }
}

// Groups bands by their `row`. Overlapping bands of a group go into additional rows.
function rowsOf(bands) {
  const rows = [];
  for (const group of Map.groupBy(bands, band => band.row ?? "").values()) {
    const own = [];
    for (const band of group.toSorted((one, other) => one.from - other.from)) {
      const free = own.find(row => row.at(-1).to <= band.from);
      if (free === undefined) {
        own.push([band]);
      } else {
        free.push(band);
      }
    }

    rows.push(...own);
  }

  return rows;
}
