import { element } from "../base/dom.js";
import { count, digits } from "../base/words.js";
import { Chart } from "../charts/chart.js";
import { share } from "./figures.js";
import { redraw, table } from "./table.js";
import { reasonsOf } from "./verdicts.js";

const mostListed = 30;
const mostNamed = 8;
const mostMetrics = 16;

const metricOf = (round, name) => Object.hasOwn(round.metrics ?? {}, name) ? round.metrics[name] : null;
const plain = value => typeof value === "number" ? digits(value) : "–";

// The score in the table of rounds. An own loop may give other numbers in place of an accuracy.
function scoreOf(rounds, metrics) {
  const has = key => rounds.some(round => typeof round[key] === "number");
  if (has("accuracy") || (metrics.length === 0 && !has("loss"))) {
    return { name: "Accuracy", of: round => share(round.accuracy) };
  }

  return metrics.length > 0
    ? { name: metrics[0], of: round => plain(metricOf(round, metrics[0])) }
    : { name: "Loss", of: round => plain(round.loss) };
}

/** The rounds of a job: accuracy and loss as a chart, and who was counted. */
export class Rounds {
  #rounds = new Map();
  #list = element("div", {});
  #problem = element("p", { class: "note" });

  /** @param job Name of the job, for saved files. */
  constructor(job) {
    this.chart = new Chart({ title: "Accuracy and loss by round", name: `${job}-rounds` });
    this.progress = element("section", {}, this.chart.element, this.#problem);
    this.element = element("section", { class: "panel wide" }, element("h3", {}, "Who was counted"), this.#list);
  }

  get isEmpty() { return this.#rounds.size === 0; }

  /** Takes new and changed rounds. If `isWhole` is true, they replace all known rounds. */
  take(rounds, isWhole) {
    if (isWhole) {
      this.#rounds.clear();
    }

    for (const round of rounds) {
      this.#rounds.set(round.round, round);
    }
  }

  /** Draws the rounds. `problem` explains why older rounds are missing; null if they are there. `classes` are the newest scores. */
  show(deviceOf, problem, classes) {
    const rounds = [...this.#rounds.values()].sort((one, other) => one.round - other.round);
    const line = (name, unit, value) => ({ name, unit, panel: name, points: rounds.map(round => [round.round, value(round) ?? null]) });
    const lines = [line("Accuracy", "%", round => typeof round.accuracy === "number" ? round.accuracy * 100 : null), line("Loss", "", round => round.loss)];
    const metrics = [...new Set(rounds.flatMap(round => Object.keys(round.metrics ?? {})))].sort().slice(0, mostMetrics);
    lines.push(...metrics.map(name => line(name, "", round => metricOf(round, name))));
    const scored = classes.reduce((sum, one) => sum + one.rows, 0);
    if (scored > 0) {
      const level = Math.max(...classes.map(one => one.rows)) / scored * 100;
      lines.splice(1, 0, { ...line("Most frequent class", "%", () => level), panel: "Accuracy" });
    }

    this.chart.show({ x: "number", xName: "Round", lines: lines.filter(({ points }) => points.some(([, y]) => y !== null)) });
    this.#problem.textContent = problem === null ? "" : `Rounds before the dashboard's start cannot be read: ${problem}`;

    if (rounds.length === 0) {
      this.#list.replaceChildren(element("p", {}, "No round is over yet."));
      return;
    }

    const score = scoreOf(rounds, metrics);
    const scoreText = round => `${score.of(round)}${round.coverage ?? ""}`;
    const rows = this.#stretches(rounds.slice(-mostListed), deviceOf).reverse().map(({ first, last, counted, reasons }) => [
      first === last ? `Round ${count(first.round)}` : `Rounds ${count(first.round)} to ${count(last.round)}`,
      scoreText(first) === scoreText(last) ? scoreText(last) : `${scoreText(first)} to ${scoreText(last)}`,
      typeof last.seconds === "number" ? `${digits(last.seconds)}\u00a0s` : "–",
      counted,
      reasons.length === 0 ? "" : element("ul", {}, ...reasons.map(reason => element("li", {}, reason))),
    ]);
    redraw(this.#list, table("Rounds, the newest first", ["Rounds", score.name, "The last took", "Counted", "Not counted"], rows));
  }

  // Consecutive rounds with the same counted workers share one line.
  #stretches(rounds, deviceOf) {
    const stretches = [];
    for (const round of rounds) {
      const counted = this.#counted(round, deviceOf);
      const tooFew = round.isComplete === false ? ["Too few updates: the model stayed as it was."] : [];
      const reasons = [...tooFew, ...reasonsOf(round, deviceOf)];
      const key = JSON.stringify([counted, reasons]);
      const former = stretches.at(-1);
      if (former?.key === key && former.last.round === round.round - 1) {
        former.last = round;
      } else {
        stretches.push({ key, first: round, last: round, counted, reasons });
      }
    }

    return stretches;
  }

  #counted(round, deviceOf) {
    const names = [...new Set((round.countedNames ?? []).map(deviceOf))].sort();
    const number = typeof round.workers === "number" ? `${count(round.counted)} of ${count(round.workers)}` : count(names.length);
    return names.length > 0 && names.length <= mostNamed ? `${number}: ${names.join(", ")}` : number;
  }
}
