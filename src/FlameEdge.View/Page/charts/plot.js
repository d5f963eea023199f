import { drawing } from "../base/dom.js";
import { colourOf, isTinted } from "./colours.js";
import { Legend } from "./legend.js";
import { fitted, letters, widthOf } from "./lettering.js";
import { Panel } from "./panel.js";
import { Pins } from "./pins.js";
import { Strip } from "./strip.js";
import { numberTicks, timeTicks } from "./ticks.js";

const dates = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", year: "numeric" });
const between = (low, value, high) => Math.round(Math.min(high, Math.max(low, value)));

// The height of a small chart, in letters.
const smallHeight = 17;

/** Draws a whole chart. Returns the drawing and its layout. A small chart has a fixed height, and no name under its axis. */
export function plot(model, { width, size, theme, title = "", isSmall = false }) {
  const share = model.panels.length > 1 ? [0.15, 7, 11] : [0.32, 13, 20];
  const panelHeight = isSmall ? size * (smallHeight - 2.4) : between(size * share[1], width * share[0], size * share[2]);
  const panels = model.panels.map(lines => new Panel(lines, isSmall ? panelHeight / 1.5 : panelHeight, size));
  const strip = new Strip(model.bands.filter(band => !band.isTintOnly), size);
  const pins = new Pins(model.pins, size);
  const tickWidths = panels.flatMap(panel => panel.ticks.map(tick => widthOf(tick.text, size)));
  const left = Math.ceil(Math.max(size * 2, strip.captionWidth, pins.captionWidth, ...tickWidths) + size);
  const right = width - Math.ceil(size * 0.8);
  const xOf = at => left + (at - model.from) / (model.to - model.from) * (right - left);
  const parts = [];
  let top = size * 0.4;
  if (title) {
    top += size * 1.8;
    parts.push(letters(fitted(title, right - size, size * 1.3, 650), size, top, size * 1.3, theme.text, { "font-weight": 650 }));
    top += size;
  }

  parts.push(strip.draw(top, left, xOf, theme));
  const start = top;
  top += strip.height + pins.height;
  const shades = drawing("g", {});
  parts.push(shades);
  for (const panel of panels) {
    const legend = new Legend(panel.lines, right - left, size);
    parts.push(legend.draw(top + size * 0.5, left, theme));
    top += size * 0.7 + legend.height;
    panel.height = isSmall ? Math.max(size * 5, size * (smallHeight - 2) - top) : panel.height;
    shades.append(...tints(model, top, panel.height, xOf, theme));
    parts.push(panel.draw(top, left, right, xOf, theme));
    top += panel.height;
  }

  if (panels.length === 0) {
    top += panelHeight;
    parts.push(letters(model.nothing, (left + right) / 2, top - panelHeight / 2, size * 1.1, theme.soft, { "text-anchor": "middle" }));
  }

  parts.push(pins.draw(start + strip.height, top, left, xOf, theme));
  parts.push(axis(model, isSmall ? "" : nameOf(model), top, left, right, xOf, size, theme));
  const height = Math.ceil(top + size * (isSmall ? 2 : 3.6));
  return {
    element: drawing("svg", { xmlns: "http://www.w3.org/2000/svg", viewBox: `0 0 ${width} ${height}`, width, height, "aria-hidden": "true", focusable: "false" },
      drawing("rect", { width, height, fill: theme.ground }), ...parts),
    panels, start, end: top, left, right, xOf,
    atOf: x => model.from + (Math.min(right, Math.max(left, x)) - left) / (right - left) * (model.to - model.from),
  };
}

/** The drawing of a model's marked stretch on its plot; null if none is in view. */
export function markOf({ marked, isEmpty, from, to }, { xOf, start, end }, theme) {
  if (!marked || isEmpty || marked[1] < from || marked[0] > to) {
    return null;
  }

  const [left, right] = marked.map(at => xOf(Math.min(to, Math.max(from, at))));
  const look = { fill: theme.accent, "fill-opacity": 0.16, stroke: theme.accent, "stroke-width": 1.5 };
  return drawing("rect", { x: left, y: start, width: Math.max(2, right - left), height: end - start, ...look });
}

const tints = (model, top, height, xOf, theme) => model.bands.filter(band => isTinted(band.state)).map(band =>
  drawing("rect", { x: xOf(band.from), y: top, width: Math.max(1, xOf(band.to) - xOf(band.from)), height, fill: colourOf(band.state, theme)[0], "fill-opacity": 0.12 }));

function axis(model, title, top, left, right, xOf, size, theme) {
  const most = Math.max(2, Math.floor((right - left) / (size * 5.5)));
  const ticks = model.isEmpty ? [] : model.isTime ? timeTicks(model.from, model.to, most) : numberTicks(model.from, model.to, most, model.isWhole);
  const name = fitted(title, right - left, size);
  let free = 0; // The leftmost position for the next label.
  return drawing("g", {},
    drawing("line", { x1: left, x2: right, y1: top, y2: top, stroke: theme.edge }),
    ...ticks.flatMap(({ at, text }) => {
      const half = widthOf(text, size) / 2;
      const x = Math.min(Math.max(xOf(at), half), right + size * 0.8 - half);
      const hasRoom = x - half >= free;
      free = hasRoom ? x + half + size * 0.8 : free;
      return [
        drawing("line", { x1: xOf(at), x2: xOf(at), y1: top, y2: top + size * 0.4, stroke: theme.edge }),
        ...hasRoom ? [letters(text, x, top + size * 1.5, size, theme.soft, { "text-anchor": "middle" })] : []];
    }),
    letters(name, right, top + size * 2.9, size, theme.soft, { "text-anchor": "end" }));
}

// The axis name includes the date and time zone, because a saved picture is viewed later and elsewhere.
function nameOf({ isTime, isEmpty, xName, from, to }) {
  if (!isTime || isEmpty) {
    return xName;
  }

  const [first, last] = [from, to].map(at => dates.format(at));
  const minutes = -new Date(to).getTimezoneOffset();
  const zone = minutes === 0 ? "UTC" : `UTC${minutes < 0 ? "−" : "+"}${Math.floor(Math.abs(minutes) / 60)}${minutes % 60 === 0 ? "" : `:${Math.abs(minutes) % 60}`}`;
  return [xName, first === last ? first : `${first} to ${last}`, zone].filter(Boolean).join(", ");
}
