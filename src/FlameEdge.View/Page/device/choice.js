import { save } from "../base/address.js";

/** The periods that people can choose, by hours. An agent stores seven days. */
export const spans = { 1: "1 hour", 8: "8 hours", 24: "1 day", 168: "7 days" };

const hour = 3_600_000;
const usualHours = 8;

/** The settings of a device's chart. They are stored in the URL, so that a shared link shows the same chart. */
export class Choice {
  device = "";
  hours = usualHours;

  /** False while neither people nor the address have chosen the hours. */
  isChosen = false;

  /** Names of signals; null for those that need attention. */
  signals = null;

  /** The marked time in milliseconds; null without one. */
  period = null;

  /** Reads the settings from the URL. */
  read(parts) {
    const [from, to] = ["from", "to"].map(name => Date.parse(parts.get(name) ?? ""));
    const hours = Number(parts.get("hours"));
    this.device = parts.get("device") ?? "";
    this.signals = parts.has("signals") ? parts.get("signals").split(",").map(decoded).filter(Boolean) : null;
    this.period = from < to ? [from, to] : null;
    this.isChosen = Object.hasOwn(spans, hours);
    this.hours = this.isChosen ? hours : usualHours;

    // A link may be opened hours later, and the marked period must still be visible.
    const age = this.period === null ? 0 : (Date.now() - from) / hour;
    this.hours = Math.max(this.hours, Object.keys(spans).map(Number).find(span => span >= age) ?? this.hours);
  }

  /** Writes the settings to the URL. */
  save() {
    const [from, to] = (this.period ?? []).map(at => new Date(at).toISOString().replace(/\.\d+/, ""));
    save({ device: this.device, hours: this.hours, signals: this.signals?.map(name => name.replace(/[%,]/g, encodeURIComponent)).join(","), from, to });
  }
}

function decoded(name) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}
