import { save } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { Stream } from "../base/stream.js";
import { count, several } from "../base/words.js";
import { AgentRow, compare, wordsOf } from "./row.js";

const drawEvery = 1_000;
const mostShown = 200;
const none = "No agents yet. If some run, the dashboard lacks the right to read them: start it with an operator's login.";

/** All agents, those that need attention first. */
export class AgentsView {
  element = document.getElementById("agents-view");
  #agents = new Map();
  #rows = new Map();
  #stream = null;
  #isWhole = false;
  #hasAnswer = false;
  #open = "";
  #timer = 0;
  #drawnAt = -drawEvery;
  #words = element("input", { type: "search", autocomplete: "off", spellcheck: "false", placeholder: "name, state or dataset" });
  #shown = element("p", { class: "shown" });
  #list = element("div", { class: "agents" });

  constructor(fleet) {
    const heads = ["State", "Agent", "Runs", "Alerts", "Version"].map(text => element("span", {}, text));
    this.fleet = fleet;
    this.#words.addEventListener("input", () => this.#keep(this.#open));
    this.element.append(
      element("div", { class: "filter", role: "search" }, this.#shown, element("label", { class: "find" }, "Find ", this.#words)),
      element("div", { class: "agent-heads", "aria-hidden": "true" }, ...heads),
      this.#list);
  }

  /** Opens the view with the URL's parameters. */
  open(parts) {
    this.#open = parts.get("open") ?? "";
    this.#words.value = parts.get("find") ?? "";
    this.#stream ??= new Stream("api/agents", {
      open: () => this.#isWhole = true,
      agents: agents => this.#take(agents),
      status: () => {},
      lost: () => {},
    });
    this.#draw();
  }

  /** Called when another view is shown. */
  close() {
    this.#stream?.end();
    this.#stream = null;
  }

  /** Called when agents or their devices have changed. */
  changed() {
    if (this.#timer === 0) {
      this.#timer = setTimeout(() => this.#draw(), Math.max(0, this.#drawnAt + drawEvery - performance.now()));
    }
  }

  #take(agents) {
    if (this.#isWhole) {
      this.#agents.clear();
      this.#drawnAt = -drawEvery;
    }

    this.#isWhole = false;
    this.#hasAnswer = true;
    for (const agent of agents) {
      if (agent.condition === "gone") {
        this.#agents.delete(agent.name);
      } else {
        this.#agents.set(agent.name, agent);
      }
    }

    this.changed();
  }

  #keep(open) {
    this.#open = open;
    save({ agents: "all", find: this.#words.value.trim(), open });
    this.#draw();
  }

  #draw() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#drawnAt = performance.now();
    const words = this.#words.value.toLowerCase().split(/\s+/).filter(Boolean);
    const found = [...this.#agents.values()].filter(agent => words.every(word => textOf(agent).includes(word))).sort(compare);
    const shown = found.filter((agent, index) => index < mostShown || agent.name === this.#open);
    const devices = this.fleet.byAgent();
    const toggle = name => this.#keep(name === this.#open ? "" : name);
    this.#rows = new Map(shown.map(({ name }) => [name, this.#rows.get(name) ?? new AgentRow(name, toggle)]));
    shown.forEach(agent => this.#rows.get(agent.name).update(agent, devices.get(agent.name) ?? [], agent.name === this.#open));
    this.#arrange([...this.#rows.values()].map(row => row.element));
    write(this.#shown, this.#summary(shown.length, found.length));
  }

  #arrange(elements) {
    const { children } = this.#list;
    if (elements.length !== children.length || elements.some((one, index) => one !== children[index])) {
      const focused = document.activeElement;
      this.#list.replaceChildren(...elements);
      focused?.focus({ preventScroll: true });
    }
  }

  #summary(shown, found) {
    if (this.#agents.size === 0) {
      return this.#hasAnswer ? none : "Reading the agents…";
    }

    const more = found > shown ? ". Type a name to find the others" : "";
    return `${count(shown)} of ${several(this.#agents.size, "agent")} shown, the most urgent first${more}`;
  }
}

const textOf = agent => [agent.name, wordsOf(agent), agent.version, ...agent.datasets.map(({ name }) => name)].join(" ").toLowerCase();
