// The texts that explain a device's state.

import { clock, duration, units } from "../base/words.js";

// An alarm's text contains how long its cause had lasted when the alarm began.
const lasted = / for (\d+) (s|min|h|days)(?=$|[:;,]| \()/;
const also = "; also ";

/** An alarm's text without that time. */
export const timeless = text => text.replace(lasted, "");

/** The alarm as it is at present, without the device. */
export function alarmOf(row) {
  const causes = row.alarm ? [row.alarm, ...row.alarm.others ?? []] : [];
  const texts = (row.text || row.alarm?.text || "").split(also);
  const isBorrowed = row.alarm?.kind === "class" && row.from && !texts[0].includes("known from");
  const present = texts.map((text, at) => causeOf(text, causes[at] ?? { time: row.since, kind: text.startsWith("silent") ? "silent" : "" }));
  return present.with(0, `${present[0]}${isBorrowed ? `, known from ${row.from}` : ""}`).join(also);
}

function causeOf(text, { kind, time, renewed }) {
  const passed = Math.max(0, Date.now() - Date.parse(renewed ?? time)) || 0;
  return text.replace(lasted, (_, number, unit) => kind === "silent" ? ` for ${duration(number * units[unit] + passed)}` : ` since ${clock(time)}`);
}

/** A question as people read it. */
export const questionOf = question => question.text ? `${question.text}. What is it?` : `What was it at ${clock(question.time)}?`;

// A time that has passed is left out.
function learningOf(row) {
  const left = Date.parse(row.learningUntil) - Date.now();
  return `learns what is usual${left >= 2 * units.min ? `, ${duration(left)} left` : ""}`;
}

/** The last note in quotes; empty if it is about an earlier alarm. */
export const noteOf = ({ note, alarm, incident, acknowledged, since }) => note && note.time >= (alarm && incident?.since || alarm?.time || acknowledged || since) ? `“${note.text}”` : "";

const uncheckedOf = row => row.unchecked?.length > 0 ? `not checked: no value of ${row.unchecked.join(", ")}` : "";

/** The reason for the state that a row shows; empty if the state needs none. */
export function whyOf(row) {
  const question = row.question ? questionOf(row.question) : "";
  if (row.isGroup && row.condition !== "alarm" && row.condition !== "lost") {
    return `commands for its devices on ${row.agent}`;
  }

  switch (row.condition) {
    case "alarm": return [alarmOf(row), noteOf(row), question].filter(Boolean).join(" · ");
    case "lost": return `${row.agent} ${row.isInDoubt ? "has not reported yet" : "is lost"}`;
    case "paused": return `until ${clock(row.paused)}`;
    case "ok": return (row.incident?.state === "resting" ? `${row.incident.headline}; now ${row.ended?.text}` : "") || question || row.text || (row.learningUntil ? learningOf(row) : uncheckedOf(row));
    default: return question || row.text || "";
  }
}
