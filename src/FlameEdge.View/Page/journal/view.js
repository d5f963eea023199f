import { linkTo, save } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { clock, count, nameOf } from "../base/words.js";
import { Entries, newsOf } from "./entries.js";
import { listOf, titleOf } from "./list.js";

const spans = { 1: "24 hours", 7: "7 days", 30: "30 days", 400: "400 days" };
const step = 200;

/** What has happened in the fleet or at one device, the newest first. */
export class JournalView {
  element = document.getElementById("journal-view");
  #entries = new Entries(() => this.#draw());
  #days = "7";
  #device = "";
  #most = step;
  #news = "";
  #drawn = "";
  #spans = element("fieldset", { class: "spans" }, element("legend", { class: "unseen" }, "Time"));
  #words = element("input", {
    type: "search", autocomplete: "off", spellcheck: "false", placeholder: "device, place, event, person or text",
  });
  #shown = element("span");
  #all = element("a", {}, "Show all devices");
  #problems = element("p", { class: "report problem", role: "status" });
  #list = element("div");
  #more = element("button", { type: "button" }, "Show older entries");

  constructor(fleet) {
    this.fleet = fleet;
    for (const [days, text] of Object.entries(spans)) {
      const input = element("input", { type: "radio", name: "days", value: days });
      input.addEventListener("change", () => this.#choose(days));
      this.#spans.append(element("label", { class: "choice" }, input, text));
    }

    this.#words.addEventListener("input", () => this.#choose(this.#days));
    this.#more.addEventListener("click", () => {
      this.#most += step;
      this.#draw();
    });
    this.element.append(
      element("div", { class: "filter", role: "search" }, this.#spans, element("label", { class: "find" }, "Find ", this.#words)),
      element("p", { class: "shown" }, this.#shown, " ", this.#all),
      this.#problems,
      this.#list,
      element("div", { class: "buttons" }, this.#more));
  }

  /** Opens the view with the URL's parameters. */
  open(parts) {
    this.#device = parts.get("of") ?? "";
    this.#words.value = parts.get("find") ?? "";
    this.#entries.close();
    this.#news = this.#newsOfFleet();
    this.#choose(Object.hasOwn(spans, parts.get("journal")) ? parts.get("journal") : "7");
  }

  /** Called when another view is shown. */
  close() {
    this.#entries.close();
  }

  /** Called when devices have changed. */
  changed() {
    const news = this.#newsOfFleet();
    if (news !== this.#news) {
      this.#news = news;
      this.#entries.renew();
    }
  }

  #newsOfFleet() {
    return [...this.fleet.rows].filter(row => ["", row.id].includes(this.#device)).map(newsOf).join();
  }

  #choose(days) {
    this.#days = days;
    this.#most = step;
    this.#spans.querySelector(`[value="${days}"]`).checked = true;
    this.#all.hidden = this.#device === "";
    this.#all.href = linkTo({ journal: days });
    save({ journal: days, of: this.#device, find: this.#words.value.trim() });
    this.#entries.open(24 * days, this.#device);
    this.#draw();
  }

  #draw() {
    const { all, problems } = this.#entries;
    const words = this.#words.value.toLowerCase().split(/\s+/).filter(Boolean);
    const found = (all ?? []).filter(entry => words.every(word => this.#searched(entry).includes(word)));
    const shown = found.slice(0, this.#most);
    const drawn = JSON.stringify(shown);
    if (drawn !== this.#drawn) {
      this.#drawn = drawn;
      this.#list.replaceChildren(...listOf(shown, id => this.fleet.get(id) !== undefined && !this.fleet.get(id).isGroup));
    }

    this.#more.hidden = shown.length === found.length;
    write(this.#problems, problems.join("\n"));
    write(this.#shown, all === null ? problems.length > 0 ? "" : "Asking the agents…" : this.#summary(shown.length));
  }

  // An entry has the name that its device had at that time.
  #searched(entry) {
    const { agent, dataset, device, name, text } = entry;
    const row = this.fleet.get(`${agent}/${dataset}/${device}`);
    return [device, name, row?.name, row?.place, agent, dataset, titleOf(entry), text].join(" ").toLowerCase();
  }

  #summary(shown) {
    const { all, cutAt } = this.#entries;
    const row = this.fleet.get(this.#device);
    const whose = row ? ` of ${nameOf(row)}` : "";
    const cut = cutAt ? ` They begin at ${clock(cutAt)}. A device's own journal and flame-edge alarms have older ones.` : "";
    return all.length === 0
      ? `No entries${whose} in this time.`
      : `${count(shown)} of ${count(all.length)} entries${whose} shown, the newest first.${cut}`;
  }
}
