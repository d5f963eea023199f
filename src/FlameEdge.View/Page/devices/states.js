// The state that a device's row shows, and the order of the rows.

import { nameOf } from "../base/words.js";

/** States ordered with the most urgent first. */
export const states = {
  alarm: "Alarm",
  warning: "Warning",
  seen: "Alarm, seen",
  resting: "Resting",
  test: "Test alarm",
  question: "Question",
  silent: "Silent",
  unknown: "Unknown",
  unusual: "Unusual",
  paused: "Paused",
  learning: "Learning",
  partial: "Partial",
  ok: "OK",
  group: "Dataset",
};

/** What the list can be limited to. A device may belong to several. */
export const conditions = {
  all: { label: "devices", one: "device", holds: () => true },
  alarm: { label: "alarms", one: "alarm", holds: row => row.condition === "alarm" && !row.covered },
  question: { label: "questions", one: "question", holds: row => Boolean(row.question) },
  silent: { label: "silent", one: "silent", holds: isSilent },
  unknown: { label: "unknown", one: "unknown", holds: row => row.condition === "lost" },
  unusual: { label: "unusual", one: "unusual", holds: isUnusual },
  paused: { label: "paused", one: "paused", holds: row => row.condition === "paused" },
  learning: { label: "learning", one: "learning", holds: isLearning },
};

const severities = ["critical", "major", "minor", "warning"];
const ranks = Object.fromEntries(Object.keys(states).map((state, index) => [state, index]));
const names = new Intl.Collator("en", { numeric: true });

/** The state that is shown: the most urgent one. */
export function stateOf(row) {
  if (row.incident?.state === "resting" && (row.condition === "alarm" || row.condition === "ok")) {
    return "resting";
  }

  if (row.condition === "alarm" && row.acknowledged) {
    return "seen";
  }

  if (row.condition === "alarm") {
    return row.alarm?.kind === "test" ? "test" : row.alarm?.severity === "warning" ? "warning" : "alarm";
  }

  if (row.question) {
    return "question";
  }

  // A group is not a device. Without an alarm, its row only offers commands.
  if (row.isGroup && row.condition !== "lost") {
    return "group";
  }

  if (row.condition !== "ok") {
    return row.condition === "lost" ? "unknown" : row.condition;
  }

  if (isUnusual(row) || isLearning(row)) {
    return isUnusual(row) ? "unusual" : "learning";
  }

  return row.unchecked?.length > 0 ? "partial" : "ok";
}

/** Alarms by severity and age, the oldest first; then the other states; equal ones by name. */
export function compare(one, other) {
  const state = stateOf(one);
  return ranks[state] - ranks[stateOf(other)]
    || (one.condition === "alarm" ? severityOf(one) - severityOf(other) || (ageOf(one) < ageOf(other) ? -1 : ageOf(one) > ageOf(other) ? 1 : 0) : 0)
    || names.compare(nameOf(one), nameOf(other))
    || (one.id < other.id ? -1 : 1);
}

const severityOf = row => Math.max(0, severities.indexOf(row.alarm?.severity));
const ageOf = row => row.alarm?.time ?? row.since ?? "";

function isSilent(row) {
  return row.condition === "silent" || (row.condition === "alarm" && (row.silent || row.alarm?.kind === "silent"));
}

function isLearning(row) {
  return row.condition === "ok" && Boolean(row.learningUntil);
}

// 1 is the limit for an alarm.
function isUnusual(row) {
  return (row.condition === "ok" && row.unusual >= 1) || (row.condition === "alarm" && row.alarm?.kind === "unusual");
}
