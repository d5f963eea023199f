// Builds a chart's lines from a device's history.

import { captioned, nameOf } from "../base/words.js";

// Green is for the usual range, and grey for a second machine.
const colours = [0, 1, 3, 4, 5, 6];

/** The times of a history's windows, in order. */
export const timesOf = answer => [...answer?.windows.keys() ?? []].sort((one, other) => one - other);

/** The `label` and the `unit` of a signal. A device's state has only those of the few values that it shows. */
export function captionOf(row, answer, name) {
  const newer = Object.entries(row.shown ?? {})
    .map(([field, one]) => [field, { ...one, values: answer?.shown?.[field]?.values ?? one.values }]);
  return captioned({ shown: { ...answer?.shown, ...Object.fromEntries(newer) } }, { name });
}

/** A device's fixed limits as `{ field, side, value }`. */
export const limitsOf = row => (row.bounds ?? []).flatMap(bounds =>
  ["above", "below"].map(side => ({ field: bounds.field, side, value: bounds[side] })).filter(limit => Number.isFinite(limit.value)));

/** The names of the signals that a limit can be compared with, the most telling first. */
export const signalsOfLimit = ({ field, side }) =>
  [side === "above" ? " max" : " min", " mean", "", side === "above" ? " min" : " max"].map(feature => field + feature);

/** The line of a signal. Its colour depends only on its place among the dataset's values. */
export function lineOf(row, answer, name) {
  const index = answer.signals.findIndex(signal => signal.name === name);
  const { label, unit } = captionOf(row, answer, name);
  return {
    name: label,
    unit,
    panel: name,
    colour: colours[index % colours.length],
    limits: limitsOf(row).filter(limit => signalsOfLimit(limit).includes(name)),
    points: timesOf(answer).map(at => {
      const { values, bands, extremes, hours } = answer.windows.get(at);
      return [at, values[index], { usual: bands[index], extremes: extremes[index], hours }];
    }),
  };
}

/** The thin line of the same signal of a second machine, in a list that is empty if that machine lacks the signal. */
export function linesBeside(row, answer, name) {
  if (!row || !answer?.signals.some(signal => signal.name === name)) {
    return [];
  }

  const { name: label, unit, points } = lineOf(row, answer, name);
  const means = points.map(([at, value, { hours }]) => [at, value, { hours }]);
  return [{ name: `${label} of ${nameOf(row)}`, short: nameOf(row), unit, panel: name, isBeside: true, points: means }];
}
