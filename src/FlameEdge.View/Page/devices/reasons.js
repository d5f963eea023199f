// The texts that explain a device's state.

import { clock, duration, units } from "../base/words.js";

// An alarm's text contains how long its cause had lasted when the alarm began.
const lasted = / for (\d+) (s|min|h|days)(?=$|[:;,])/;

/** An alarm's text without that time. */
export const timeless = text => text.replace(lasted, "");

/** The alarm as it is at present, without the device. */
export function alarmOf(row) {
  const text = row.text || row.alarm?.text || "";
  const began = row.alarm?.time ?? row.since;
  if (row.alarm ? row.alarm.kind === "silent" : text.startsWith("silent")) {
    const passed = Math.max(0, Date.now() - Date.parse(began)) || 0;
    return text.replace(lasted, (_, number, unit) => ` for ${duration(number * units[unit] + passed)}`);
  }

  const isBorrowed = row.alarm?.kind === "class" && row.from && !text.includes("known from");
  return `${text.replace(lasted, () => ` since ${clock(began)}`)}${isBorrowed ? `, known from ${row.from}` : ""}`;
}

/** A question as people read it. */
export const questionOf = question => question.text ? `${question.text}. What is it?` : `What was it at ${clock(question.time)}?`;

// A time that has passed is left out.
function learningOf(row) {
  const left = Date.parse(row.learningUntil) - Date.now();
  return `learns what is usual${left >= 2 * units.min ? `, ${duration(left)} left` : ""}`;
}

// An older note is about another alarm.
const noteOf = ({ note, alarm, acknowledged, since }) => note && note.time >= (alarm?.time ?? acknowledged ?? since) ? `“${note.text}”` : "";

const uncheckedOf = row => row.unchecked?.length > 0 ? `not checked: no value of ${row.unchecked.join(", ")}` : "";

/** The reason for the state that a row shows; empty if the state needs none. */
export function whyOf(row) {
  const question = row.question ? questionOf(row.question) : "";
  if (row.isGroup && row.condition !== "alarm" && row.condition !== "lost") {
    return `commands for its devices on ${row.agent}`;
  }

  switch (row.condition) {
    case "alarm": return [alarmOf(row), noteOf(row), question].filter(Boolean).join(" · ");
    case "lost": return `${row.agent} is lost`;
    case "paused": return `until ${clock(row.paused)}`;
    case "ok": return question || row.text || (row.learningUntil ? learningOf(row) : uncheckedOf(row));
    default: return question || row.text || "";
  }
}
