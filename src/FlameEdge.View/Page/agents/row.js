import { element, shape, write } from "../base/dom.js";
import { several } from "../base/words.js";
import { detailsOf } from "./details.js";

// The states, most urgent first. Each has a label and an icon.
const states = {
  lost: ["Lost", "unknown"],
  unknown: ["Unknown", "unknown"],
  failed: ["Stopped", "alarm"],
  alert: ["Alert", "alarm"],
  warning: ["Warning", "warning"],
  disconnected: ["Stopped", "stopped"],
  init: ["Starts", "waiting"],
  sleeping: ["Waits", "waiting"],
  online: ["Online", "ok"],
};

const ranks = Object.keys(states);
const names = new Intl.Collator("en", { numeric: true });

function stateOf({ condition, alerts }) {
  return ["lost", "unknown", "alert"].includes(condition) || (condition === "disconnected" && alerts.length === 0) ? condition
    : condition === "disconnected" ? "failed"
    : alerts.length > 0 ? "warning"
    : Object.hasOwn(states, condition) ? condition
    : "online";
}

/** The words that a row shows for an agent's state. */
export const wordsOf = agent => `${states[stateOf(agent)][0]}${agent.isDrained ? " drained" : ""}`;

/** The most urgent agent first; equal ones by name. */
export const compare = (one, other) => ranks.indexOf(stateOf(one)) - ranks.indexOf(stateOf(other)) || names.compare(one.name, other.name);

/** One agent in the list: a button that opens its details. */
export class AgentRow {
  #key = "";
  #shape = shape("ok");
  #cells = Object.fromEntries(["state", "name", "runs", "why", "version"].map(name => [name, element("span", { class: name })]));
  #head = element("button", { type: "button", class: "agent-head" }, this.#shape, ...Object.values(this.#cells));
  #details = element("div", { class: "details" });

  /** @param pressed Called with the agent's name. */
  constructor(name, pressed) {
    this.element = element("div", { class: "agent", "data-id": name }, this.#head, this.#details);
    this.#head.addEventListener("click", () => pressed(name));
    write(this.#cells.name, name);
  }

  /** Shows an agent with the devices that it watches. */
  update(agent, devices, isOpen) {
    const state = stateOf(agent);
    const [word, sign] = states[state];
    const jobs = [...new Set(agent.work.filter(work => work.phase !== "done").map(work => `job ${work.job}`))];
    const more = agent.alerts.length > 1 ? ` (and ${agent.alerts.length - 1} more)` : "";
    this.element.dataset.state = state;
    this.#shape.firstChild.setAttribute("href", `#shape-${sign}`);
    write(this.#cells.state, word);
    const runs = [agent.isDrained && "drained", devices.length > 0 && several(devices.length, "device"), ...jobs];
    write(this.#cells.runs, runs.filter(Boolean).join(" · "));
    write(this.#cells.why, agent.alerts.length > 0 ? `${agent.alerts[0]}${more}` : agent.reason ?? "");
    write(this.#cells.version, agent.version.match(/\d+\.\d+\S*/)?.[0] ?? agent.version);
    this.#head.setAttribute("aria-expanded", isOpen);
    this.#details.hidden = !isOpen;

    const watched = Object.fromEntries([...Map.groupBy(devices, device => device.dataset)].map(([name, rows]) => [name, rows.length]));
    const key = isOpen ? JSON.stringify([agent, watched]) : "";
    if (key !== this.#key) {
      this.#key = key;
      this.#details.replaceChildren(...isOpen ? detailsOf(agent, new Map(Object.entries(watched))) : []);
    }
  }
}
