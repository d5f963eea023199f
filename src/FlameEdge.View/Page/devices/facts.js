// The read-only parts of an opened row.

import { linkTo } from "../base/address.js";
import { element } from "../base/dom.js";
import { facts, table } from "../base/table.js";
import { clock, exact, measured, percent } from "../base/words.js";
import { range } from "./range.js";

/** The values that led to an alarm or a question; empty without any. */
export function reasonTable(given) {
  const reasons = given.map(withFactors);
  const hasLimits = reasons.some(reason => limitsOf(reason) !== "");
  return reasons.length === 0 ? "" : table(["Value", "Is", "Usually", ...hasLimits ? ["Alarm"] : []], reasons.map(reason => [
    element("div", {}, typeof reason.text === "string" ? reason.text : reason.value, range(reason)),
    measured(reason.is, reason.factor ?? reason.unit),
    reason.usual?.length === 2 ? `${exact(reason.usual[0])} to ${measured(reason.usual[1], reason.factor)}` : "–",
    ...hasLimits ? [limitsOf(reason) || "–"] : [],
  ]));
}

/** Measured values beside what a model predicts. */
export function numberTable(numbers) {
  const all = Object.entries(numbers);
  const hasForecast = all.some(([, number]) => typeof number.forecast === "number");
  const keys = ["value", "expected", ...hasForecast ? ["forecast"] : []];
  return table(
    ["Measured", "Is", "Expected", "Forecast"].slice(0, keys.length + 1),
    all.map(([name, number]) => [name, ...keys.map(key => measured(number[key], number.unit))]));
}

/** The values of the last window, and the states. */
export const valueList = values => element("dl", { class: "values" }, ...values.map(({ label, value, text, unit }) =>
  element("div", {}, element("dt", {}, label), element("dd", {}, text ?? measured(value, unit)))));

/** What is known of a device, as pairs of texts. */
export function factsOf(row) {
  const sure = typeof row.confidence === "number" ? `, ${percent(row.confidence)} sure` : "";
  const unusual = typeof row.unusual === "number" ? `${row.unusual.toFixed(2)} (alarm from 1)` : "";
  return [
    ["Agent", row.agent],
    ["Dataset", row.dataset],
    ["Place", row.place ?? ""],
    ["Incident", row.incident ? `${row.incident.headline}: ${row.incident.state}, began ${clock(row.incident.since)}` : ""],
    ["Alarm", row.alarm ? `${row.alarm.severity}, since ${clock(row.alarm.time)}` : ""],
    ["Acknowledged", `${clock(row.acknowledged)}${row.acknowledgedBy ? ` by ${row.acknowledgedBy}` : ""}`],
    ["Last note", row.note ? `${clock(row.note.time)}${row.note.by ? `, ${row.note.by}` : ""}: ${row.note.text}` : ""],
    ["Class", row.class ? `${row.class}${sure}${row.from ? `, known from ${row.from}` : ""}` : ""],
    ["Last alarm", row.ended?.text ?? ""],
    ["Limits", row.limits?.join(", ") ?? ""],
    ["Not checked", row.unchecked?.join(", ") ?? ""],
    ["Unusual", unusual],
    ["Learns until", Date.parse(row.learningUntil) > Date.now() ? clock(row.learningUntil) : ""],
    row.heard ? ["Last message", clock(row.heard)] : ["Agent's report", clock(row.time)],
    ["Paused until", clock(row.paused)],
    ...row.refusal ? [[`Refused ${row.refusal.kind}`, `${clock(row.refusal.time)}: ${row.refusal.why}`]] : [],
  ];
}

/** A device's facts as a list, with a link to the agent. */
export const factList = ([[name, agent], ...others]) =>
  facts([[name, element("a", { href: linkTo({ agents: "all", open: agent }) }, agent)], ...others]);

const limitsOf = reason => [["below", reason.alarmBelow], ["above", reason.alarmAbove]]
  .filter(([, limit]) => typeof limit === "number")
  .map(([side, limit]) => `${side} ${measured(limit, reason.factor)}`).join(", ");

// The value of a band is the logarithm of its power. People get its amplitude as a factor of the usual one, as in the alarm's text.
function withFactors(reason) {
  if (!/ ((spectrum|envelope) \d+\/16|[\d.]+-[\d.]+ Hz)$/.test(reason.value) || reason.usual?.length !== 2) {
    return reason;
  }

  const middle = reason.expected ?? (reason.usual[0] + reason.usual[1]) / 2;
  const factorOf = value => typeof value === "number" ? Number((10 ** ((value - middle) / 2)).toPrecision(3)) : value;
  const [is, alarmBelow, alarmAbove] = [reason.is, reason.alarmBelow, reason.alarmAbove].map(factorOf);
  return { ...reason, is, alarmBelow, alarmAbove, usual: reason.usual.map(factorOf), factor: "×" };
}
