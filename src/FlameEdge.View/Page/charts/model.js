// The data of a chart, in the form that is drawn, read out and saved.

import { stepOf } from "../base/words.js";

const stretches = 400;

// A pause is a gap if it is this many times longer than the pauses around it.
const gapFactor = 4;
const neighbours = 6;

/** Sorts lines and bands, and drops what is outside the axis. Lines with the same `panel` or unit share an axis. */
export function modelOf({ x, xName = "", lines = [], bands = [], pins = [], from, to, nothing = "No values" }) {
  const isTime = x === "time";
  const place = value => typeof value === "number" ? value : isTime ? Date.parse(value) : Number.NaN;
  const isShown = at => Number.isFinite(at) && !(at < place(from) || at > place(to));
  const pointsOf = line =>
    line.points.map(([at, y, more]) => [place(at), Number.isFinite(y) ? y : null, more]).filter(([at]) => isShown(at));
  const sorted = lines.map(line => pointsOf(line).sort(([one], [other]) => one - other));
  const stops = positionsOf(sorted.filter((_, index) => !lines[index].isBeside));
  const start = [place(from), stops[0], 0].find(Number.isFinite);
  const end = [place(to), stops.at(-1), 1].find(Number.isFinite);
  const all = lines.map((line, index) => ({
    name: line.name,
    unit: line.unit ?? "",
    short: line.short,
    isBeside: Boolean(line.isBeside),
    limits: line.limits ?? [],
    panel: line.panel ?? line.unit ?? "",
    colour: line.colour ?? index,
    points: sorted[index],
    ends: endsOf(sorted[index]),
    values: line.isBeside ? nearValues(sorted[index], stops) : new Map(sorted[index]),
    details: new Map(sorted[index].map(([at, , more]) => [at, more])),
    areas: { usual: areasOf(sorted[index], "usual"), extremes: areasOf(sorted[index], "extremes") },
    drawn: partsOf(sorted[index], isTime).map(part => thinned(part, (end - start || 1) / stretches)),
  }));
  return {
    isTime,
    isWhole: !isTime && stops.every(Number.isInteger),
    xName,
    nothing,
    isEmpty: !Number.isFinite(place(from)) && stops.length === 0, // True if there is not even an axis.
    from: start,
    to: end > start ? end : start + 1,
    stops,
    panels: [...Map.groupBy(all, line => line.panel).values()],
    lines: all,
    pins: pins.filter(pin => isShown(pin.at)).map(pin => ({ ...pin, stop: nearest(stops, pin.at) })),
    bands: bands.map(band => ({ ...band, text: band.text ?? "", from: Math.max(start, place(band.from ?? start)), to: Math.min(end, place(band.to ?? end)) })).filter(band => band.to > band.from),
  };
}

/** The positions of all points in these lists, in order. */
export const positionsOf = lists => [...new Set(lists.flatMap(points => points.map(([at]) => at)))].sort((one, other) => one - other);

/** A line's range of the kind `usual` or `extremes` at a position; null if it has none there. */
export const rangeAt = (line, kind, at) => rangeOf(line.details.get(at)?.[kind]);

/** The difference that a line's numbers show at a position: a hundredth of its drawn or usual range, and less near a limit. */
export function stepAt(line, at) {
  const gaps = line.limits.map(({ value }) => Math.abs(line.values.get(at) - value)).filter(gap => gap > 0);
  return Math.min(stepOf(line.ends, rangeAt(line, "usual", at)), ...gaps);
}

/** For each sorted time, whether a gap precedes it. Old windows are further apart than new ones, so only neighbours count. */
export function gapsOf(times) {
  const steps = times.slice(1).map((at, index) => at - times[index]);
  return [false, ...steps.map((step, index) => {
    const around = [...steps.slice(Math.max(0, index - neighbours), index), ...steps.slice(index + 1, index + 1 + neighbours)];

    // One of the neighbours may be a gap itself.
    return around.length > 1 && around.filter(other => other * gapFactor >= step).length < 2;
  })];
}

/** The bands at a position. */
const bandsAt = (model, at) => model.bands.filter(band => band.from <= at && at < band.to || (at === model.to && band.to === at));

/** The texts of the bands and pins at a position. A pin belongs to the position that is nearest to it. */
export const textsAt = (model, at) => [...bandsAt(model, at), ...model.pins.filter(pin => pin.stop === at)].map(one => one.text);

const nearest = (stops, at) => stops.reduce((best, stop) => Math.abs(stop - at) < Math.abs(best - at) ? stop : best, Infinity);

const rangeOf = usual => Array.isArray(usual) && usual.length === 2 && usual.every(Number.isFinite) ? usual : null;

// The least and the greatest that a line shows, with its extremes; null without values.
function endsOf(points) {
  const all = points.flatMap(([, y, more]) => y === null ? [] : rangeOf(more?.extremes) ?? [y]);
  return all.length === 0 ? null : [Math.min, Math.max].map(pick => all.reduce((one, other) => pick(one, other)));
}

// The stretch that each point stands for reaches halfway to its neighbours, but not into a gap.
function stretchesOf(points) {
  const gaps = gapsOf(points.map(([at]) => at));
  return points.map(([at], index) => [
    index === 0 || gaps[index] ? at : (points[index - 1][0] + at) / 2,
    index === points.length - 1 || gaps[index + 1] ? at : (at + points[index + 1][0]) / 2,
  ]);
}

// Lists of adjoining steps `{ from, to, low, high }`.
function areasOf(points, kind) {
  const areas = [];
  const stretches = points.some(([, , more]) => more?.[kind]) ? stretchesOf(points) : [];
  stretches.forEach(([from, to], index) => {
    const [low, high] = rangeOf(points[index][2]?.[kind]) ?? [];
    const last = areas.at(-1)?.at(-1);
    if (low === undefined) {
      return;
    }

    if (last?.to !== from) {
      areas.push([{ from, to, low, high }]);
    } else if (last.low === low && last.high === high) {
      last.to = to;
    } else {
      areas.at(-1).push({ from, to, low, high });
    }
  });
  return areas;
}

// A second machine sends at other times, so each position gets the value whose stretch it lies in.
function nearValues(points, stops) {
  const stretches = stretchesOf(points);
  let index = 0;
  return new Map(stops.map(at => {
    while (stretches[index]?.[1] < at) {
      index++;
    }

    return [at, stretches[index]?.[0] <= at ? points[index][1] : null];
  }));
}

// A missing value or a long pause interrupts the line.
function partsOf(points, isTime) {
  const parts = [];
  const gaps = isTime ? gapsOf(points.map(([at]) => at)) : [];
  points.forEach((point, index) => {
    if (point[1] === null) {
      return;
    }

    if (index === 0 || gaps[index] || points[index - 1][1] === null) {
      parts.push([]);
    }

    parts.at(-1).push(point);
  });
  return parts;
}

// Each stretch keeps its lowest and its highest value, so that no peak is lost.
function thinned(points, stretch) {
  const stretches = Map.groupBy(points, ([at]) => Math.floor(at / stretch)).values();
  return [...stretches].flatMap(part => {
    const low = part.reduce((best, point) => point[1] < best[1] ? point : best);
    const high = part.reduce((best, point) => point[1] >= best[1] ? point : best);
    return low === high ? [low] : low[0] < high[0] ? [low, high] : [high, low];
  });
}
