import { save } from "../base/address.js";

/** The periods that people can choose, by hours. An agent stores the windows of seven days, and hourly figures of 400. */
export const spans = { 1: "1 hour", 8: "8 hours", 24: "1 day", 168: "7 days", 720: "30 days", 9600: "400 days" };

const hour = 3_600_000;
const usualHours = 8;
const longestHours = 9600;
const textOf = at => new Date(at).toISOString().replace(/\.\d+/, "");

/** The shortest period that reaches back to a time, or else the longest. */
export const spanBackTo = at => Object.keys(spans).map(Number).find(span => span >= (Date.now() - at) / hour) ?? longestHours;

/** Why a chart cannot show `[begin, end]`; null if it can. */
export const problemOfDates = ([begin, end]) =>
  !(begin > 0 && end > 0) ? "Type both dates with their times."
  : begin >= end ? "The end must be after the beginning."
  : begin >= Date.now() ? "This time has not come yet. Choose an earlier one."
  : end - begin > longestHours * hour ? "A chart shows at most 400 days. Choose a shorter time."
  : null;

/** Describes all that a device's chart shows. It is stored in the URL, so that a shared link shows the same chart. */
export class Choice {
  device = "";
  hours = usualHours;

  /** False while neither people nor the address have chosen the hours. */
  isChosen = false;

  /** The beginning and the end in milliseconds, in place of the last hours; null without them. */
  dates = null;

  /** The id of a second machine; empty for none. */
  beside = "";

  /** Names of signals; null for those that need attention. */
  signals = null;

  /** The marked time in milliseconds; null without one. */
  period = null;

  /** The part of the time that is shown, in milliseconds; null for all of it. */
  zoom = null;

  /** Reads the settings from the URL. */
  read(parts) {
    const [from, to, ...dates] = ["from", "to", "begin", "end"].map(name => Date.parse(parts.get(name) ?? ""));
    const hours = Number(parts.get("hours"));
    this.device = parts.get("device") ?? "";
    this.signals = parts.has("signals") ? parts.get("signals").split(",").map(decoded).filter(Boolean) : null;
    this.period = from < to ? [from, to] : null;
    const zoom = (parts.get("zoom") ?? "").split("/").map(Date.parse);
    this.zoom = zoom.length === 2 && zoom[0] < zoom[1] ? zoom : null;
    this.dates = problemOfDates(dates) === null ? dates : null;
    this.beside = parts.get("beside") ?? "";
    this.isChosen = Object.hasOwn(spans, hours);
    this.hours = this.isChosen ? hours : usualHours;

    // A link may be opened hours later, and the marked and the zoomed time must still be visible.
    const fixed = this.dates === null ? [this.period, this.zoom].filter(Boolean) : [];
    this.hours = Math.max(this.hours, ...fixed.map(([start]) => spanBackTo(start)));
  }

  /** Writes the settings to the URL. */
  save() {
    const [from, to] = (this.period ?? []).map(textOf);
    const [begin, end] = (this.dates ?? []).map(textOf);
    const signals = this.signals?.map(name => name.replace(/[%,]/g, encodeURIComponent)).join(",");
    const hours = this.dates === null ? this.hours : null;
    save({ device: this.device, hours, begin, end, signals, beside: this.beside, zoom: this.zoom?.map(textOf).join("/"), from, to });
  }
}

function decoded(name) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}
