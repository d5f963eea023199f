import { linkTo } from "../base/address.js";
import { element, shape, write } from "../base/dom.js";
import { Stream } from "../base/stream.js";
import { clock, count } from "../base/words.js";
import { Commands } from "./commands.js";
import { Crew } from "./crew.js";
import { Events } from "./events.js";
import { scoreOf } from "./figures.js";
import { Graph } from "./graph.js";
import { Help } from "./help.js";
import { Knowledge } from "./knowledge.js";
import { Result } from "./result.js";
import { Rounds } from "./rounds.js";
import { sitesOf } from "./sites.js";
import { hasEnded, stateOf } from "./states.js";
import { Versions } from "./versions.js";
import { Workers } from "./workers.js";

const drawEvery = 500;
const names = new Intl.Collator("en", { numeric: true });

/** One job: its state, its workers, its rounds, and what people can do with it. */
export class JobView {
  element = document.getElementById("job-view");
  #name = "";
  #stream = null;
  #timer = 0;

  /** @param fleet All devices, for the machines of each gateway. */
  constructor(fleet) {
    this.fleet = fleet;
  }

  /** Shows the job that the address names. */
  open(parts) {
    if (parts.get("job") === this.#name && this.#stream !== null) {
      return;
    }

    this.close();
    this.#name = parts.get("job");
    this.#build();
    this.#stream = new Stream(`api/job?name=${encodeURIComponent(this.#name)}`, {
      open: () => {
        Object.assign(this, { isNew: true, problems: {} });
        this.crew.forget();
      },
      lost: () => {},
      status: () => {},
      job: row => this.#take(row),
      plan: plan => this.#change(() => this.crew.plan = plan),
      workers: workers => this.#change(() => this.crew.take(workers)),
      changes: changes => this.#change(() => this.#takeChanges(changes)),
      problems: problems => this.#change(() => this.problems = problems),
    });
  }

  /** Called when another view is shown. */
  close() {
    this.#stream?.end();
    this.#stream = null;
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /** Called when devices have changed. */
  changed() {
    if (this.#stream !== null && !this.knowledge.element.hidden) {
      this.#change(() => {});
    }
  }

  #build() {
    Object.assign(this, {
      row: null, wasThere: false, isNew: false, problems: {}, crew: new Crew(), commands: new Commands(), graph: new Graph(),
      workers: new Workers(), rounds: new Rounds(this.#name), help: new Help(), events: new Events(),
    });
    this.knowledge = new Knowledge();
    this.result = new Result();
    this.versions = new Versions();
    this.state = element("span", {});
    this.shape = shape("running");
    this.why = element("p", { class: "why" });
    this.facts = element("dl", { class: "facts" });
    this.note = element("p", { class: "note" });
    this.missing = element("p", { class: "report problem", hidden: "" }, `There is no job ${this.#name}. It may have been deleted.`);
    this.places = element("section", { class: "panel" }, element("h3", {}, "Who works where"), this.graph.element, this.note, this.workers.element);
    this.body = element("div", { class: "panels", hidden: "" },
      this.knowledge.element, this.help.element, this.result.element, this.versions.element,
      this.places, element("div", { class: "side" }, this.rounds.progress), this.rounds.element, this.events.element);
    this.element.replaceChildren(
      element("p", {}, element("a", { href: linkTo({ jobs: "all" }) }, "All jobs")),
      element("div", { class: "job-title" }, element("h2", {}, this.#name), element("p", { class: "state" }, this.shape, this.state)),
      this.missing, this.why, this.facts, this.commands.element, this.body);
    this.commands.element.hidden = true;
  }

  #take(row) {
    const isGone = row.state === "gone";
    this.row = isGone ? null : row;
    this.wasThere ||= !isGone;
    this.missing.hidden = !isGone;
    this.body.hidden = isGone;
    this.commands.element.hidden = isGone;
    const { word, shape: name, tone } = isGone
      ? { word: this.wasThere ? "Deleted" : "Not found", shape: "stopped", tone: "quiet" }
      : stateOf(row);
    this.element.dataset.tone = tone;
    this.shape.firstChild.setAttribute("href", `#shape-${name}`);
    write(this.state, word);
    write(this.why, isGone ? "" : row.reason);
    const hasScore = (row.accuracy ?? row.errors ?? row.scores) !== undefined;
    const scoredRows = row.evaluationRows ? ` on ${count(row.evaluationRows)} rows` : "";
    this.#showFacts(isGone ? [] : [
      ["Round", row.round > 0 ? `${count(row.round)} of ${count(row.rounds)}` : null],
      [row.errors ? "Errors" : row.scores ? "Scores" : "Accuracy", hasScore ? scoreOf(row, scoredRows) : null],
      ["Measured for", hasScore ? row.scoredVersion : null],
      ["Workers", hasEnded(row) ? null : Object.entries(row.workers).map(([phase, number]) => `${count(number)} ${phase}`).join(", ")],
      ["Run", row.run ? `${row.run}${row.nextRun ? `, the next one at ${clock(row.nextRun)}` : ""}` : null],
      ["On live data", row.model],
      ["On trial", row.trial],
    ]);
    if (!isGone) {
      this.commands.show(row);
      this.result.show(row);
      this.versions.show(row);
      this.#change(() => this.crew.hasEnded = hasEnded(row));
    }
  }

  #showFacts(facts) {
    const known = facts.filter(([, value]) => value);
    const key = JSON.stringify(known);
    if (this.facts.dataset.key !== key) {
      this.facts.dataset.key = key;
      this.facts.replaceChildren(...known.map(([name, value]) => element("div", {}, element("dt", {}, name), element("dd", {}, value))));
    }
  }

  #takeChanges({ isWhole, rounds, events, help }) {
    const { isNew } = this;
    this.isNew = false;
    this.rounds.take(rounds, isWhole || isNew);
    if (isWhole) {
      this.crew.restart();
    }

    rounds.forEach(round => this.crew.count(round));
    if (events.length > 0 || isNew) {
      this.events.take(events, isNew);
    }

    this.help.take(help, isWhole || isNew);
  }

  // Combines many changes into one redraw.
  #change(take) {
    take();
    this.#timer ||= setTimeout(() => {
      this.#timer = 0;
      this.#draw();
    }, this.crew.plan === null ? 0 : drawEvery);
  }

  #draw() {
    const deviceOf = name => this.crew.deviceOf(name);
    const { workers } = this.crew;
    const isLive = this.row?.isLive === true || workers.some(worker => worker.known);
    const isCanoe = isLive || this.crew.plan?.isCanoe === true || !this.help.isEmpty;
    this.graph.element.hidden = isCanoe;
    this.graph.show(this.crew);
    this.workers.show(this.crew);
    this.note.hidden = isCanoe;
    write(this.note, this.crew.plan !== null ? "" : this.problems.plan ? `The graph cannot be shown: ${this.problems.plan}` : "Reading the graph…");
    this.rounds.progress.hidden = this.rounds.element.hidden = isCanoe && this.rounds.isEmpty;
    if (!this.rounds.progress.hidden) {
      this.rounds.show(deviceOf, this.problems.rounds ?? null, this.row?.classes ?? []);
    }

    this.help.element.hidden = !isCanoe;
    if (isCanoe) {
      this.help.show(deviceOf);
    }

    // Packets do not show what a live site has removed since, so only its own report counts.
    this.knowledge.element.hidden = !isCanoe || (this.crew.hasEnded && (isLive || this.help.loans.length === 0));
    if (!this.knowledge.element.hidden) {
      this.knowledge.show(sitesOf(this.crew, this.help.loans, this.#machines(), this.row?.isLive), isLive ? workers : []);
    }
  }

  // Returns a function that names the machines of a worker. A job names an agent's dataset by itself, or with the agent's name.
  #machines() {
    const ofAgent = Map.groupBy([...this.fleet.rows].filter(row => !row.isGroup), row => row.agent);
    return ({ agent, dataset }) => (ofAgent.get(agent) ?? [])
      .filter(row => [row.dataset, `${row.dataset}-${agent}`].includes(dataset) || row.dataset === this.#name)
      .map(row => row.name).sort(names.compare);
  }
}
