// The texts that explain a device's state.

import { clock, duration, units } from "../base/words.js";

const remarks = { resting: " (rests until it is checked in the mode in which it began)", unchecked: " (cannot be checked at present)" };

/** The alarm as it is at present, without the device. A state that is too long for its causes has only their text. */
export const alarmOf = row => row.causes?.map(cause => causeOf(row, cause) + noticeOf(cause)).join("; also ") ?? row.text;

/** One cause in words. */
export function causeOf(row, cause) {
  const { kind, what, since, detail } = cause;
  const time = !since ? "" : kind === "silent" ? ` for ${duration(Math.max(0, Date.now() - Date.parse(since)))}` : ` since ${clock(since)}`;
  return `${what}${time}${lenderOf(row, cause)}${detail ? `: ${detail}` : ""}${remarkOf(cause)}`;
}

/** Why a cause is not found at present; empty if it is. */
export const remarkOf = cause => Object.hasOwn(remarks, cause.state ?? "") ? remarks[cause.state] : "";

/** Names the agent whose model has found a class. A class that no label has confirmed here has it in its own words. */
export const lenderOf = (row, cause) => row.from && cause?.classes?.includes(cause.what) ? `, known from ${row.from}` : "";

/** The classes that an alarm names. */
export const classesOf = row => row.causes?.flatMap(cause => cause.classes ?? []) ?? [];

/** The cause that becomes usual by itself, or waits for an answer; undefined for none. */
export const pendingOf = row => row.causes?.find(cause => cause.usualAfterSeconds || cause.needsAnswer);

const noticeOf = ({ usualAfterSeconds, needsAnswer }) =>
  usualAfterSeconds ? `; counts as usual after ${duration(usualAfterSeconds * units.s)} unless you answer 'unusual'`
  : needsAnswer ? "; too large to become usual, so it waits for an answer" : "";

// The named fault stands before the causes, unless one of them is that fault.
function faultOf(row) {
  const fault = row.incident?.state === "closed" ? null : row.incident?.fault;
  return fault && !classesOf(row).includes(fault) ? fault : "";
}

/** A question as people read it. */
export const questionOf = question => question.text ? `${question.text}. What is it?` : `What was it at ${clock(question.time)}?`;

// A time that has passed is left out.
function learningOf(row) {
  const left = Date.parse(row.learningUntil) - Date.now();
  return `learns what is usual${left >= 2 * units.min ? `, ${duration(left)} left` : ""}`;
}

/** The last note in quotes, after its author; empty if it is about an earlier alarm. */
export function noteOf({ note, alarm, incident, acknowledged, since }) {
  const start = (incident?.state === "closed" ? null : incident?.since) ?? alarm?.time ?? acknowledged ?? since;
  return note && note.time >= start ? `${note.by ? `${note.by}: ` : ""}“${note.text}”` : "";
}

const uncheckedOf = row => row.unchecked?.length > 0 ? `not checked: no value of ${row.unchecked.join(", ")}` : "";

/** The reason for the state that a row shows; empty if the state needs none. */
export function whyOf(row) {
  const question = row.question ? questionOf(row.question) : "";
  if (row.isGroup && row.condition !== "alarm" && row.condition !== "lost") {
    return `commands for its devices on ${row.agent}`;
  }

  switch (row.condition) {
    case "alarm": return [faultOf(row), alarmOf(row), noteOf(row), question].filter(Boolean).join(" · ");
    case "lost": return `${row.agent} ${row.isInDoubt ? "has not reported yet" : "is lost"}`;
    case "paused": return `until ${clock(row.paused)}`;
    case "ok": return (row.incident?.state === "resting" ? `${row.incident.headline}; now ${row.ended?.text}` : "") || question || row.text || (row.learningUntil ? learningOf(row) : uncheckedOf(row));
    default: return question || row.text || "";
  }
}
