import { element } from "../base/dom.js";
import { clock } from "../base/words.js";
import { share, size, some } from "./figures.js";
import { table } from "./table.js";

const mostNeeds = 10;

// Why a site does not use what it has received.
const words = {
  Untested: "it still has too few rows to test it",
  Expired: "it came too late",
  OtherInput: "it was made for other sensors",
  OtherBackbone: "it needs another base model",
  BrokenChain: "it changes a part that this site does not have",
  NotFinite: "it contains values that are no numbers",
  TooLarge: "its values are far too large",
  FiresOnOthers: "it takes other classes for its own",
  DoesNotSeparate: "it does not recognise its class here",
  Harmful: "it made predictions worse",
  Revoked: "its model is no longer trusted",
  Unreadable: "it could not be read",
  NoBetterThanGuessing: "it was right no more often than guessing",
};

/** Who asked whom in a Canoe job, what was sent, and what it changed. */
export class Help {
  #rows = new Map();
  #needs = element("ul", { class: "lacks", "aria-label": "What sites lack" });
  #list = element("div", {});

  constructor() {
    this.element = element("section", { class: "panel wide" }, element("h3", {}, "Help between sites"), this.#needs, this.#list);
  }

  get isEmpty() { return this.#rows.size === 0; }

  /** Takes new and changed requests. */
  take(rows, isNew) {
    if (isNew) {
      this.#rows.clear();
    }

    for (const row of rows) {
      this.#rows.set(row.id, row);
    }
  }

  /** Shows what running sites lack, and all requests, the newest first. */
  show(deviceOf, workers) {
    const needs = workers.filter(worker => worker.condition === "running" && worker.reason).map(worker => `${worker.reason}.`);
    this.#needs.hidden = needs.length === 0;
    this.#needs.replaceChildren(...needs.slice(0, mostNeeds).map(need => element("li", {}, need)),
      needs.length > mostNeeds ? element("li", {}, `The table of workers has ${needs.length - mostNeeds} more.`) : "");
    const rows = [...this.#rows.values()].sort((one, other) => other.id - one.id);
    const top = this.#list.querySelector(".sheet")?.scrollTop ?? 0;
    this.#list.replaceChildren(rows.length === 0
      ? element("p", {}, "No site has asked for help since this page's start.")
      : table("Help between sites, the newest first", ["Time", "Who asked", "For", "Who helped", "Sent", "What came of it"], rows.map(row => [
        clock(row.time), row.site ? deviceOf(row.site) : "several sites",
        row.classes.length > 0 ? some(row.classes) : "a whole model", row.helper ? deviceOf(row.helper) : "–",
        typeof row.bytes === "number" && row.bytes > 0 ? size(row.bytes) : "–", resultOf(row)])));
    const sheet = this.#list.querySelector(".sheet");
    if (sheet) {
      sheet.scrollTop = top;
    }
  }
}

function resultOf(row) {
  if (row.inVain) {
    return `${row.inVain === 1 ? "1 request" : `${row.inVain} requests`} brought nothing: no neighbour had a closer model`;
  }

  if (row.isUsed === undefined) {
    return row.bytes === undefined ? row.helpers === 0 ? "no other site can help yet" : "waits for an answer" : row.bytes === 0 ? "cannot help" : "is being tested";
  }

  if (!row.isUsed) {
    return `${row.reason === "Untested" ? "waits" : "not used"}: ${words[row.reason] ?? row.reason ?? "no reason given"}`;
  }

  const [before, after] = [row.before, row.after].map(value => typeof value === "number" ? share(value) : null);
  return before && after ? `used: accuracy ${before} before, ${after} after` : row.gain > 0 ? "used: predictions became better" : "used";
}
