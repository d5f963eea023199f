import { element } from "../base/dom.js";
import { count } from "../base/words.js";
import { conditions } from "./crew.js";
import { size } from "./figures.js";
import { redraw, table } from "./table.js";

const mostSites = 200;
const mostNeeds = 10;
const names = new Intl.Collator("en", { numeric: true });

/** Which site of a live job knows which class, and what each site lacks. */
export class Knowledge {
  #content = element("div", {});

  constructor() {
    this.element = element("section", { class: "panel wide knowledge", hidden: "" }, element("h3", {}, "Who knows what"), this.#content);
  }

  /** Shows the sites among these workers. */
  show(workers) {
    const sites = workers.filter(worker => worker.known).sort((one, other) => names.compare(nameOf(one), nameOf(other)));
    const classes = [...new Set(sites.flatMap(site => site.known.map(known => known.name)))];
    const rows = sites.slice(0, mostSites)
      .map(site => [nameOf(site), ...classes.map(name => cellOf(site.known.find(known => known.name === name)))]);
    const needs = workers.map(needOf).filter(Boolean);
    const hidden = Math.max(0, sites.length - mostSites) + Math.max(0, needs.length - mostNeeds);
    const notes = [
      ...needs.slice(0, mostNeeds),
      ...hidden > 0 ? [`${count(hidden)} more lines are not shown; 'flame-edge job show' lists all`] : [],
      ...classes.length === 1 ? ["No fault has a label yet. Label one at any gateway, and the others borrow it"] : [],
      ...workers.length === 0 ? ["No gateway has joined yet"] : [],
    ];
    redraw(this.#content,
      sites.length === 0 ? null : table("Who knows what", ["Gateway", ...classes], rows),
      element("ul", { class: "lacks", "aria-label": "What sites lack" }, ...notes.map(note => element("li", {}, `${note}.`))));
  }
}

function nameOf(worker) {
  return worker.agent ?? worker.name;
}

function cellOf(known) {
  if (!known || (known.rows === 0 && !known.from)) {
    return "–";
  }

  const help = known.canHelp ? ", can help" : known.helpsFrom ? `; can help from ${known.helpsFrom}` : "";
  const own = known.rows > 0 ? `${count(known.rows)} ${known.rows === 1 ? "row" : "rows"}${help}` : null;
  const borrowed = known.from ? `from ${known.from}${known.bytes ? `, ${size(known.bytes)}` : ""}` : null;
  const tone = known.canHelp ? "helps" : borrowed ? "borrows" : "";
  return element("span", { class: tone }, [own, borrowed].filter(Boolean).join("; "));
}

// The reason that a running site reports already starts with its agent's name.
function needOf(worker) {
  if (worker.condition !== "running") {
    return `${nameOf(worker)}: ${conditions[worker.condition].word}${worker.reason ? `, ${worker.reason}` : ""}`;
  }

  const silent = `${nameOf(worker)} has not reported its rows: it waits for the others, or runs an earlier version`;
  return worker.reason || (worker.known ? null : silent);
}
