import { Actions } from "../base/actions.js";
import { element } from "../base/dom.js";
import { controlJob } from "../base/requests.js";
import { some } from "./figures.js";
import { goesOn, hasEnded } from "./states.js";

const usable = ["trial", "current", "accepted"];

/** The commands that a job's controller would accept at present. */
export class Commands {
  #key = "";
  #actions = new Actions();
  #buttons = element("div", { class: "buttons" });

  element = element("section", { class: "commands", "aria-label": "Commands" }, this.#buttons, this.#actions.report);

  /** Shows the commands that fit a job. */
  show(row) {
    const offered = commandsOf(row);
    const key = JSON.stringify(offered);
    if (key === this.#key) {
      return;
    }

    if (this.#key !== "") {
      this.#actions.move();
    }

    this.#key = key;
    this.#buttons.replaceChildren(...offered.map(({ command, versions, ...action }) => this.#actions.button({
      target: `the job ${row.name}`,
      send: () => controlJob(row.name, command, versions),
      done: `The controller has accepted it: ${action.label.toLowerCase()}.`,
      ...action,
    })));
  }
}

// A controller that is lost, or has no record of the job, accepts nothing. Any controller can delete what is left of the job.
function commandsOf(row) {
  const { state } = row;
  const isKnown = state !== "unknown" && state !== "stopping";
  const versions = newestOf(row.versions ?? []);
  return [
    isKnown && !hasEnded(row) && state !== "paused" &&
      { command: "pause", label: "Pause", effect: "Its workers stop for now.", wayBack: "Resume continues it." },
    (state === "paused" || state === "failed") &&
      { command: "resume", label: "Resume", effect: "Its workers continue where they were.", wayBack: "Pause stops them again." },
    isKnown && versions.length > 0 && {
      command: "withdraw", versions, label: "Take back the model", verb: "Take back", target: some(versions),
      effect: "Gateways return to its former model.",
    },
    isKnown && (goesOn(row) || state === "failed" || state === "refused") &&
      { command: "stop", label: "Stop", effect: "Ends it for good and keeps its model." },
    { command: "delete", label: "Delete", effect: "Removes it with what it has learned." },
  ].filter(Boolean);
}

// The names of the last run's versions that have a former one. A group that has missed this run keeps its version.
function newestOf(versions) {
  const newestFirst = versions.filter(one => usable.includes(one.state)).sort((one, other) => timeOf(other) - timeOf(one));
  const newest = [...Map.groupBy(newestFirst, one => one.group).values()].filter(group => group.length > 1).map(([one]) => one);
  return newest.filter(one => one.time === newest[0].time).map(one => one.name);
}

const timeOf = version => Date.parse(version.time) || 0;
