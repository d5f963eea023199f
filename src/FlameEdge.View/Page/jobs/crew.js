// The state of a job's workers, combined from the job's plan, the agents' reports and the rounds.

/** Conditions of workers ordered with the most urgent first. */
export const conditions = {
  failed: { word: "failed", shape: "alarm", tone: "alarm" },
  refused: { word: "refused", shape: "alarm", tone: "alarm" },
  lost: { word: "lost", shape: "unknown", tone: "alarm" },
  unplaced: { word: "without a gateway", shape: "unknown", tone: "alarm" },
  unknown: { word: "unknown", shape: "unknown", tone: "warning" },
  waiting: { word: "waiting", shape: "waiting", tone: "warning" },
  starting: { word: "starting", shape: "running", tone: "active" },
  running: { word: "running", shape: "running", tone: "active" },
  paused: { word: "paused", shape: "paused", tone: "quiet" },
  done: { word: "done", shape: "ok", tone: "done" },
  ended: { word: "over", shape: "stopped", tone: "quiet" },
  unreported: { word: "not reported", shape: "silent", tone: "quiet" },
};

const ranks = Object.fromEntries(Object.keys(conditions).map((name, index) => [name, index]));
const names = new Intl.Collator("en", { numeric: true });

/** The workers of a job. */
export class Crew {
  #reports = new Map();
  #counted = new Map();

  /** The job's graph; null before it is known. */
  plan = null;

  /** Takes what agents report of their workers. */
  take(reports) {
    for (const report of reports) {
      if (report.isGone) {
        this.#reports.delete(report.name);
      } else {
        this.#reports.set(report.name, report);
      }
    }
  }

  /** Forgets the reports, because a new stream sends all of them. */
  forget() { this.#reports.clear(); }

  /** Records the workers that a round counted, because trainers do not report rounds themselves. */
  count(round) {
    for (const name of round.countedNames ?? []) {
      this.#counted.set(name, Math.max(round.round, this.#counted.get(name) ?? 0));
    }
  }

  /** True if the job is over, so its agents no longer report its workers. */
  hasEnded = false;

  /** The rounds start again. */
  restart() { this.#counted.clear(); }

  /** All workers, most urgent first. */
  get workers() {
    const placed = this.plan?.workers ?? [...this.#reports.values()].map(({ name, agent }) => ({ name, agent, role: name.replace(/_\d+$/, ""), groups: {} }));
    return placed.map(worker => {
      const report = this.#reports.get(worker.name);
      const condition = Object.hasOwn(conditions, report?.condition ?? "") ? report.condition : this.hasEnded ? "ended" : "unreported";
      const round = report?.round ?? this.#counted.get(worker.name) ?? null;
      return { ...worker, agent: report?.agent ?? worker.agent, condition, reason: report?.reason ?? "", round, known: report?.known };
    }).sort((one, other) => ranks[one.condition] - ranks[other.condition] || names.compare(one.name, other.name));
  }

  /** The name of a worker's agent, or the worker's own name if the agent is unknown. */
  deviceOf(name) {
    return this.#reports.get(name)?.agent ?? this.plan?.workers.find(worker => worker.name === name)?.agent ?? name;
  }
}

/** How many workers have each condition, the most urgent first. */
export const countsOf = workers => [...Map.groupBy(workers, worker => worker.condition)].map(([condition, all]) => ({ condition, number: all.length }));
