import { ask } from "../base/requests.js";

// A browser opens six connections to a server. The others are for streams and buttons.
const mostAtOnce = 3;
const mostKept = 300;
const renewAfter = 20_000;

// Rows that pass by while people scroll need no curve.
const settleTime = 150;
const lookEvery = 2_000;

// A device whose last window is older gets a new curve only after its next message.
const slowAfter = 120_000;

/** Loads the small curves of the visible rows, and refreshes them while the rows stay visible. */
export class Curves {
  #known = new Map();
  #reading = new Set();
  #wanted = [];
  #timer = 0;

  /** @param find Returns the device for an id. @param changed Called after each new curve. */
  constructor(find, changed) {
    this.find = find;
    this.changed = changed;
  }

  /** `{ answer, problem }` of a device; undefined before it is read. */
  get(id) {
    return this.#known.get(id);
  }

  /** Sets the ids of the visible rows. */
  want(ids) {
    if (ids.length !== this.#wanted.length || ids.some(id => !this.#wanted.includes(id))) {
      this.#wanted = ids;
      this.#lookAfter(settleTime);
    }
  }

  #lookAfter(time) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#look(), time);
  }

  #look() {
    const due = document.hidden ? [] : this.#wanted.map(this.find).filter(row => this.#isDue(row));
    for (const row of due.slice(0, mostAtOnce - this.#reading.size)) {
      this.#read(row);
    }

    if (this.#wanted.length > 0) {
      this.#lookAfter(lookEvery);
    }
  }

  #isDue(row) {
    if (!row?.values.length || row.condition === "lost" || this.#reading.has(row.id)) {
      return false;
    }

    const known = this.#known.get(row.id);
    if (known === undefined || known.need !== needOf(row)) {
      return true;
    }

    return Date.now() - known.readAt >= renewAfter && (!known.isSlow || known.heard !== row.heard);
  }

  async #read(row) {
    const { id, heard } = row;
    this.#reading.add(id);
    const { answer, problem } = await ask(`api/curve?${new URLSearchParams({ id })}`, new AbortController().signal);
    const isSlow = answer !== null && !(Date.parse(answer.to) - Date.parse(answer.times.at(-1)) < slowAfter);
    const curve = { answer: answer ?? this.#known.get(id)?.answer ?? null, problem, isSlow, heard, need: needOf(row), readAt: Date.now() };
    this.#known.delete(id);
    this.#known.set(id, curve);
    if (this.#known.size > mostKept) {
      this.#known.delete(this.#known.keys().next().value);
    }

    this.#reading.delete(id);
    this.changed();
    this.#look();
  }
}

const needOf = row => `${row.condition} ${row.question?.id}`;
