import { ask } from "../base/requests.js";
import { units } from "../base/words.js";

// New windows are read this often. The pause doubles while none come.
const usualPause = 3_000;
const longestPause = units.min;
const hourlyPause = 10 * units.min;

// Windows reach the agent's history a little late.
const overlapSeconds = 10;

// An agent sends at most this many windows. Beyond that, it sends means with their extremes.
const mostOfAnswer = 500;
const mostKept = 4_000;

// People often zoom in several steps.
const settleTime = 300;

// Old windows leave the chart when the whole time is read again.
const renewAfter = hours => Math.max(1, hours / 4) * 10 * units.min;

const namesOf = ({ signals }) => signals.map(({ name }) => name).join();

// An agent moves a period that ends in the future back, so the end is at most now.
function timeOf([from, to]) {
  const until = Math.floor(Math.min(to, Date.now()) / units.s);
  return { seconds: Math.max(1, until - Math.ceil(from / units.s)), until };
}

// Times are whole seconds, so windows can share one. The newest then stands for all, with their extremes.
function merge(windows, { times, signals, modes, hours }, earliest = -Infinity) {
  times.forEach((time, index) => {
    const at = Math.max(earliest, Date.parse(time));
    const known = windows.get(at);
    const extremes = signals.map((signal, place) => {
      const ends = [signal.values[index], known?.values[place], ...signal.extremes?.[index] ?? [], ...known?.extremes[place] ?? []]
        .filter(Number.isFinite);
      return Math.min(...ends) < Math.max(...ends) ? [Math.min(...ends), Math.max(...ends)] : undefined;
    });
    windows.set(at, {
      values: signals.map(({ values }, place) => values[index] ?? known?.values[place] ?? null),
      bands: signals.map(({ bands }) => bands?.[index]),
      extremes,
      mode: modes?.[index],
      hours,
    });
  });
  return windows;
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

  // The finer windows of the view, as `{ from, to, hours, names, windows }`; null without them.
  #close = null;

  /**
   * `{ from, to, signals, windows, states, changes, labels, classes, shown, hours, days }`; null before the first answer.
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

  /** The answer, with the finer windows of the time that people look at in place of its own. */
  get seen() {
    const { answer } = this;
    if (answer === null || this.#close?.names !== namesOf(answer)) {
      return answer;
    }

    const { from, to, hours, windows } = this.#close;
    return { ...answer, hours, windows: new Map([...[...answer.windows].filter(([at]) => at < from || at > to), ...windows]) };
  }

  /** True if this is the time that was last asked for. */
  isOf(hours, until = null) {
    return hours === this.hours && until === this.until;
  }

  /** Reads the whole time: the hours before `until`, which is in milliseconds, or null for now. */
  async read(hours, until = null) {
    this.#end();
    this.#close = this.isOf(hours, until) ? this.#close : null;
    Object.assign(this, { hours, until, isReading: true, answer: this.isOf(hours, until) ? this.answer : null, problem: null });
    this.#ended = new AbortController();
    const time = until === null ? { seconds: Math.round(hours * units.h / units.s) } : timeOf([until - hours * units.h, until]);
    const asking = this.#ask(time, answer => {
      this.#isThinned = answer.times.length >= mostOfAnswer || Boolean(answer.hours) || answer.signals.some(({ extremes }) => extremes);
      this.#pause = this.shortestPause;
      const [from, to] = [answer.from, answer.to].map(Date.parse);
      this.answer = { ...answer, from, to, windows: merge(new Map(), answer), readAt: Date.now() };
      this.#view = null;
    });
    this.changed();
    await asking;
  }

  /** Reads finer windows of `[from, to]`, or drops them for null. A view that only follows the newest windows needs no more. */
  lookAt(view) {
    const isSame = view?.[0] === this.#view?.[0] && view?.[1] === this.#view?.[1];
    const isFollowing = view !== null && this.#view !== null && view[1] >= this.answer?.to && view[0] > this.#view[0]
      && Math.abs(view[1] - view[0] - (this.#view[1] - this.#view[0])) < 1 && this.#close?.to >= this.answer.readAt - units.min;
    this.#view = view;
    this.#close = view === null ? null : this.#close;
    if (!isSame && !isFollowing) {
      clearTimeout(this.#closeTimer);
      this.#closeTimer = view !== null && this.#isThinned ? setTimeout(() => this.#readClosely(view), settleTime) : 0;
    }
  }

  /** Called when the chart is closed. */
  close() {
    this.#closed.abort();
    this.#end();
  }

  async #readClosely([from, to]) {
    const { signal } = this.#ended;
    const time = timeOf([from, to]);
    const timer = this.#closeTimer;
    const { answer, problem } = await ask(this.#pathOf(time), signal);
    if (!signal.aborted && this.answer !== null && timer === this.#closeTimer) {
      this.problem = problem;

      // The start of a week is older than seven days by now, but means must not replace its windows.
      if (answer !== null && (this.answer.hours || !answer.hours) && namesOf(answer) === namesOf(this.answer)) {
        // An hourly figure stands at the start of its hour, which can lie before the view.
        const windows = merge(new Map(), answer, Math.ceil(from));
        this.#close = { from, to: time.until * units.s, hours: answer.hours, names: namesOf(answer), windows };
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

      // A backlog fills the time since the last window.
      const since = Math.min(this.readAt, answer.windows.size === 0 ? Infinity : Math.max(...answer.windows.keys()));
      this.#ask({ seconds: Math.ceil((Date.now() - since) / units.s) + overlapSeconds }, newest => this.#append(newest));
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

    const isRenewed = old => newest.changes.some(({ state, time }) => state === old.state && Date.parse(time) <= Date.parse(old.time));
    answer.changes = [...answer.changes.filter(old => !isRenewed(old)), ...newest.changes];
    answer.to = Date.parse(newest.to);
    merge(answer.windows, newest);
    this.#pause = answer.windows.size > known ? this.shortestPause : Math.min(longestPause, 2 * this.#pause);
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
    const isOver = this.until !== null && this.until + overlapSeconds * units.s < this.readAt && this.problem === null;
    if (!document.hidden && !this.isReading && !this.#ended.signal.aborted && this.hours && !isOver) {
      const pause = this.problem !== null ? longestPause
        : this.answer?.hours ? hourlyPause
        : this.device().values.length === 0 ? longestPause
        : this.#pause;
      this.#timer = setTimeout(() => this.#follow(), Math.max(0, this.readAt + pause - Date.now()));
    }
  }
}
