import { linkTo } from "../base/address.js";
import { element, shape, write } from "../base/dom.js";
import { count } from "../base/words.js";
import { scoreOf } from "./figures.js";
import { stateOf, whyOf } from "./states.js";

/** One job in the list: a link to its page. */
export class JobRow {
  #shown = null;
  #cells = Object.fromEntries(["state", "name", "why", "round", "score", "workers"].map(name => [name, element("span", { class: name })]));
  #shape = shape("running");
  #bar = element("progress", { max: 1, value: 0, "aria-hidden": "true" });

  constructor(name) {
    const { state, name: title, why, round, score, workers } = this.#cells;
    this.element = element("li", { class: "job" }, element("a", { href: linkTo({ job: name }) },
      this.#shape, state, title, why, element("span", { class: "progress" }, this.#bar, round), score, workers));
    write(title, name);
  }

  /** Shows a job's current state. */
  update(row) {
    if (row === this.#shown) {
      return;
    }

    this.#shown = row;
    const { word, shape: name, tone } = stateOf(row);
    this.element.dataset.tone = tone;
    this.#shape.firstChild.setAttribute("href", `#shape-${name}`);
    write(this.#cells.state, word);
    write(this.#cells.why, whyOf(row));
    write(this.#cells.round, row.round > 0 ? `${count(row.round)} of ${count(row.rounds)}` : row.isLive ? "live" : "–");
    this.#bar.value = row.rounds > 0 ? row.round / row.rounds : 0;
    this.#bar.hidden = row.round === 0; // Sites of a Canoe job count no rounds.
    write(this.#cells.score, scoreOf(row));
    const workers = Object.values(row.workers).reduce((sum, number) => sum + number, 0);
    write(this.#cells.workers, workers === 0 ? "–" : count(workers));
  }
}
