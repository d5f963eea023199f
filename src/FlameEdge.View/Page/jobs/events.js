import { element, shape } from "../base/dom.js";
import { clock } from "../base/words.js";

const most = 100;

/** What has happened in a job, the newest first. */
export class Events {
  #events = new Map();
  #list = element("ol", { class: "events", role: "list", tabindex: "0", "aria-label": "Events, the newest first" });

  constructor() {
    this.element = element("section", { class: "panel wide happened" }, element("h3", {}, "What happened"), this.#list);
  }

  /** Takes new and changed events. */
  take(events, isNew) {
    if (isNew) {
      this.#events.clear();
    }

    for (const event of events) {
      this.#events.set(event.id, event);
    }

    const newest = [...this.#events.values()].sort((one, other) => other.id - one.id).slice(0, most);
    this.#events = new Map(newest.map(event => [event.id, event]));
    this.#list.replaceChildren(...newest.length === 0 ? [element("li", {}, "Nothing since the dashboard's start.")] : newest.map(event =>
      element("li", event.isProblem ? { class: "problem" } : {}, element("time", { datetime: event.time }, clock(event.time)), element("span", {}, event.isProblem ? shape("warning") : null, event.text))));
  }
}
