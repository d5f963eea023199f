import { element } from "../base/dom.js";
import { digits, exact, measured } from "../base/words.js";
import { lineColour } from "./colours.js";
import { limitText } from "./legend.js";
import { rangeAt, stepAt, textsAt } from "./model.js";

const mostTexts = 8;
const times = new Intl.DateTimeFormat("en-GB", { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit", second: "2-digit" });

/** A position as people read it. */
export const positionOf = (model, at) => model.isTime ? times.format(at) : `${model.xName} ${digits(at)}`.trim();

/** The names and values of all lines at a position, followed by the states there. */
export function readingsAt(model, at) {
  const states = textsAt(model, at).slice(0, mostTexts).map(text => ["", text]);
  return [...model.lines.map(line => [line.name, valueAt(model, line, at), line, rangesAt(line, at)]), ...states];
}

// Only measured values need more than four digits. They are drawn over time.
const stepIn = (model, line, at) => model.isTime ? stepAt(line, at) : Infinity;
const valueAt = (model, line, at) => measured(line.values.get(at), line.unit, stepIn(model, line, at));
const rangeText = (range, step) => range.map(end => exact(end, step)).join(" to ");

// The ranges of a line at a position in words, each after a comma.
function rangesAt(line, at) {
  const text = (kind, words) => rangeAt(line, kind, at) ? `, ${words} ${rangeText(rangeAt(line, kind, at), stepAt(line, at))}` : "";
  const hours = line.details.get(at)?.hours;
  return text("extremes", hours ? `mean of ${hours} h from` : "from") + text("usual", "usually");
}

/** The readings at a position as one text. */
export const sentenceAt = (model, at) =>
  [positionOf(model, at), ...readingsAt(model, at).map(([name, value, , ranges = ""]) =>
    `${name} ${value === "–" ? "has no value" : value}${ranges}`.trim())].join(". ");

/** A summary of the whole chart, for screen readers. */
export function summaryOf(model) {
  if (model.stops.length === 0) {
    return "There are no values.";
  }

  const lines = model.lines.map(line => {
    const [last, value] = line.points.findLast(([, y]) => y !== null) ?? [];
    if (last === undefined) {
      return `${line.name} has no values`;
    }

    const step = stepIn(model, line, last);
    const usual = rangeAt(line, "usual", last);
    const then = usual ? `, usually ${rangeText(usual, step)} at that time` : "";
    const more = then + line.limits.map(limit => `, ${limitText(limit, line.unit)}`).join("");
    return `${line.name} is from ${rangeText(line.ends, step)}, at last ${measured(value, line.unit, step)}${more}`;
  });
  const bands = model.bands.slice(0, 20).map(band => `${band.text} from ${positionOf(model, band.from)} to ${positionOf(model, band.to)}`);
  return `From ${positionOf(model, model.from)} to ${positionOf(model, model.to)}: ${[...lines, ...bands].join(". ")}.`;
}

/** Shows the values beside the pointer. It lies over the chart and moves nothing. */
export class Readout {
  element = element("div", { class: "readout", "aria-hidden": "true", hidden: "" });

  show(model, at, x, width, theme) {
    const title = element("strong", {}, positionOf(model, at));
    this.element.replaceChildren(title, ...readingsAt(model, at).map(([name, value, line, ranges = ""]) => {
      const swatch = element("i");
      swatch.style.background = line ? lineColour(line, theme) : "none";
      return element("span", {}, swatch, name, " ", element("b", {}, value), ranges);
    }));
    this.element.hidden = false;
    const isLeft = x > width / 2;
    this.element.style.left = isLeft ? "auto" : `${x + 12}px`;
    this.element.style.right = isLeft ? `${width - x + 12}px` : "auto";
  }

  hide() {
    this.element.hidden = true;
  }
}
