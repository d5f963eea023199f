// What a card says about an incident.

import { captioned, clock, digits, duration, measured, valueName } from "../base/words.js";
import { alarmOf, noteOf } from "../devices/reasons.js";

// The text of these causes is a whole sentence, which is too long for a headline.
const headlines = { limit: "Past its limit", state: "Reports a fault", test: "Test alarm" };

const notice = /; counts as usual after (.+?) unless you answer 'unusual'|; too large to become usual, so it waits for an answer/;

const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** True if a device needs a card. */
export const isOpen = row => row.condition === "alarm" || Boolean(row.alarm) || (Boolean(row.incident) && row.incident.state !== "closed");

/** When the incident began. */
export const startOf = row => (row.alarm?.kind === "test" ? null : row.incident?.since) ?? row.alarm?.time ?? row.since;

/** How long it has lasted, such as "for 2 h"; empty if it is closed. */
export function lengthOf(row) {
  const start = Date.parse(startOf(row));
  return isOpen(row) && start > 0 ? `for ${duration(Math.max(0, Date.now() - start))}` : "";
}

/** The fault in a few words. */
export function headlineOf(row) {
  if (!isOpen(row)) {
    return row.incident ? `Closed: ${headOf(row.incident.headline)}` : "No open incident";
  }

  const kind = row.alarm?.kind;
  const head = headOf((kind === "test" ? null : row.incident?.headline) ?? (kind === "class" ? row.class : null) ?? alarmOf(row));
  if (kind === "test" || (Object.hasOwn(headlines, kind ?? "") && head.includes(" is "))) {
    return headlines[kind];
  }

  const isBorrowed = kind === "class" && row.from && !head.includes("known from");
  return `${capital(head) || "Alarm"}${isBorrowed ? `, known from ${row.from}` : ""}`;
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

  const [first, ...rest] = alarmOf(row).replace(notice, "").split("; also ");
  const reason = row.alarm?.kind === "class" ? row.alarm.because?.[0] : undefined;
  const own = reason ? reasonOf(row, reason) : first.replace(/^unusual[^:]*(:\d\d)?: /, "").replace(/^silent (?=for|since)/, "Silent ");
  return `${[own, ...rest].join("; also ").replaceAll(" mean is ", " is ")}.`;
}

/** Whether the incident is taken, what happens if it is not, and the last note. */
export function handlingOf(row) {
  const [said, accepted] = (row.condition === "alarm" && !row.acknowledged ? notice.exec(row.text) : null) ?? [];
  return [
    row.acknowledged && isOpen(row) ? `Taken${row.acknowledgedBy ? ` by ${row.acknowledgedBy}` : ""} at ${clock(row.acknowledged)}` : "",
    accepted ? `It counts as usual after ${accepted}, unless you take it or name it.` : "",
    said && !accepted ? "The change is too large to become usual. It waits for your answer." : "",
    noteOf(row),
  ].filter(Boolean).join(" · ");
}

const headOf = text => text.split(/: |; /, 1)[0].replace(/ (for|since) \d.*$/, "");

function reasonOf(row, reason) {
  const { label, unit } = captioned(row, { name: reason.value, unit: reason.unit });
  const usual = reason.usual?.length === 2 ? `, usually ${digits(reason.usual[0])} to ${measured(reason.usual[1], unit)}` : "";
  return reason.text ?? `${valueName(label)} is ${measured(reason.is, unit)}${usual}`;
}
