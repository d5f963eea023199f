import { write } from "../base/dom.js";
import { count } from "../base/words.js";
import { Filter } from "./filter.js";
import { DeviceList } from "./list.js";
import { Summary } from "./summary.js";

const sortEvery = 1_000;
const part = id => document.getElementById(id);

/** All devices as they are, those that need attention first. */
export class DevicesView {
  element = part("devices-view");
  #filter = new Filter();
  #summary = new Summary(part("conditions"), name => this.#limit({ condition: name }));
  #isOpen = false;
  #sortedAt = -sortEvery;
  #timer = 0;

  constructor(fleet) {
    this.fleet = fleet;
    this.list = new DeviceList(part("devices"), id => fleet.get(id), id => this.#keep({ open: id }));
    part("filter").addEventListener("submit", event => event.preventDefault());
    part("words").addEventListener("input", event => this.#limit({ words: event.target.value }));
    part("sort").addEventListener("click", () => this.#sort(true));
  }

  /** Opens the view with the URL's parameters. */
  open(parts) {
    this.#isOpen = true;
    this.#filter.read(parts);
    this.#summary.choose(this.#filter.condition);
    part("words").value = this.#filter.words;
    this.#sort(true);
    this.list.drawSoon();
    this.list.reveal(this.#filter.open);
  }

  /** Called when another view is shown. */
  close() {
    this.#isOpen = false;
    this.list.rest();
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /** Called when devices have changed. */
  changed() {
    this.list.drawSoon();
    this.#timer ||= setTimeout(() => this.#sort(false), Math.max(0, this.#sortedAt + sortEvery - performance.now()));
  }

  #keep(change) {
    Object.assign(this.#filter, change);
    if (this.#isOpen) {
      this.#filter.save();
    }
  }

  #limit(change) {
    this.#keep(change);
    this.#sort(true);
  }

  // Rows keep their order while the pointer or focus is on one, unless the person asks to sort. New devices then go to the end.
  #sort(isWanted) {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#sortedAt = performance.now();
    const { list, fleet } = this;
    const order = fleet.sorted(this.#filter);
    const isSame = order.length === list.order.length && order.every((id, index) => id === list.order[index]);
    const mustWait = !isSame && !isWanted && list.order.length > 0 && list.isHeld;
    if (mustWait) {
      const known = new Set(list.order);
      const added = order.filter(id => !known.has(id));
      if (added.length > 0) {
        list.show([...list.order, ...added]);
      }

      this.changed();
    } else if (!isSame) {
      list.show(order);
    }

    const counts = fleet.counts();
    this.#summary.show(counts);
    part("sort").hidden = !mustWait;
    write(part("shown"), this.#shownText(order, counts.all, mustWait));
  }

  #shownText(order, all, mustWait) {
    if (mustWait) {
      return "The order has changed. It stays as it is while the pointer or the focus is on a row.";
    }

    if (order.length === 0) {
      const hint = this.fleet.isHeard ? " An agent with a monitor reports them." : "";
      return all === 0 ? `${this.fleet.whyEmpty}.${hint}` : "No device fits. Change what is shown, or what to find.";
    }

    return `${count(order.filter(id => !this.fleet.get(id).isGroup).length)} of ${count(all)} shown, the most urgent first`;
  }
}
