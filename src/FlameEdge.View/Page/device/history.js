import { ask } from "../base/requests.js";
import { units } from "../base/words.js";

// New windows are read this often. The pause doubles while none come.
const usualPause = 3_000;
const longestPause = units.min;
const hourlyPause = 10 * units.min;

// Windows reach the agent's history a little late.
const overlapSeconds = 10;

// An agent sends at most this many windows. A response of this size is thinned out.
const mostOfAnswer = 500;
const mostKept = 4_000;

// People often zoom in several steps.
const settleTime = 300;

// Old windows leave the chart when the whole time is read again.
const renewAfter = hours => Math.max(1, hours / 4) * 10 * units.min;

const namesOf = ({ signals }) => signals.map(({ name }) => name).join();

// An agent moves a period that ends in the future back, so the end is at most now.
function timeOf([from, to]) {
  const until = Math.ceil(Math.min(to, Date.now()) / units.s);
  return { seconds: Math.max(1, until - Math.ceil(from / units.s)), until };
}

/** Reads a device's last hours or an earlier time, then its new windows, and more windows of a time that people look at closely. */
export class History {
  #closed = new AbortController();
  #ended = new AbortController();
  #timer = 0;
  #closeTimer = 0;
  #pause = usualPause;
  #view = null;
  #isThinned = false;

  /**
   * `{ from, to, signals, windows, states, labels, classes, shown, hours, days }`; null before the first answer.
   * `windows` has `{ values, bands, extremes, mode, hours }` by time. The lists have one entry for each signal.
   */
  answer = null;

  /** The error text of the last request; null if it succeeded. */
  problem = null;
  isReading = false;

  /** @param device Returns the current device. @param changed Called after each change. */
  constructor(device, changed, shortestPause = usualPause) {
    Object.assign(this, { device, changed, shortestPause });
    document.addEventListener("visibilitychange", () => this.#wait(), { signal: this.#closed.signal });
  }

  /** True if this is the time that was last asked for. */
  isOf(hours, until = null) {
    return hours === this.hours && until === this.until;
  }

  /** Reads the whole time: the hours before `until`, which is in milliseconds, or null for now. */
  async read(hours, until = null) {
    this.#end();
    this.#view = this.isOf(hours, until) ? this.#view : null;
    Object.assign(this, { hours, until, isReading: true, answer: this.isOf(hours, until) ? this.answer : null, problem: null });
    this.#ended = new AbortController();
    const time = until === null ? { seconds: Math.round(hours * units.h / units.s) } : timeOf([until - hours * units.h, until]);
    const asking = this.#ask(time, answer => {
      this.#isThinned = answer.times.length >= mostOfAnswer || Boolean(answer.hours);
      this.#pause = this.shortestPause;
      this.answer = { ...answer, from: Date.parse(answer.from), to: Date.parse(answer.to), windows: new Map(), readAt: Date.now() };
      this.#merge(answer);
      this.lookAt(this.#view);
    });
    this.changed();
    await asking;
  }

  /** Reads more windows of `[from, to]`. */
  lookAt(view) {
    this.#view = view;
    clearTimeout(this.#closeTimer);
    if (view !== null && this.#isThinned) {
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
    const { answer, problem } = await ask(this.#pathOf(timeOf([from, to])), signal);
    if (!signal.aborted && this.answer !== null) {
      this.problem = problem;

      // The start of a week is older than seven days by now, but means must not replace its windows.
      if (answer !== null && (this.answer.hours || !answer.hours) && namesOf(answer) === namesOf(this.answer)) {
        // Means of another length would cover the same time twice.
        const { windows } = this.answer;
        const start = Date.parse(answer.times[0]);
        windows.forEach((window, at) => at >= start && at <= to && window.hours !== answer.hours && windows.delete(at));
        this.#merge(answer);
      }

      this.changed();
    }
  }

  #follow() {
    const { answer, hours } = this;
    if (this.problem !== null || answer.hours || Date.now() - answer.readAt >= renewAfter(hours) || answer.windows.size > mostKept) {
      this.read(hours, this.until);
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
      const { signals, classes, shown, days } = newest;
      if (namesOf(newest) !== namesOf(answer)) {
        answer.windows.clear();
      }

      Object.assign(answer, { signals, classes, shown, days, states: [...answer.states.filter(isEarlier), ...newest.states] });
    }

    answer.to = Date.parse(newest.to);
    this.#merge(newest);
    this.#pause = answer.windows.size > known ? this.shortestPause : Math.min(longestPause, 2 * this.#pause);
  }

  #merge(answer) {
    const { times, signals, modes, hours } = answer;
    times.forEach((time, index) => this.answer.windows.set(Date.parse(time), {
      values: signals.map(({ values }) => values[index]),
      bands: signals.map(({ bands }) => bands?.[index]),
      extremes: signals.map(({ extremes }) => extremes?.[index]),
      mode: modes?.[index],
      hours,
    }));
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
    return `api/history?${new URLSearchParams({ id: this.device().id, ...time })}`;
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
    const isOver = this.until !== null && this.problem === null;
    if (!document.hidden && !this.isReading && !this.#ended.signal.aborted && this.hours && !isOver) {
      const pause = this.problem !== null ? longestPause
        : this.answer?.hours ? hourlyPause
        : this.device().values.length === 0 ? longestPause
        : this.#pause;
      this.#timer = setTimeout(() => this.#follow(), Math.max(0, this.readAt + pause - Date.now()));
    }
  }
}
