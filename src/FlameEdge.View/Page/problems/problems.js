import { linkTo } from "../base/address.js";
import { element, shape, write } from "../base/dom.js";
import { clock, count, several } from "../base/words.js";

/** The fleet's problems, above every view. Closed, the box shows their number and the first one. */
export class Problems {
  #head = element("span");
  #list = element("ul");
  #rest = element("p");

  /** @param box A `details` element. */
  constructor(box) {
    this.box = box;
    box.append(element("summary", {}, shape("warning"), this.#head), this.#list, this.#rest);
  }

  /** Hides the box. A new stream sends the problems again, if there are any. */
  clear() {
    this.box.hidden = true;
  }

  /** Shows the problems that the server reports. */
  show({ rows, count: all, doubt }) {
    this.box.hidden = all === 0 && doubt === null;
    this.box.classList.toggle("unknown", all === 0);
    write(this.#head, headOf(rows, all));
    this.#list.replaceChildren(...rows.map(lineOf));
    const more = all > rows.length ? `${count(all - rows.length)} more are not listed.` : null;
    write(this.#rest, [more, doubt && `${doubt[0].toUpperCase()}${doubt.slice(1)}.`].filter(Boolean).join(" "));
  }
}

function headOf([first], all) {
  return first === undefined
    ? "The dashboard cannot see the fleet's problems"
    : `The fleet has ${several(all, "problem")}: ${first.subject}${all > 1 ? " and others" : ""}`;
}

function lineOf({ subject, text, job, agent, since }) {
  const target = agent !== null ? { agents: "all", open: agent } : job !== null ? { job } : null;
  const name = target === null ? element("strong", {}, subject) : element("a", { href: linkTo(target) }, subject);
  return element("li", {}, name, `: ${text}`, since === null ? null : element("time", { datetime: since }, ` since ${clock(since)}`));
}
