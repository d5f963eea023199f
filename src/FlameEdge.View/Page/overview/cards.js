import { element, write } from "../base/dom.js";
import { count, units } from "../base/words.js";
import { compare } from "../devices/states.js";
import { Card } from "./card.js";
import { needsCard } from "./incident.js";

// Each card asks an agent for its chart, so a storm of alarms is shown in steps.
const step = 6;

// The focus stays in a card after a person has walked away.
const longestHold = units.min;

/** The cards, the most urgent first. They keep their places while a person works with one. */
export class Cards {
  #cards = new Map();
  #most = step;
  #last = null;
  #touchedAt = 0;
  #list = element("ol", { class: "cards", role: "list", "aria-label": "Open incidents" });
  #more = element("button", { type: "button", class: "show-more", hidden: "" });

  element = element("div", {}, this.#list, this.#more);

  constructor() {
    for (const name of ["focusin", "pointerdown", "keydown"]) {
      this.#list.addEventListener(name, () => { this.#touchedAt = performance.now(); });
    }

    this.#more.addEventListener("click", () => {
      const shown = this.#cards.size;
      this.#most = shown + 2 * step;
      this.show(...this.#last, true);
      this.#list.children[shown]?.focus();
    });
  }

  /** @param linked The id of the card that comes first. @param isWanted True if a person has asked for another list. */
  show(rows, fleet, linked, isWanted) {
    this.#last = [rows, fleet, linked];
    const sorted = rows.toSorted((one, other) => (other.id === linked) - (one.id === linked) || compare(one, other)).map(row => row.id);
    const held = isWanted || !this.#isHeld ? [] : [...this.#cards.keys()].filter(id => fleet.get(id) !== undefined);

    // A new card is added also if the held ones have filled all places.
    const ids = [...new Set([...held, ...sorted.slice(0, this.#most)])].slice(0, this.#most + step);
    this.#arrange(ids, fleet);
    this.#cards.forEach((card, id) => card.update(fleet.get(id), fleet));
    const hidden = rows.filter(row => needsCard(row) && !this.#cards.has(row.id)).length;
    this.#more.hidden = hidden === 0;
    write(this.#more, `Show more incidents (${count(hidden)})`);
  }

  close() {
    this.#arrange([]);
    this.#most = step;
  }

  // A pointer that rests on a card does not hold the list, because a screen on a wall must stay current.
  get #isHeld() {
    return this.#list.contains(document.activeElement) && performance.now() - this.#touchedAt < longestHold;
  }

  #arrange(ids, fleet) {
    const before = [...this.#cards.keys()];
    for (const [id, card] of this.#cards) {
      if (!ids.includes(id)) {
        card.end();
      }
    }

    this.#cards = new Map(ids.map(id => [id, this.#cards.get(id) ?? new Card(fleet.get(id))]));
    [...this.#cards.values()].forEach((card, place) => {
      if (this.#list.children[place] !== card.element) {
        this.#list.insertBefore(card.element, this.#list.children[place] ?? null);
      }

      if (place < before.length && before[place] !== ids[place]) {
        card.move();
      }
    });
  }
}
