import { ask } from "../base/requests.js";
import { units } from "../base/words.js";

// New windows are read this often. The pause doubles while none come.
const shortestPause = 3_000;
const longestPause = units.min;

// Windows reach the agent's history a little late.
const overlapSeconds = 10;

// An agent sends at most this many windows. A response of this size is thinned out.
const mostOfAnswer = 500;
const mostKept = 4_000;

// People often zoom in several steps.
const settleTime = 300;

// Old windows leave the chart when the whole time is read again.
const renewAfter = hours => Math.max(1, hours / 4) * 10 * units.min;

/** Reads a device's last hours, then its new windows, and more windows of a time that people look at closely. */
export class History {
  #closed = new AbortController();
  #ended = new AbortController();
  #timer = 0;
  #closeTimer = 0;
  #pause = shortestPause;
  #view = null;
  #isThinned = false;

  /** `{ from, to, signals, windows, states, labels, classes }`; null before the first answer. `windows` has the values by time. */
  answer = null;

  /** The error text of the last request; null if it succeeded. */
  problem = null;
  isReading = false;

  /** @param device Returns the current device. @param changed Called after each change. */
  constructor(device, changed) {
    Object.assign(this, { device, changed });
    document.addEventListener("visibilitychange", () => this.#wait(), { signal: this.#closed.signal });
  }

  /** Reads the whole time. */
  async read(hours) {
    this.#end();
    Object.assign(this, { hours, isReading: true, answer: hours === this.hours ? this.answer : null, problem: null });
    this.changed();
    this.#ended = new AbortController();
    await this.#ask({ hours }, answer => {
      this.#isThinned = answer.times.length >= mostOfAnswer;
      this.#pause = shortestPause;
      this.answer = { ...answer, from: Date.parse(answer.from), to: Date.parse(answer.to), windows: new Map(), readAt: Date.now() };
      this.#merge(answer);
      this.lookAt(this.#view);
    });
  }

  /** Reads more windows of `[from, to]`. Released agents report no `heard`, and cannot send a time that ends in the past. */
  lookAt(view) {
    this.#view = view;
    clearTimeout(this.#closeTimer);
    if (view !== null && this.#isThinned && this.device().heard) {
      this.#closeTimer = setTimeout(() => this.#readClosely(view), settleTime);
    }
  }

  /** Called when the chart is closed. */
  close() {
    this.#closed.abort();
    this.#end();
  }

  async #readClosely([from, to]) {
    const { signal } = this.#ended;
    const time = { seconds: Math.ceil((to - from) / units.s), until: Math.ceil(to / units.s) };
    const { answer, problem } = await ask(this.#pathOf(time), signal);
    if (!signal.aborted && this.answer !== null) {
      this.problem = problem;
      this.#merge(answer);
      this.changed();
    }
  }

  #follow() {
    const { answer, hours } = this;
    if (this.problem !== null || Date.now() - answer.readAt >= renewAfter(hours) || answer.windows.size > mostKept) {
      this.read(hours);
    } else {
      this.isReading = true;
      this.#ask({ seconds: Math.ceil((Date.now() - this.readAt) / units.s) + overlapSeconds }, newest => this.#append(newest));
    }
  }

  #append(newest) {
    const { answer } = this;
    const known = answer.windows.size;
    if (newest.times.length > 0) {
      const isEarlier = state => newest.states.length === 0 || Date.parse(state.time) < Date.parse(newest.states[0].time);
      const { signals, classes } = newest;
      if (signals.map(({ name }) => name).join() !== answer.signals.map(({ name }) => name).join()) {
        answer.windows.clear();
      }

      Object.assign(answer, { signals, classes, states: [...answer.states.filter(isEarlier), ...newest.states] });
    }

    answer.to = Date.parse(newest.to);
    this.#merge(newest);
    this.#pause = answer.windows.size > known ? shortestPause : Math.min(longestPause, 2 * this.#pause);
  }

  #merge(answer) {
    answer?.times.forEach((time, index) => this.answer.windows.set(Date.parse(time), answer.signals.map(({ values }) => values[index])));
  }

  async #ask(time, take) {
    const { signal } = this.#ended;
    const readAt = Date.now();
    const { answer, problem } = await ask(this.#pathOf(time), signal);
    if (!signal.aborted) {
      Object.assign(this, { problem, isReading: false, readAt });
      if (answer !== null) {
        take(answer);
      }

      this.#wait();
      this.changed();
    }
  }

  #pathOf(time) {
    return `/api/history?${new URLSearchParams({ id: this.device().id, ...time })}`;
  }

  #end() {
    this.#ended.abort();
    clearTimeout(this.#timer);
    clearTimeout(this.#closeTimer);
    this.isReading = false;
  }

  // A hidden page asks for nothing. A state without values may come over a metered line.
  #wait() {
    clearTimeout(this.#timer);
    if (!document.hidden && !this.isReading && !this.#ended.signal.aborted && this.hours) {
      const pause = this.problem !== null || this.device().values.length === 0 ? longestPause : this.#pause;
      this.#timer = setTimeout(() => this.#follow(), Math.max(0, this.readAt + pause - Date.now()));
    }
  }
}
