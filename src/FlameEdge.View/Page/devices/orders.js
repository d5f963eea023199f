// The actions on a device. A card and an opened row offer the same ones.

import { harmless } from "../base/actions.js";
import { draftKey, draftOf } from "../base/drafts.js";
import { answer, command } from "../base/requests.js";
import { nameOf, several } from "../base/words.js";
import { canBeAnswered } from "./answers.js";

const mostNamed = 8;

/** The key of a device's unsent note. */
export const noteKey = row => draftKey(row.id, "note");

/** True if a note about a device is typed and not sent. */
export const hasNote = row => draftOf(noteKey(row)).trim() !== "";

/** A command. For a group it reaches all machines of the dataset, so it asks first. */
export const order = (row, label, text, more = {}) => ({
  label,
  target: row.isGroup ? `all devices of ${row.dataset}` : nameOf(row),
  reach: row.isGroup ? `It applies to ${namesOf(row.machines())}.` : null,
  wayBack: harmless,
  send: () => command(row.id, text),
  done: `Sent: ${text}.`,
  awaits: { kind: "command", text },
  ...more,
});

/** Adds the note of a field. */
export const note = (row, input) =>
  withNote(row, "Add note", "note", input, { reach: null, problem: input.value.trim() === "" ? "Type the note first." : null });

/** Takes the alarm, with the note of a field. */
export function acknowledge(row, label, input) {
  const others = row.isGroup ? row.machines().filter(one => one.condition === "alarm" && !one.covered && !one.acknowledged) : [];
  return withNote(row, label, "acknowledge", input, {
    verb: "Acknowledge",
    effect: "Acknowledges the alarm, and stops its reminders.",
    reach: others.length > 0 ? `It also acknowledges the own alarms of ${namesOf(others)}.` : null,
    wayBack: "A further cause needs a new acknowledgement.",
  });
}

/** Closes the incident, with the note of a field. */
export const repair = (row, input) =>
  withNote(row, "Repaired", `repaired ${row.incident?.id ?? ""}`.trim(), input, {
    effect: "Closes the incident.", wayBack: "A fault that is still there opens a new one.", done: "Sent: repaired.",
  });

/** Pauses a device, or all devices of a group. */
export const pause = (row, label, length) =>
  order(row, label, `pause ${length}`,
    { verb: "Pause", effect: "No alarms and no learning in this time.", wayBack: "Resume ends the pause." });

/** Pauses the machines of an alarm. An alarm of the dataset as a whole has none of its own, and pauses all. */
export function pauseAlarmed(row, label, length) {
  const covered = coveredBy(row);
  return covered.length === 0 ? pause(row, label, length)
    : { ...pause(row, label, `${length} covered`), reach: null, done: `Sent: pause ${length} for ${namesOf(covered)}.` };
}

/** Answers an alarm. Returns an error text or null. The id of a group's alarm is not that of its machines' alarms. */
export async function answerAlarm(row, text, more = {}) {
  if (coveredBy(row).length === 0) {
    return answer(row.id, text, { alarm: row.alarm, ...more });
  }

  // An answer to the group also reaches the machines that have a card of their own.
  const hasOthers = row.machines().some(one => !one.covered && canBeAnswered(one.alarm));
  for (const { id } of hasOthers ? coveredBy(row) : [row]) {
    const problem = await answer(id, text, more);
    if (problem !== null) {
      return problem;
    }
  }

  return null;
}

const coveredBy = row => row.isGroup ? row.machines().filter(one => one.covered) : [];

const withNote = (row, label, word, input, more) =>
  order(row, label, `${word} ${input.value.trim()}`.trim(), { typed: [input], done: `Sent: ${word}.`, ...more });

/** The first few names of some machines. */
export function namesOf(rows) {
  const names = rows.slice(0, mostNamed).map(nameOf).join(", ");
  return rows.length === 1 ? names : `${several(rows.length, "machine")}: ${names}${rows.length > mostNamed ? " and others" : ""}`;
}
