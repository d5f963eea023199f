import { drawing } from "../base/dom.js";

const width = 168;
const height = 20;
const edge = 8;

/** Draws a value on a scale with its usual range and alarm limits. The same figures appear beside it as text. */
export function range(reason) {
  const limits = [reason.alarmBelow, reason.alarmAbove].filter(isNumber);
  const usual = (reason.usual ?? []).filter(isNumber);
  const all = [reason.is, ...usual, ...limits].filter(isNumber);
  const lowest = Math.min(...all);
  const span = Math.max(...all) - lowest;
  const at = value => span > 0 ? edge + (value - lowest) / span * (width - 2 * edge) : width / 2;

  return drawing("svg", { class: "range", viewBox: `0 0 ${width} ${height}`, width, height, "aria-hidden": "true" },
    band("track", 0, width, 8, 4),
    usual.length === 2 ? band("usual", at(usual[0]), at(usual[1]), 6, 8) : null,
    isNumber(reason.alarmBelow) ? band("beyond", 0, at(reason.alarmBelow), 8, 4) : null,
    isNumber(reason.alarmAbove) ? band("beyond", at(reason.alarmAbove), width, 8, 4) : null,
    ...limits.map(limit => band("limit", at(limit) - 0.75, at(limit) + 0.75, 2, 16)),
    isNumber(reason.is) ? drawing("circle", { class: "is", cx: at(reason.is), cy: height / 2, r: 5 }) : null);
}

const isNumber = value => typeof value === "number";
const band = (name, from, to, y, size) => drawing("rect", { class: name, x: from, y, width: Math.max(2, to - from), height: size });
