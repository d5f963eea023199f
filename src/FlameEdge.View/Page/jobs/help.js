import { element } from "../base/dom.js";
import { clock } from "../base/words.js";
import { share, size, some } from "./figures.js";

const mostLines = 12;

// Why a site does not use what it has received.
const words = {
  Untested: "it still has too few rows to test it",
  Expired: "it came too late",
  OtherInput: "it was made for other sensors",
  OtherBackbone: "it needs another base model",
  BrokenChain: "it changes a part that this site does not have",
  NotFinite: "it contains values that are not numbers",
  TooLarge: "its values are far too large",
  OtherLabels: "it looks like another class of this site, so labels may be swapped",
  FiresOnOthers: "it takes other classes for its own",
  DoesNotSeparate: "it does not recognise its class here",
  Harmful: "it made predictions worse",
  Revoked: "its model is no longer trusted",
  Unreadable: "it could not be read",
  NoBetterThanGuessing: "it was right no more often than guessing",
};

/** The help between the sites of a Canoe job, with each request, packet and outcome. Unanswered requests are left out. */
export class Help {
  #rows = new Map();
  #list = element("ol", { class: "events story", role: "list", "aria-label": "Help between sites, the oldest first" });

  constructor() {
    this.element = element("section", { class: "panel wide help" }, element("h3", {}, "Help between sites"), this.#list);
  }

  get isEmpty() { return this.#rows.size === 0; }

  /** The newest packet that each site uses for each class. */
  get loans() {
    const newest = new Map();
    for (const { site, helper, bytes, classes } of [...this.#rows.values()].filter(row => row.isUsed && row.helper)) {
      classes.forEach(name => newest.set(JSON.stringify([site, name]), { site, helper, name, bytes }));
    }

    return [...newest.values()];
  }

  /** Takes new and changed requests. */
  take(rows, isNew) {
    if (isNew) {
      this.#rows.clear();
    }

    for (const row of rows) {
      this.#rows.set(row.id, row);
    }
  }

  /** Shows the newest lines. Without any, the panel is hidden. */
  show(deviceOf) {
    // Live sites exchange whole models all the time. These are shown only after the site has tested one.
    const isNews = row => row.helper && (row.classes.length > 0 || row.isUsed !== undefined);
    const lines = [...this.#rows.values()].filter(isNews).flatMap(row => linesOf(row, deviceOf))
      .sort((one, other) => Date.parse(one.time) - Date.parse(other.time)).slice(-mostLines);
    this.element.hidden = lines.length === 0;
    this.#list.replaceChildren(
      ...lines.map(({ time, text }) => element("li", {}, element("time", { datetime: time }, clock(time)), element("span", {}, text))));
  }
}

function linesOf(row, deviceOf) {
  const site = deviceOf(row.site);
  const helper = deviceOf(row.helper);
  const about = row.classes.length > 0 ? some(row.classes) : "a whole model";
  const sent = row.bytes ? `${helper} sends ${size(row.bytes)} for ${about}` : `${helper} has sent a packet for ${about}`;
  const answer = { time: row.answered ?? row.time, text: `${sent}; ${site} ${resultOf(row)}` };
  return row.request === undefined ? [answer] : [{ time: row.time, text: `${site} asks for ${about}` }, answer];
}

function resultOf(row) {
  if (row.isUsed === undefined) {
    return "tests it";
  }

  if (!row.isUsed) {
    return `${row.reason === "Untested" ? "waits" : "does not use it"}: ${words[row.reason] ?? row.reason ?? "no reason given"}`;
  }

  const hasScores = typeof row.before === "number" && typeof row.after === "number";
  const scores = hasScores ? `: accuracy ${share(row.before)} before, ${share(row.after)} after` : "";
  return `${row.classes.length > 0 ? "has tested it and " : ""}uses it${scores}`;
}
