import { element, write } from "../base/dom.js";
import { count, several } from "../base/words.js";
import { Canoe } from "./canoe.js";
import { conditions } from "./crew.js";
import { size } from "./figures.js";
import { redraw, table } from "./table.js";

const mostSites = 200;
const names = new Intl.Collator("en", { numeric: true });

/** Which site of a Canoe job knows which fault, as a drawing. The rows of each class and what sites lack are folded away. */
export class Knowledge {
  #canoe = new Canoe();
  #note = element("p", { class: "note" });
  #rows = element("div", {});
  #needs = element("ul", { class: "lacks", "aria-label": "What sites lack" });
  #folds = {
    rows: element("details", {}, element("summary", {}, "Labelled rows as a table"), this.#rows),
    needs: element("details", {}, element("summary", {}), this.#needs),
  };

  constructor() {
    this.element = element("section", { class: "panel wide knowledge", hidden: "" },
      element("h3", {}, "Who knows what"), this.#canoe.element, this.#note, this.#folds.needs, this.#folds.rows);
  }

  /** Shows the result of `sitesOf`, and the reports of the job's workers if it is a live job. */
  show(sites, workers) {
    this.#canoe.show(sites);
    write(this.#note, noteOf(sites));
    this.#showRows(workers.filter(worker => worker.known).sort((one, other) => names.compare(nameOf(one), nameOf(other))));
    this.#showNeeds(workers.map(needOf).filter(Boolean));
  }

  #showRows(workers) {
    const classes = [...new Set(workers.flatMap(worker => worker.known.map(known => known.name)))];
    const rows = workers.slice(0, mostSites)
      .map(worker => [nameOf(worker), ...classes.map(name => cellOf(worker.known.find(known => known.name === name)))]);
    this.#folds.rows.hidden = workers.length === 0;
    redraw(this.#rows, table("Who knows what", ["Gateway", ...classes], rows), restOf(workers, "p"));
  }

  #showNeeds(needs) {
    this.#folds.needs.hidden = needs.length === 0;
    write(this.#folds.needs.firstChild, `What ${several(needs.length, "gateway")} still ${needs.length === 1 ? "needs" : "need"}`);
    redraw(this.#needs, ...needs.slice(0, mostSites).map(need => element("li", {}, `${need}.`)), restOf(needs, "li"));
  }
}

function restOf(lines, tag) {
  const rest = lines.length - mostSites;
  return rest > 0 ? element(tag, {}, `${count(rest)} more lines are not shown; 'flame-edge job show' lists all.`) : null;
}

function noteOf(sites) {
  if (sites.length === 0) {
    return "No gateway has joined yet.";
  }

  if (sites.some(site => !site.hasReported && site.condition !== "left")) {
    return "For a gateway without a report, the arrows show only what it has borrowed since the dashboard's start.";
  }

  const isBlank = sites.every(site => site.own.length + site.borrowed.length === 0);
  return isBlank ? "No fault has a label yet. Label one at any gateway, and the others borrow it." : "";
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

  const silent = `${nameOf(worker)} has not reported its rows: it waits for the others`;
  return worker.reason || (worker.known ? null : silent);
}
