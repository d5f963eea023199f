// What a card says about an incident.

import { clock, exact, duration, measured, units, valueName } from "../base/words.js";
import { causeOf, lenderOf, noteOf, pendingOf, remarkOf } from "../devices/reasons.js";

const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** True if a device has an alarm or an open incident. */
export const isOpen = row => row.condition === "alarm" || Boolean(row.alarm) || (Boolean(row.incident) && row.incident.state !== "closed");

/** True if a device needs a card of its own, because that of its group does not stand for it. */
export const needsCard = row => isOpen(row) && !row.covered;

/** When the incident began. */
export const startOf = row => (row.alarm?.kind === "test" ? null : row.incident?.since) ?? row.alarm?.time ?? row.since;

/** How long it has lasted, such as "for 2 h"; empty if it is closed. */
export function lengthOf(row) {
  const start = Date.parse(startOf(row));
  return isOpen(row) && start > 0 ? `for ${duration(Math.max(0, Date.now() - start))}` : "";
}

/** The fault in a few words. */
export function headlineOf(row) {
  const { incident, causes } = row;
  const head = incident && (incident.fault ?? incident.cause ?? incident.headline);
  if (!isOpen(row)) {
    return incident ? `Closed: ${head}` : "No open incident";
  }

  if (row.alarm?.kind === "test") {
    return "Test alarm";
  }

  // A group has no incident, and an alarm of the whole dataset may follow one that is closed.
  const shown = (incident?.state === "closed" ? null : head) ?? causes?.[0]?.what ?? "alarm";
  return capital(shown) + lenderOf(row, causes?.find(cause => cause.what === shown));
}

/** What the machine shows, in one sentence with units. */
export function sentenceOf(row) {
  if (row.condition === "lost") {
    return `The agent ${row.agent} ${row.isInDoubt ? "has not reported yet" : "is lost"}. This is its last report, of ${clock(row.time)}.`;
  }

  if (row.condition !== "alarm") {
    const ended = row.ended?.text ? `${capital(row.ended.text)}.` : "";
    return isOpen(row) ? `${ended} The incident rests until the machine can be checked again.`.trim() : ended;
  }

  const [first, ...others] = row.causes ?? [];
  return `${first ? [firstOf(row, first), ...others.map(cause => causeOf(row, cause))].join("; also ") : row.text}.`;
}

/** Whether the incident is taken, what happens if it is not, and the last note. */
export function handlingOf(row) {
  const { usualAfterSeconds, needsAnswer } = (row.acknowledged ? null : pendingOf(row)) ?? {};
  return [
    row.acknowledged && isOpen(row) ? `Taken${row.acknowledgedBy ? ` by ${row.acknowledgedBy}` : ""} at ${clock(row.acknowledged)}` : "",
    usualAfterSeconds ? `It counts as usual after ${duration(usualAfterSeconds * units.s)}, unless you take it or name it.` : "",
    needsAnswer ? "The change is too large to become usual. It waits for your answer." : "",
    noteOf(row),
  ].filter(Boolean).join(" · ");
}

// The headline has named the first cause already.
function firstOf(row, cause) {
  const reason = cause.kind === "class" && row.alarm?.kind === "class" && !row.alarm.race ? row.alarm.because?.[0] : undefined;
  if (reason || (cause.kind === "unusual" && cause.detail && !row.isGroup)) {
    return (reason ? reasonOf(reason) : cause.detail) + remarkOf(cause);
  }

  return ["silent", "class"].includes(cause.kind) ? capital(causeOf(row, cause)) : causeOf(row, cause);
}

function reasonOf({ text, value, is, usual, unit }) {
  const range = usual?.length === 2 ? `, usually ${exact(usual[0])} to ${measured(usual[1], unit)}` : "";
  return text ?? `${valueName(value)} is ${measured(is, unit)}${range}`;
}
