import { element, write } from "../base/dom.js";
import { count } from "../base/words.js";
import { conditions } from "./crew.js";
import { redraw, table } from "./table.js";

const mostRows = 500;

/** All workers of a job as a table, which is the text alternative to the graph. */
export class Workers {
  #crew = null;
  #summary = element("summary", {});
  #content = element("div", {});

  constructor() {
    this.element = element("details", { class: "workers" }, this.#summary, this.#content);
    this.element.addEventListener("toggle", () => this.#draw());
  }

  /** Shows the current workers. */
  show(crew) {
    this.#crew = crew;
    const number = crew.workers.length;
    this.element.hidden = number === 0;
    write(this.#summary, number === 1 ? "The worker as a table" : `All ${count(number)} workers as a table`);
    this.#draw();
  }

  #draw() {
    if (!this.element.open || this.#crew === null) {
      return; // A closed table is not drawn.
    }

    const { workers } = this.#crew;
    const rows = workers.slice(0, mostRows).map(worker =>
      [worker.agent ?? "none", worker.name, Object.values(worker.groups).filter(group => group !== "default").join(", ") || "–", conditions[worker.condition].word, worker.round === null ? "–" : count(worker.round), worker.reason]);
    redraw(this.#content, table("Workers", ["Gateway", "Worker", "Group", "State", "Last round", "Why"], rows),
      workers.length > mostRows ? element("p", {}, `${count(workers.length - mostRows)} more are not shown. 'flame-edge job show' lists all.`) : "");
  }
}
