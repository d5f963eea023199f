import { linkTo } from "../base/address.js";
import { element, shape } from "../base/dom.js";
import { clock, duration } from "../base/words.js";

// The word and the shape of each event.
const events = new Map(Object.entries({
  alarm: ["Alarm", "alarm"],
  changed: ["Changed", "alarm"],
  ended: ["Ended", "ok"],
  resting: ["Resting", "resting"],
  closed: ["Closed", "ok"],
  repaired: ["Repaired", "note"],
  test: ["Test alarm", "test"],
  muted: ["While paused", "warning"],
  covered: ["No alarm", "note"],
  acknowledged: ["Acknowledged", "seen"],
  note: ["Note", "note"],
  answered: ["Answered", "question"],
  undone: ["Taken back", "question"],
  class: ["Class", "group"],
  paused: ["Paused", "paused"],
  resumed: ["Resumed", "running"],
  limit: ["Limit", "group"],
  removed: ["Removed", "unknown"],
  gap: ["Gap", "unknown"],
  lost: ["Lost", "warning"],
}));

const days = new Intl.DateTimeFormat("en-GB", { weekday: "long", day: "numeric", month: "long", year: "numeric" });
const times = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });

/** The event of an entry in a word. */
export const wordOf = entry => entry.event === "alarm" && entry.severity === "warning" ? "Warning" : events.get(entry.event)?.[0] ?? entry.event;

/** The event with the person who has acted, such as "Acknowledged by Anna". */
export const titleOf = entry => entry.by ? `${wordOf(entry)} by ${entry.by}` : wordOf(entry);

/** The shape of an entry. Only an all-clear gets the tick. */
export function stateOf({ event, reason, severity }) {
  const state = reason ? "stopped" : events.get(event)?.[1] ?? "note";
  return state === "alarm" && severity === "warning" ? "warning" : state;
}

/** The text of an entry, with its times. */
export function textOf({ event, text, at, since, until }) {
  switch (event) {
    case "ended": case "closed": return since ? `after ${duration(Math.max(0, at - Date.parse(since)))}: ${text}` : text;
    case "paused": return `${text}, until ${clock(until)}`;
    case "answered": case "undone": return `${text}, for ${clock(since)} to ${clock(until)}`;
    default: return text;
  }
}

/** The entries under a heading for each day. `hasChart` gets a device's id; without it the rows name no device. */
export const listOf = (entries, hasChart = null) => [...Map.groupBy(entries, entry => days.format(entry.at))].flatMap(([day, some]) => [
  element(hasChart ? "h2" : "h3", { class: "day" }, day),
  element("ol", { class: hasChart ? "entries named" : "entries", role: "list" }, ...some.map(entry => rowOf(entry, hasChart))),
]);

const rowOf = (entry, hasChart) => element("li", { "data-state": stateOf(entry) },
  element("time", { datetime: entry.time }, times.format(entry.at)),
  element("span", { class: "event" }, shape(stateOf(entry)), wordOf(entry)),
  hasChart ? deviceOf(entry, hasChart) : null,
  element("span", { class: "text" }, ...nameOf(entry), textOf(entry)));

// The name has an element of its own, so that no note can look like one.
const nameOf = ({ by }) => by ? [element("bdi", { class: "by" }, by), " "] : [];

function deviceOf({ agent, dataset, device, name = device ?? "" }, hasChart) {
  const id = `${agent}/${dataset}/${device}`;
  return element("span", { class: "who" },
    hasChart(id) ? element("a", { href: linkTo({ device: id }) }, name) : name, " ", element("span", { class: "place" }, agent));
}
