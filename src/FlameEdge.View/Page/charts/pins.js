import { drawing } from "../base/dom.js";
import { letters, widthOf } from "./lettering.js";

const caption = "journal";

/** Draws events as pins in a row above the lines, each with a thin line down to the axis. */
export class Pins {
  constructor(pins, size) {
    this.pins = pins;
    this.size = size;
    this.height = pins.length > 0 ? Math.round(size * 1.5) : 0;
    this.captionWidth = pins.length > 0 ? widthOf(caption, size) : 0;
  }

  /** Draws them from `top` to `bottom`. */
  draw(top, bottom, left, xOf, theme) {
    const { size } = this;
    const colours = { alarm: theme.states.alarm[0], warning: theme.lines[1], ok: theme.lines[2] };
    return this.pins.length === 0 ? null : drawing("g", { class: "pins" },
      letters(caption, left - size * 0.6, top + size, size, theme.soft, { "text-anchor": "end" }),
      ...this.pins.flatMap(({ at, state }) => {
        const [x, colour] = [xOf(at), colours[state] ?? theme.accent];
        return [
          drawing("line", { x1: x, x2: x, y1: top + size, y2: bottom, stroke: colour, "stroke-opacity": 0.5, "stroke-dasharray": "2 3" }),
          drawing("path", { d: `M${x} ${top + size * 1.2}l${-size / 2} ${-size}h${size}Z`, fill: colour, stroke: theme.ground }),
        ];
      }));
  }
}
