// Draws the two plots of a burst. The texts and the marks are HTML, so they keep their size at any width.

import { drawing, element } from "../base/dom.js";
import { digits } from "../base/words.js";

const size = 1000;
const harmonics = [1, 2, 3];
const bandCount = 16;

// The plot of levels reaches at most this many decibels below its highest point.
const deepest = 80;

// Noise alone must not fill the plot of the envelope.
const leastTop = 10;

const numbers = list => Array.isArray(list) ? list.map(value => Number.isFinite(value) ? value : null) : [];
const known = list => list.filter(value => value !== null);

/** The spectrum of an axis, with the level of each band and its usual range. */
export function levelPlot(axis) {
  const points = numbers(axis.spectrum);
  const usual = (Array.isArray(axis.usual) && axis.usual.length === bandCount ? axis.usual : []).map(numbers);
  const all = known([...points, ...usual.flat()]);
  const high = 10 * Math.ceil(Math.max(...all) / 10 + 0.1);
  const low = Math.max(high - deepest, 10 * Math.floor(Math.min(...all) / 10));
  const y = heightOf(low, high);
  const width = size / bandCount;
  const ranges = usual.map(([from, to], band) => {
    const height = Math.max(size / 50, y(from) - y(to));
    return drawing("rect", { class: "usual", x: band * width, width, y: (y(from) + y(to) - height) / 2, height });
  });
  const steps = bandsOf(points).map((level, band) => `M${band * width},${y(level)}h${width}`).join("");
  const keys = [["fine", "last burst"], ["bands", "its bands"], usual.length > 0 ? ["usual", "usual"] : ["", "nothing is usual yet"]];
  return plot(`Spectrum of ${axis.field}, in dB`, keys, axis.rateHz / 2, low, high,
    [curve(points, y), ...ranges, drawing("path", { class: "bands", d: steps })]);
}

/** The spectrum of an axis's envelope, with the places where a damaged race has its lines. */
export function envelopePlot(axis) {
  const points = numbers(axis.envelope);
  const high = 5 * Math.ceil(Math.max(leastTop, ...known(points)) * 1.15 / 5);
  const races = ["outer", "inner"].filter(race => axis[race] > 0 && axis.rpm > 0);
  const marks = races.flatMap(race => harmonics.map(times => ({ race, at: times * axis[race] * axis.rpm / 60 / axis.envelopeHz * size })))
    .filter(({ at }) => at <= size).map(({ race, at }) => drawing("path", { class: race, d: `M${at},0V${size}` }));
  const keys = races.map(race => [race, `${race} race, ${digits(axis[race] * axis.rpm / 60)} Hz`]);
  const title = `Envelope of ${axis.field}, in times the floor`;
  return plot(title, keys, axis.envelopeHz, 0, high, [...marks, curve(points, heightOf(0, high))]);
}

const heightOf = (low, high) => value => Math.round(size * Math.min(1, (high - value) / (high - low)));

// A band's level is that of the mean power of its points.
function bandsOf(points) {
  const count = points.length / bandCount;
  return Array.from({ length: bandCount }, (_, band) =>
    10 * Math.log10(points.slice(band * count, (band + 1) * count).reduce((sum, level) => sum + 10 ** (level / 10), 0) / count));
}

const curve = (points, y) => drawing("polyline", {
  class: "fine",
  points: points.map((value, at) => `${((at + 0.5) / points.length * size).toFixed(1)},${value === null ? size : y(value)}`).join(" "),
});

function plot(title, keys, topHz, low, high, shapes) {
  const scale = (name, texts) => element("div", { class: name, "aria-hidden": "true" }, ...texts.map(text => element("span", {}, text)));
  const hertz = [0, 1, 2, 3, 4].map(quarter => `${Math.round(quarter * topHz / 4)}${quarter === 4 ? " Hz" : ""}`);
  return element("figure", {},
    element("figcaption", {}, element("strong", {}, title), ...keys.map(([kind, text]) => element("span", { "data-kind": kind }, text))),
    scale("up", [high, (low + high) / 2, low].map(digits)),
    drawing("svg", { viewBox: `0 0 ${size} ${size}`, preserveAspectRatio: "none", role: "img", "aria-label": title }, ...shapes),
    scale("along", hertz));
}
