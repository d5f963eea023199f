import { ask } from "../base/requests.js";
import { units } from "../base/words.js";

// During a storm of alarms, the agents are asked no more often than this.
const soonest = 2_000;
const mostKept = 10_000;

/** A text that changes when a device may have a new entry. */
export const newsOf = row => JSON.stringify([
  row.id, row.condition, row.text, row.alarm?.time, row.incident?.state, row.acknowledged, row.note, row.answer, row.limits, row.paused?.slice(0, 16),
]);

/** The journal of all agents or of one device. After the first request it asks only for the newest entries. */
export class Entries {
  #known = new Map();
  #query = null;
  #ended = new AbortController();
  #timer = 0;
  #readAt = null;
  #isReading = false;
  #isStale = false;

  /** The entries, the newest first; null before the first answer. */
  all = null;

  /** Sentences about what is missing. */
  problems = [];

  /** The agents that have answered. */
  answering = [];

  /** Older entries than this time were left out; null if none were. */
  cutAt = null;

  /** @param changed Called after each answer. */
  constructor(changed) {
    this.changed = changed;
  }

  /** Reads a period, unless it is the present one. An empty `id` stands for all devices. */
  open(hours, id) {
    if (this.#query?.hours !== hours || this.#query.id !== id) {
      this.close();
      this.#query = { hours, id };
      this.#read();
    }
  }

  /** Reads new entries soon. */
  renew() {
    this.#isStale = true;
    if (this.#query !== null && !this.#isReading) {
      this.#timer ||= setTimeout(() => this.#read(), soonest);
    }
  }

  close() {
    this.#ended.abort();
    this.#ended = new AbortController();
    clearTimeout(this.#timer);
    this.#known.clear();
    this.#query = null;
    this.#readAt = null;
    Object.assign(this, { all: null, problems: [], answering: [], cutAt: null });
  }

  async #read() {
    const { signal } = this.#ended;
    const { hours, id } = this.#query;
    const isWhole = this.#readAt === null;
    const asked = isWhole ? hours : Math.max(1, Math.min(hours, Math.ceil((Date.now() - this.#readAt + units.min) / units.h)));
    this.#timer = 0;
    this.#isReading = true;
    this.#isStale = false;
    const { answer, problem } = await ask(`api/journal?${new URLSearchParams({ hours: asked, id })}`, signal);
    if (signal.aborted) {
      return;
    }

    this.#isReading = false;
    if (answer === null) {
      this.problems = [problem];
      this.#readAt = null;
    } else {
      this.#take(answer, isWhole);
    }

    this.changed();
    if (this.#isStale) {
      this.renew();
    }
  }

  #take({ agents, cutAt }, isWhole) {
    for (const { agent, entries } of agents) {
      entries.forEach(entry => this.#known.set(`${agent} ${entry.number} ${entry.time}`, { ...entry, agent, at: Date.parse(entry.time) }));
    }

    const sorted = [...this.#known].sort(([, one], [, other]) => other.at - one.at || other.number - one.number);
    this.#known = new Map(sorted.slice(0, mostKept));
    this.all = [...this.#known.values()];
    this.cutAt = cutAt ?? (sorted.length > mostKept ? this.all.at(-1).time : this.cutAt);

    // An agent that is new or back has older entries too, so the whole period is read again.
    const answering = agents.filter(one => one.isAnswered).map(one => one.agent);
    const isComplete = isWhole || answering.join() === this.answering.join();
    this.answering = answering;
    this.#readAt = isComplete ? Date.now() : null;
    this.#isStale ||= !isComplete;
    if (isWhole) {
      this.problems = agents.filter(one => one.problem).map(one => `The agent ${one.agent} ${one.problem}.`);
    }
  }
}
