import { save } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { Stream } from "../base/stream.js";
import { count } from "../base/words.js";
import { JobRow } from "./row.js";
import { choices, compare } from "./states.js";
import { Submission } from "./submission.js";

const sortEvery = 1_000;

// If no job arrives within this time, the page reports that there are none.
const patience = 3_000;

/** All jobs, those that need attention first. */
export class JobsView {
  element = document.getElementById("jobs-view");
  #jobs = new Map();
  #rows = new Map();
  #stream = null;
  #timer = 0;
  #openedAt = 0;
  #isWhole = false;
  #choice = "all";
  #choices = new Map();
  #words = element("input", { type: "search", autocomplete: "off", spellcheck: "false", placeholder: "name or reason" });
  #shown = element("p", { class: "shown", role: "status" });
  #list = element("ol", { class: "jobs", role: "list", "aria-label": "Jobs, those that need attention first" });

  constructor() {
    const heads = Object.entries({ state: "State", name: "Job", why: "Why", progress: "Rounds", score: "Accuracy", workers: "Workers" }).map(([name, text]) => element("span", { class: name }, text));
    const form = element("form", { class: "filter", role: "search", "aria-label": "Jobs" },
      element("fieldset", {}, element("legend", { class: "unseen" }, "Show"), ...Object.keys(choices).map(name => this.#addChoice(name))),
      element("label", { class: "find" }, "Find ", this.#words));
    form.addEventListener("submit", event => event.preventDefault());
    this.#words.addEventListener("input", () => this.#limit());
    this.element.append(new Submission(this.element).element, form, this.#shown, element("div", { class: "job-heads", "aria-hidden": "true" }, ...heads), this.#list);
  }

  /** Opens the view with the URL's parameters. */
  open(parts) {
    this.#choice = Object.hasOwn(choices, parts.get("show") ?? "") ? parts.get("show") : "all";
    this.#choices.get(this.#choice).input.checked = true;
    this.#words.value = parts.get("find") ?? "";
    if (this.#stream === null) {
      this.#openedAt = performance.now();
      this.#stream = new Stream("api/jobs", {
        open: () => this.#isWhole = true,
        lost: () => {},
        status: () => this.#draw(),
        jobs: rows => this.#take(rows),
      });
    }

    this.#draw();
  }

  /** Called when another view is shown. */
  close() {
    this.#stream?.end();
    this.#stream = null;
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /** This view ignores changes of devices. */
  changed() {}

  #take(rows) {
    if (this.#isWhole) {
      this.#jobs.clear();
      this.#isWhole = false;
    }

    for (const row of rows) {
      if (row.state === "gone") {
        this.#jobs.delete(row.name);
      } else {
        this.#jobs.set(row.name, row);
      }
    }

    this.#timer ||= setTimeout(() => this.#draw(), this.#list.childElementCount === 0 ? 0 : sortEvery);
  }

  #limit() {
    save({ jobs: "all", show: this.#choice === "all" ? "" : this.#choice, find: this.#words.value.trim() });
    this.#draw();
  }

  #draw() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    const words = this.#words.value.toLowerCase().split(/\s+/).filter(Boolean);
    const all = [...this.#jobs.values()].sort(compare);
    const wanted = all.filter(row => choices[this.#choice].holds(row) && words.every(word => `${row.name} ${row.reason}`.toLowerCase().includes(word)));
    for (const [name, { figure, label, choice }] of this.#choices) {
      const number = all.filter(choices[name].holds).length;
      write(figure, count(number));
      write(label, number === 1 ? choices[name].one : choices[name].label);
      choice.classList.toggle("none", number === 0);
    }

    this.#place(all, new Set(wanted));
    write(this.#shown, all.length > 0
      ? wanted.length === 0 ? "No job fits. Change what is shown, or what to find." : `${count(wanted.length)} of ${count(all.length)} shown, those that need attention first`
      : performance.now() - this.#openedAt < patience ? "Reading the jobs…" : "No jobs. If there should be some, check that the controller runs, and that the dashboard's MQTT user may read jobs.");
  }

  // A row keeps its element, so that the focus stays. No row moves under a pointer or a focus.
  #place(all, wanted) {
    for (const [name, row] of this.#rows) {
      if (!this.#jobs.has(name)) {
        row.element.remove();
        this.#rows.delete(name);
      }
    }

    const isHeld = this.#list.matches(":hover") || this.#list.contains(document.activeElement);
    let next = this.#list.firstElementChild;
    for (const job of all) {
      const known = this.#rows.get(job.name);
      const row = known ?? new JobRow(job.name);
      this.#rows.set(job.name, row);
      row.update(job);
      row.element.hidden = !wanted.has(job);
      if (row.element === next) {
        next = next.nextElementSibling;
      } else if (known === undefined || !isHeld) {
        this.#list.insertBefore(row.element, next);
      }
    }
  }

  #addChoice(name) {
    const input = element("input", { type: "radio", name: "jobs-shown", value: name });
    const [figure, label] = [element("strong", {}, "–"), element("span", {}, choices[name].label)];
    const choice = element("label", { class: "choice", "data-condition": name === "urgent" ? "alarm" : name }, input, figure, " ", label);
    input.addEventListener("change", () => {
      this.#choice = name;
      this.#limit();
    });
    this.#choices.set(name, { choice, input, figure, label });
    return choice;
  }
}
