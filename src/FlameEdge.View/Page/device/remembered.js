import { Actions, harmless } from "../base/actions.js";
import { element } from "../base/dom.js";
import { command } from "../base/requests.js";
import { table } from "../base/table.js";
import { clock } from "../base/words.js";

/** The false alarms that a device remembers, each with a button that takes it back. */
export class Remembered {
  #actions = new Actions();
  #key = "";

  element = element("section", { class: "labels remembered", hidden: "" });

  /** @param device Returns the current device. */
  constructor(device) {
    this.device = device;
  }

  show(falseAlarms) {
    const key = JSON.stringify(falseAlarms);
    if (key === this.#key) {
      return;
    }

    this.#key = key;
    this.#actions.move();
    this.element.hidden = falseAlarms.length === 0;
    this.element.replaceChildren(
      element("h3", {}, "False alarms that it remembers"),
      element("p", {}, "For 400 days, behaviour like this raises no alarm. It is marked in the chart."),
      table(["Alarm", "Covers", "Answer"], falseAlarms.toReversed().map(one => [clock(one.time), one.text, this.#buttonOf(one)])),
      this.#actions.report);
  }

  #buttonOf({ id }) {
    const text = `unlearn ${id}`;
    const send = () => command(this.device().id, text);
    return this.#actions.button({ label: "Take back", wayBack: harmless, send, done: `Sent: ${text}.` });
  }
}
