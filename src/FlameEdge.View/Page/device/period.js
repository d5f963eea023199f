import { Actions } from "../base/actions.js";
import { element, write } from "../base/dom.js";
import { label } from "../base/requests.js";
import { nameOf } from "../base/words.js";
import { Answers } from "../devices/answers.js";

const minute = 60_000;
const words = [["usual", "usual", "Raises no alarm again."], ["unusual", "unusual", "Never becomes usual."]];
const times = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });

/** A marked period, and the buttons that label it. */
export class Period {
  #actions = new Actions();
  #id = "";
  #title = element("h3");
  #from = element("input", { type: "datetime-local", step: 1 });
  #to = element("input", { type: "datetime-local", step: 1 });
  #answers = new Answers(this.#actions, (text, more) => this.#send(text, more), text => `Sent: ${text}, from ${this.#time()}.`, "period");
  #marked = null;

  // Why the typed times cannot be labelled; null if they can.
  #problem = null;

  element = element("section", { class: "period" }, this.#title,
    element("div", { class: "times" }, element("label", {}, "From ", this.#from), element("label", {}, "to ", this.#to)),
    this.#answers.element, this.#actions.report);

  /** @param marked Called with the beginning and the end of a typed time. */
  constructor(marked) {
    for (const input of [this.#from, this.#to]) {
      input.addEventListener("change", () => {
        const [from, to] = [this.#from, this.#to].map(other => new Date(other.value).getTime());
        this.#problem = from < to ? null : from >= to ? "The end must be after the beginning." : "Type both dates with their times.";
        this.#actions.tell(from >= to ? this.#problem : "", from >= to);
        if (this.#problem === null) {
          marked(from, to);
        }
      });
    }
  }

  /** Shows the marked time, or null, and the answers for it. */
  show(row, period, classes) {
    const isOther = JSON.stringify(period) !== JSON.stringify(this.#marked);
    const name = nameOf(row);
    this.#id = row.id;
    this.#marked = period;
    write(this.#title, period === null
      ? `Mark a time in the chart, or type it, and label what ${name} showed`
      : `What did ${name} show from ${this.#time()}?`);
    if (isOther) {
      [this.#from.value, this.#to.value] = period === null ? ["", ""] : period.map(typed);
      this.#problem = null;
      this.#actions.tell("", false);
    }

    this.#answers.show(row, classes, words);
    this.#actions.confirm(row.answer, row.refusal);
  }

  #time() {
    return this.#marked?.map(at => times.format(at)).join(" to ");
  }

  async #send(text, more) {
    if (this.#problem !== null) {
      return this.#problem;
    }

    if (this.#marked === null) {
      return "Mark a time first: draw over the chart, or type when it began and ended.";
    }

    const [from, to] = this.#marked;
    if (from > Date.now()) {
      return "This time has not come yet. Mark an earlier one.";
    }

    return label(this.#id, new Date(from).toISOString(), new Date(Math.max(to, from + 1_000)).toISOString(), text, more);
  }
}

/** A time in the format of a datetime-local field: local time without a zone. */
export const typed = at => new Date(at - new Date(at).getTimezoneOffset() * minute).toISOString().slice(0, 19);
