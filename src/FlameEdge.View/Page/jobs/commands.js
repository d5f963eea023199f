import { element, write } from "../base/dom.js";
import { controlJob } from "../base/requests.js";
import { goesOn, hasEnded } from "./states.js";

const commands = {
  pause: { label: "Pause", effect: "Its workers stop for now.", fits: row => !hasEnded(row) && row.state !== "paused" && row.state !== "stopping" },
  resume: { label: "Resume", effect: "Its workers continue where they were.", fits: row => row.state === "paused" },
  previousModel: {
    label: "Take back the model",
    effect: "Gateways return to its former model.",
    fits: row => Boolean(row.model) || row.versionCount > 1,
  },
  stop: {
    label: "Stop",
    effect: "Ends it for good and keeps its model.",
    fits: row => goesOn(row) && row.state !== "stopping",
    ask: name => `Stop ${name} for good? It cannot continue after that.`,
  },
  delete: { label: "Delete", effect: "Removes it with what it has learned.", fits: () => true, ask: name => `Delete ${name} with its learned model? This cannot be undone.` },
};

/** The commands for a job. For a command that cannot be undone, a confirmation replaces the buttons. */
export class Commands {
  #row = null;
  #key = "";
  #asked = null;
  #isSending = false;
  #buttons = element("div", { class: "buttons" });
  #report = element("p", { class: "report", role: "status" });

  constructor() {
    this.element = element("section", { class: "commands", "aria-label": "Commands" }, this.#buttons, this.#report);
    this.element.addEventListener("keydown", event => {
      if (event.key === "Escape" && this.#asked !== null) {
        this.#ask(null);
      }
    });
  }

  /** Shows the commands that fit a job. */
  show(row) {
    if (row.name !== this.#row?.name) {
      this.#asked = null;
      this.#tell("", false);
    }

    this.#row = row;
    this.#draw();
  }

  #draw() {
    const fitting = Object.keys(commands).filter(name => commands[name].fits(this.#row));
    const key = JSON.stringify([this.#row.name, this.#asked, fitting]);
    if (key === this.#key) {
      return;
    }

    this.#key = key;
    if (this.#asked === null) {
      this.#buttons.replaceChildren(...fitting.map(name => this.#button(commands[name].label, commands[name].effect, () => commands[name].ask ? this.#ask(name) : this.#send(name), name)));
      return;
    }

    const { label, ask } = commands[this.#asked];
    const no = this.#button("No, leave it", null, () => this.#ask(null));
    this.#buttons.replaceChildren(element("p", { class: "question" }, ask(this.#row.name)), this.#button(`Yes, ${label.toLowerCase()} it`, null, () => this.#send(this.#asked), "sure"), no);
    no.focus();
  }

  #ask(name) {
    const before = this.#asked;
    this.#asked = name;
    this.#tell("", false);
    this.#draw();
    if (name === null) {
      this.#buttons.querySelector(`[data-command="${before}"]`)?.focus();
    }
  }

  async #send(name) {
    if (this.#isSending) {
      return;
    }

    this.#isSending = true;
    this.#tell("Sending…", false);
    const problem = await controlJob(this.#row.name, name);
    this.#isSending = false;
    if (this.#asked !== null) {
      this.#ask(null);
    }

    this.#tell(problem ?? `The controller has taken it: ${commands[name].label.toLowerCase()}.`, problem !== null);
  }

  #button(label, effect, press, command = "") {
    const button = element("button", { type: "button", "data-command": command }, element("strong", {}, label), effect === null ? null : element("span", {}, effect));
    button.addEventListener("click", press);
    return button;
  }

  #tell(text, isProblem) {
    this.#report.classList.toggle("problem", isProblem);
    write(this.#report, text);
  }
}
