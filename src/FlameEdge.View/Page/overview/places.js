import { element, write } from "../base/dom.js";
import { count, nameOf, several } from "../base/words.js";
import { needsCard } from "./incident.js";
import { Tile } from "./tile.js";
import { Week } from "./week.js";

// Further tiles are made when people scroll to the end, so that a large fleet opens as fast as a small one.
const step = 48;
const names = new Intl.Collator("en", { numeric: true });

/** The places, each with a tile for each of its machines. Tiles are sorted by name, so they do not move. */
export class Places {
  #sections = new Map();
  #tiles = new Map();
  #rows = [];
  #shared = [];
  #most = step;
  #week = new Week(() => this.#draw());
  #list = element("div");
  #more = element("button", { type: "button", class: "show-more", hidden: "" });
  #end = new IntersectionObserver(entries => entries.at(-1).isIntersecting && this.#extend(), { rootMargin: "400px" });

  element = element("div", { class: "places" }, this.#list, this.#more, this.#week.element);

  constructor() {
    this.#more.addEventListener("click", () => this.#extend());
    this.#end.observe(this.#more);
  }

  /** @param rows The machines to show. @param all All devices, also those that Find has left out. */
  show(rows, all) {
    this.#rows = rows;
    this.#shared = all.filter(row => row.isGroup && needsCard(row)).map(concernedBy);
    this.#week.follow(all);
    this.#draw();
  }

  close() {
    this.#week.close();
    this.#rows = [];
    this.#most = step;
    this.#draw();
  }

  #extend() {
    this.#most += step;
    this.#draw();

    // The observer reports again if the end is still in sight.
    this.#end.unobserve(this.#more);
    this.#end.observe(this.#more);
  }

  #draw() {
    const places = [...Map.groupBy(this.#rows, row => row.place ?? "")].sort(([one], [other]) => byPlace(one, other));
    const [sections, tiles] = [new Map(), new Map()];
    for (const [place, rows] of places) {
      if (tiles.size < this.#most) {
        const shown = rows.sort(byName).slice(0, this.#most - tiles.size);
        shown.forEach(row => tiles.set(row.id, this.#tileOf(row)));
        sections.set(place, this.#sectionOf(place, places.length, rows, shown.map(row => tiles.get(row.id).element)));
      }
    }

    [this.#sections, this.#tiles] = [sections, tiles];
    arrange(this.#list, [...sections.values()].map(section => section.element));
    this.#more.hidden = tiles.size === this.#rows.length;
    write(this.#more, `Show more machines (${count(this.#rows.length - tiles.size)})`);
  }

  #tileOf(row) {
    const tile = this.#tiles.get(row.id) ?? new Tile(row.id);
    tile.update(row, this.#week);
    return tile;
  }

  #sectionOf(place, places, rows, tiles) {
    const section = this.#sections.get(place) ?? newSection();
    const open = rows.filter(needsCard).length + this.#shared.filter(ids => rows.some(row => ids.has(row.id))).length;
    write(section.title, place || (places > 1 ? "Without a place" : "Machines"));
    write(section.counts, `${several(rows.length, "machine")}${open > 0 ? `, ${several(open, "incident")}` : ""}`);
    arrange(section.list, tiles);
    return section;
  }
}

// The ids of the machines that a group's card stands for. An alarm of the dataset as a whole concerns all.
function concernedBy(group) {
  const machines = group.machines();
  const covered = machines.filter(row => row.covered);
  return new Set((covered.length > 0 ? covered : machines).map(row => row.id));
}

// Machines without a place come last.
const byPlace = (one, other) => !one - !other || names.compare(one, other);
const byName = (one, other) => names.compare(nameOf(one), nameOf(other)) || (one.id < other.id ? -1 : 1);

function newSection() {
  const [title, counts, list] = [element("h2"), element("p"), element("ul", { class: "tiles", role: "list" })];
  return { title, counts, list, element: element("section", {}, element("header", {}, title, counts), list) };
}

// Elements that stay are not touched, so that the focus stays.
function arrange(parent, children) {
  const wanted = new Set(children);
  [...parent.children].filter(child => !wanted.has(child)).forEach(child => child.remove());
  let next = parent.firstElementChild;
  for (const child of children) {
    if (child === next) {
      next = next.nextElementSibling;
    } else {
      parent.insertBefore(child, next);
    }
  }
}
