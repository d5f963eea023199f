// Each stream has an event at least every 5 s. After three times as long without one, the connection counts as lost.
const longestSilence = 15_000;
const retryAfter = 3_000;

/** One stream of server-sent events. A hidden tab closes its streams, because a browser opens only six connections to a server. */
export class Stream {
  #source = null;
  #timer = 0;
  #ended = new AbortController();

  /** @param path The stream's URL. @param handlers `open()` for a new connection, `lost(reason)`, and one for each event, by its name. */
  constructor(path, handlers) {
    this.path = path;
    this.handlers = handlers;
    const until = { signal: this.#ended.signal };
    document.addEventListener("visibilitychange", () => this.#follow(), until);
    addEventListener("pageshow", () => this.#follow(), until);
    addEventListener("pagehide", () => this.#close(), until);
    this.#follow();
  }

  /** Closes the stream permanently. */
  end() {
    this.#ended.abort();
    this.#close();
  }

  #follow() {
    if (document.hidden) {
      this.#close();
    } else if (this.#source === null) {
      this.#open();
    }
  }

  #open() {
    this.#close();
    const source = this.#source = new EventSource(this.path);
    const { open, ...events } = this.handlers;
    delete events.lost;
    source.addEventListener("open", () => open());
    source.addEventListener("error", () => this.#fail(source));
    for (const [name, handler] of Object.entries(events)) {
      source.addEventListener(name, event => this.#take(event, handler));
    }

    this.#watch();
  }

  #close() {
    clearTimeout(this.#timer);
    this.#source?.close();
    this.#source = null;
  }

  #take(event, handler) {
    this.#watch();
    handler(JSON.parse(event.data));
  }

  #watch() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.handlers.lost("silent");
      this.#open();
    }, longestSilence);
  }

  // The browser tries again by itself after a cut connection, but not after a refusal.
  async #fail(source) {
    if (source.readyState !== EventSource.CLOSED) {
      this.handlers.lost("silent");
      return;
    }

    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#open(), retryAfter);
    this.handlers.lost(await isRefused(this.path) ? "refused" : "silent");
  }
}

async function isRefused(path) {
  const stop = new AbortController();
  try {
    return (await fetch(path, { signal: stop.signal })).status === 401;
  } catch {
    return false;
  } finally {
    stop.abort();
  }
}
