// Builds the chart's bands: the model's classes, the times that needed attention, people's labels, the modes, and the device's own states.

import { captioned, units } from "../base/words.js";
import { gapsOf } from "../charts/model.js";

const colours = { class: "alarm", silent: "alarm", unusual: "warning", test: "test" };
const modeColours = 3;

// A device with more states than this gets strips only for those that have changed.
const fewStates = 3;
const longestCaption = 10;

/** @param answer What `History` has read. @param times The times of its windows, in order. @param row The device. */
export function bandsOf({ states, changes, shown, labels, classes, to, windows }, times, row) {
  const periods = states.map((state, index) => ({
    state,
    time: { from: Date.parse(state.time), to: index + 1 < states.length ? Date.parse(states[index + 1].time) : to },
  }));
  const named = joined(periods.map(({ state, time }) => ({ ...time, ...rowOf("class"), text: state.class ?? "", state: "other" })));
  const needs = joined(periods.map(({ state, time }) => ({ ...time, ...rowOf("state"), ...needOf(state) })));
  const sending = runsOf(times);
  const alive = aliveOf(sending, times, changes, to);
  const shades = coloursOf(times.map(at => windows.get(at).mode));
  const modes = joined(times.map((at, index) => modeBand(windows.get(at).mode, shades, at, times[index + 1] ?? at + 1)));
  return [
    ...named.flatMap(band => within(band, sending)),
    ...needs,
    ...labels.map(label => labelBand(label, classes[0])),
    ...modes.flatMap(band => within(band, sending)),
    ...stateBands(changes, new Set(modes.map(band => band.short)), { shown: { ...shown, ...row?.shown } }, to)
      .flatMap(band => within(band, alive)),
  ];
}

/** The period of a label in milliseconds. It lasts at least a second, so that a label of one row is visible. */
export const periodOf = ({ from, to }) => [Date.parse(from), Math.max(Date.parse(to), Date.parse(from) + units.s)];

const rowOf = name => ({ row: name, caption: name });

// A mode's colour follows from its name, unless another mode of the chart has that colour. A machine that stands still is grey.
function coloursOf(modes) {
  const numbers = new Map();
  const working = [...new Set(modes)].filter(mode => mode && !/idle|stop|standby|off|false|closed/i.test(mode));
  for (const mode of working.sort()) {
    const sum = [...mode].reduce((total, letter) => total + letter.codePointAt(0), 0);
    const choices = Array.from({ length: modeColours }, (_, step) => (sum + step) % modeColours);
    numbers.set(mode, choices.find(number => ![...numbers.values()].includes(number)) ?? choices[0]);
  }

  return numbers;
}

function modeBand(mode, shades, from, to) {
  const state = shades.has(mode) ? `mode${shades.get(mode)}` : "other";
  return { from, to, ...rowOf("mode"), state, text: mode ? `mode ${mode}` : "", short: mode };
}

// A state whose values are all modes has its strip already.
function stateBands(changes, modes, captions, end) {
  const all = [...Map.groupBy(changes, change => change.state)].filter(([, own]) => own.some(({ text }) => text && !modes.has(text)));
  return all.filter(([, own]) => all.length <= fewStates || own.length > 1).flatMap(([name, own]) => {
    const { label } = captioned(captions, { name });
    const caption = label.length > longestCaption ? `${label.slice(0, longestCaption - 1)}…` : label;
    const shades = coloursOf(own.map(({ text }) => text));

    // Changes within one second keep their order, so that a pulse is drawn.
    const starts = own.map(({ time }, index) => Date.parse(time) + index - own.findIndex(other => other.time === time));
    return joined(own.map(({ text }, index) => ({
      ...modeBand(text, shades, starts[index], starts[index + 1] ?? Math.max(end, starts[index] + 1)),
      row: `state ${name}`,
      caption,
      text: text ? `${label} ${text}` : "",
    })));
  });
}

// Times are whole seconds, and a label includes all of its last one.
function labelBand(label, healthy) {
  const from = Date.parse(label.from);
  const to = Date.parse(label.to) + units.s;
  const state = label.class === healthy ? "ok" : "question";
  return { from, to, ...rowOf("label"), state, text: `label ${label.class}`, short: label.class };
}

function needOf({ kind, text, silent, paused }) {
  return kind ? { state: Object.hasOwn(colours, kind) ? colours[kind] : "alarm", text: text || kind }
    : paused ? { state: "paused", text: "paused" }
    : silent ? { state: "silent", text: "silent" }
    : { state: "", text: "" };
}

// Merges neighbouring bands with the same text and state, and drops bands without text.
function joined(bands) {
  const all = [];
  for (const band of bands) {
    const last = all.at(-1);
    if (last?.text === band.text && last.state === band.state) {
      last.to = band.to;
    } else {
      all.push(band);
    }
  }

  return all.filter(band => band.text);
}

// The periods in which windows arrived without a gap.
function runsOf(times) {
  const runs = [];
  gapsOf(times).slice(0, times.length).forEach((isGap, index) => {
    if (index === 0 || isGap) {
      runs.push({ from: times[index] });
    }

    runs.at(-1).to = times[index] + 1;
  });
  return runs;
}

// A state is known from a window or a change until the next window is overdue. Without windows, a silence says nothing.
function aliveOf(runs, times, changes, end) {
  if (times.length < 2) {
    return [{ from: -Infinity, to: Infinity }];
  }

  const steps = times.slice(1).map((at, index) => at - times[index]).sort((one, other) => one - other);
  const step = steps[Math.floor((steps.length - 1) / 2)];
  const changed = changes.map(({ time }) => Date.parse(time)).map(at => ({ from: at, to: at + units.s }));
  const alive = [];
  for (const { from, to } of [...runs, ...changed].sort((one, other) => one.from - other.from)) {
    if (!(from <= alive.at(-1)?.to)) {
      alive.push({ from, to });
    }

    alive.at(-1).to = Math.max(alive.at(-1).to, to, Math.min(to + 2 * step, end));
  }

  return alive;
}

// The class of a device is unknown while its agent does not run.
const within = (band, runs) => runs
  .map(run => ({ ...band, from: Math.max(band.from, run.from), to: Math.min(band.to, run.to) }))
  .filter(part => part.from < part.to);
