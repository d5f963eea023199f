// The names and icons of job states, and the order of jobs.

/** States ordered with the most urgent first. Each has a word, a shape and a tone. */
export const states = {
  failed: { word: "Failed", shape: "alarm", tone: "alarm" },
  refused: { word: "Refused", shape: "alarm", tone: "alarm" },
  unknown: { word: "Unknown", shape: "unknown", tone: "warning" },
  waiting: { word: "Waiting", shape: "waiting", tone: "warning" },
  running: { word: "Running", shape: "running", tone: "active" },
  deploying: { word: "Starting", shape: "running", tone: "active" },
  submitted: { word: "Submitted", shape: "running", tone: "active" },
  stopping: { word: "Stopping", shape: "running", tone: "active" },
  paused: { word: "Paused", shape: "paused", tone: "quiet" },
  completed: { word: "Done", shape: "ok", tone: "done" },
  stopped: { word: "Stopped", shape: "stopped", tone: "quiet" },
};

const urgent = ["failed", "refused", "unknown", "waiting"];
const ended = ["completed", "stopped", "failed", "refused"];
const ranks = Object.fromEntries(Object.keys(states).map((state, index) => [state, index]));
const names = new Intl.Collator("en", { numeric: true });

/** What the list can be limited to. */
export const choices = {
  all: { label: "jobs", one: "job", holds: () => true },
  urgent: { label: "need attention", one: "needs attention", holds: needsAttention },
  active: { label: "active", one: "active", holds: row => !hasEnded(row) },
  ended: { label: "ended", one: "ended", holds: hasEnded },
};

export const stateOf = row => states[row.state] ?? states.unknown;

/** True if the job has ended and runs again only if a person starts it. */
export function hasEnded(row) {
  return ended.includes(row.state);
}

/** Whether a job runs, or will run again by itself. */
export function goesOn(row) {
  return row.state !== "gone" && (!hasEnded(row) || (row.state !== "stopped" && Boolean(row.nextRun ?? row.trial)));
}

/** Whether people should look at a job: it does not go on by itself, or workers are missing. */
export function needsAttention(row) {
  return urgent.includes(row.state) || (row.missing > 0 && !ended.includes(row.state));
}

/** Those that need attention first, then active ones, then those that have ended; equal ones by name. */
export function compare(one, other) {
  return needsAttention(other) - needsAttention(one) || (ranks[one.state] ?? 0) - (ranks[other.state] ?? 0) || names.compare(one.name, other.name);
}

/** Why a job has its state, in words. */
export const whyOf = row => row.reason || (row.missing > 0 && !hasEnded(row) ? `${row.missing} ${row.missing === 1 ? "worker does" : "workers do"} nothing at present` : "");
