import { Actions } from "../base/actions.js";
import { element, write } from "../base/dom.js";
import { label } from "../base/requests.js";

const minute = 60_000;
const times = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });

/** A marked time, and what people say that the device showed then. */
export class Period {
  #actions = new Actions();
  #key = "";
  #title = element("h3");
  #from = element("input", { type: "datetime-local", step: 1 });
  #to = element("input", { type: "datetime-local", step: 1 });
  #buttons = element("div", { class: "buttons" });
  #marked = null;

  element = element("section", { class: "period" }, this.#title,
    element("div", { class: "times" }, element("label", {}, "From ", this.#from), element("label", {}, "to ", this.#to)),
    this.#buttons, this.#actions.report);

  /** @param marked Called with the beginning and the end of a typed time. */
  constructor(marked) {
    for (const input of [this.#from, this.#to]) {
      input.addEventListener("change", () => {
        const [from, to] = [this.#from, this.#to].map(other => new Date(other.value).getTime());
        if (from < to) {
          marked(from, to);
        }
      });
    }
  }

  /** Shows the marked time, or null, and what can be said of it. */
  show({ id, name }, period, classes) {
    const isOther = JSON.stringify(period) !== JSON.stringify(this.#marked);
    this.#marked = period;
    write(this.#title, period === null ? `Mark a time in the chart, or type it, and say what ${name} showed` : `What did ${name} show from ${times.format(period[0])} to ${times.format(period[1])}?`);
    if (isOther) {
      [this.#from.value, this.#to.value] = period === null ? ["", ""] : period.map(typed);
      this.#actions.tell("", false);
    }

    const key = JSON.stringify([id, classes]);
    if (key !== this.#key) {
      this.#key = key;
      this.#actions.move();
      this.#buttons.replaceChildren(
        ...classes.map(text => this.#button(id, text, "The device showed this. The model learns it.")),
        this.#button(id, "usual", "Behaviour like this raises no more alarms."),
        this.#button(id, "unusual", "Behaviour like this never becomes usual."));
    }
  }

  /** Takes the last answer that the agent has kept, and its last refusal. */
  confirm(kept, refusal) {
    this.#actions.confirm(kept, refusal);
  }

  #button(id, text, effect) {
    const done = () => `Sent: ${text}, from ${this.#marked.map(at => times.format(at)).join(" to ")}.`;
    return this.#actions.answer(text, effect, text, () => this.#send(id, text), done);
  }

  async #send(id, text) {
    if (this.#marked === null) {
      return "Mark a time first: draw over the chart, or type when it began and ended.";
    }

    const [from, to] = this.#marked;
    return from > Date.now() ? "This time has not come yet. Mark an earlier one." : label(id, new Date(from).toISOString(), new Date(Math.max(to, from + 1_000)).toISOString(), text);
  }
}

// As such a field wants it: the local time without a zone.
const typed = at => new Date(at - new Date(at).getTimezoneOffset() * minute).toISOString().slice(0, 19);
