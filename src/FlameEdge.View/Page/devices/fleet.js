import { compare, conditions } from "./states.js";

const placeOf = row => `${row.agent}/${row.dataset}`;
const isAll = row => row.id.endsWith("/all");

/** All devices as the server last described them. A row is a new object whenever it needs to be drawn again. */
export class Fleet {
  #rows = new Map();
  #classes = new Map();
  #alarmTimes = new Map();
  #hasStarted = false;
  #isWhole = false;

  /** True while the server answers and has its broker. Otherwise an empty list says nothing about the devices. */
  isHeard = false;

  get size() {
    return this.#rows.size;
  }

  /** The words for a list without devices. */
  get whyEmpty() {
    return this.isHeard ? "No devices yet" : "Waiting for a connection";
  }

  /** All devices, in no order. */
  get rows() {
    return this.#rows.values();
  }

  /** Marks the next rows as the complete list. Devices that are missing from it are removed. */
  restart() {
    this.#isWhole = true;
  }

  /** A device; undefined if it is gone. */
  get(id) {
    return this.#rows.get(id);
  }

  /** Takes changed rows. Returns those with a new alarm. The first call returns none, because its alarms are not new. */
  take(rows) {
    const earlier = this.#rows;
    if (this.#isWhole) {
      this.#rows = new Map();
      this.#isWhole = false;
    }

    const alarmed = [];
    for (const row of rows) {
      // An agent that is back reports the alarms again that it had before.
      const isKnown = row.acknowledged || (row.alarm && row.alarm.time === this.#alarmTimes.get(row.id));
      if (row.condition === "alarm" && !row.covered && !isKnown && earlier.get(row.id)?.condition !== "alarm") {
        alarmed.push(row);
      }

      if (row.alarm && ["alarm", "lost"].includes(row.condition)) {
        this.#alarmTimes.set(row.id, row.alarm.time);
      }

      if (row.condition === "gone") {
        this.#rows.delete(row.id);
      } else {
        this.#put(row);
      }
    }

    this.#alarmTimes.forEach((_, id) => this.#rows.has(id) || this.#alarmTimes.delete(id));
    this.#findGroups();
    const isFirst = !this.#hasStarted;
    this.#hasStarted = true;
    return isFirst ? [] : alarmed;
  }

  /** Takes the classes of all agents' datasets. */
  takeClasses(lists) {
    this.#classes = Map.groupBy(lists, list => list.dataset);
    this.renew();
  }

  /** Forces a redraw of all rows, because their texts depend on the time. */
  renew() {
    this.#rows.forEach(row => this.#put(row));
  }

  /** How many devices each condition holds for. The row of all devices together counts only with its alarm. */
  counts() {
    const counts = Object.fromEntries(Object.keys(conditions).map(name => [name, 0]));
    for (const row of this.#rows.values()) {
      for (const name in conditions) {
        counts[name] += (!row.isGroup || name === "alarm") && conditions[name].holds(row) ? 1 : 0;
      }
    }

    return counts;
  }

  /** The devices of each agent. */
  byAgent() {
    return Map.groupBy([...this.#rows.values()].filter(row => !row.isGroup), row => row.agent);
  }

  /** The ids of the devices that match a filter, most urgent first. */
  sorted(filter) {
    return [...this.#rows.values()].filter(row => filter.holds(row)).sort(compare).map(row => row.id);
  }

  // `machines` gives the present devices of the row's dataset at its agent.
  #put(row) {
    const machines = () => [...this.rows].filter(other => !other.isGroup && placeOf(other) === placeOf(row));
    this.#rows.set(row.id, { ...row, machines, classLists: this.#classes.get(row.dataset) ?? [] });
  }

  // The id "all" is a group only if its dataset has other devices. A dataset's only device uses the same topics.
  #findGroups() {
    const rows = [...this.#rows.values()];
    const withDevices = new Set(rows.filter(row => !isAll(row)).map(placeOf));
    for (const row of rows.filter(isAll)) {
      if (row.isGroup !== withDevices.has(placeOf(row))) {
        this.#put({ ...row, isGroup: withDevices.has(placeOf(row)) });
      }
    }
  }
}
