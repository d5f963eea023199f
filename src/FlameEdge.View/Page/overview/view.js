import { linkTo, save } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { count, several } from "../base/words.js";
import { hasWords } from "../devices/filter.js";
import { hasNote } from "../devices/orders.js";
import { Cards } from "./cards.js";
import { needsCard } from "./incident.js";
import { Places } from "./places.js";

const drawEvery = 500;

// The conditions of the table that need a person, but are no incident.
const others = { question: "with a question", silent: "silent", unknown: "unknown", paused: "paused" };

/** The first screen: a card for each open incident, and then the places with their machines. */
export class OverviewView {
  #words = element("input", { type: "search", autocomplete: "off", spellcheck: "false", placeholder: "machine, place or fault" });
  #title = element("h2");
  #counts = element("p", { class: "counts" });
  #missing = element("p", { class: "report problem", role: "status" });
  #cards = new Cards();
  #places = new Places();
  #linked = "";
  #timer = 0;

  element = document.getElementById("overview-view");

  constructor(fleet) {
    this.fleet = fleet;
    this.element.append(
      element("header", {}, this.#title, this.#counts, element("label", { class: "find" }, "Find ", this.#words)),
      this.#missing, this.#cards.element, this.#places.element);
    this.#words.addEventListener("input", () => {
      this.#linked = "";
      save(this.#words.value.trim() ? { overview: "all", find: this.#words.value.trim() } : {});
      this.#draw(true);
    });
  }

  /** Opens the view. `incident` names the device whose card comes first, as the link in a notification does. */
  open(parts) {
    this.#linked = parts.get("incident") ?? "";
    this.#words.value = parts.get("find") ?? "";
    this.#draw(true);
    if (this.#linked !== "") {
      scrollTo({ top: 0, behavior: "instant" });
    }
  }

  /** Called when another view is shown. */
  close() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#cards.close();
    this.#places.close();
  }

  /** Called when devices have changed. */
  changed() {
    this.#timer ||= setTimeout(() => this.#draw(false), drawEvery);
  }

  #draw(isWanted) {
    clearTimeout(this.#timer);
    this.#timer = 0;
    const all = [...this.fleet.rows];
    const found = all.filter(row => hasWords(row, this.#words.value));
    const counts = this.fleet.counts();
    const isGone = this.#linked !== "" && all.length > 0 && this.fleet.get(this.#linked) === undefined;
    write(this.#title, titleOf(all.filter(needsCard).length, counts, this.fleet.isHeard));
    write(this.#missing, isGone ? `No agent reports the device ${this.#linked} of this link. The journal has its alarms.` : "");
    this.#showCounts(counts, found.filter(row => !row.isGroup).length);
    this.#cards.show(found.filter(row => needsCard(row) || hasNote(row) || row.id === this.#linked), this.fleet, this.#linked, isWanted);
    this.#places.show(found.filter(row => !row.isGroup), all);
  }

  #showCounts(counts, found) {
    const named = Object.keys(others).filter(name => counts[name] > 0);
    const machines = counts.all === 0 ? (this.fleet.isHeard ? "An agent with a monitor reports them." : "")
      : `${found < counts.all ? `${count(found)} of ` : ""}${several(counts.all, "machine")}`;
    const links = named.map(name => element("a", { href: linkTo({ show: name }) }, `${count(counts[name])} ${others[name]}`));
    const parts = [machines, ...links.flatMap(link => [" · ", link])];
    if (this.#counts.textContent !== parts.map(part => part.textContent ?? part).join("")) {
      this.#counts.replaceChildren(...parts);
    }
  }
}

// The page must not give an all-clear for machines that it cannot see.
function titleOf(open, counts, isHeard) {
  if (open > 0) {
    return several(open, "open incident");
  }

  if (counts.all === 0) {
    return isHeard ? "No machines yet" : "Waiting for a connection";
  }

  return counts.unknown > 0 ? "No incident is known" : "No open incident";
}
