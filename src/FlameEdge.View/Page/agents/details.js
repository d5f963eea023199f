import { linkTo } from "../base/address.js";
import { element } from "../base/dom.js";
import { facts, table } from "../base/table.js";
import { clock, count, digits, several } from "../base/words.js";

const byteUnits = { GB: 1e9, MB: 1e6, kB: 1e3 };

/** The details of an opened agent row. @param watched Number of its devices by dataset. */
export function detailsOf(agent, watched) {
  const alerts = element("ul", { class: "alerts" }, ...agent.alerts.map(text => element("li", {}, text)));
  return [
    element("div", { class: "needs" },
      agent.alerts.length > 0 ? section("Alerts", alerts) : null,
      section("Datasets", ...datasetsOf(agent, watched)),
      section("Jobs", ...workOf(agent))),
    element("div", { class: "facts" }, factsOf(agent)),
    element("section", { class: "log" }, element("h3", {}, "Last log lines"), logOf(agent)),
  ];
}

const section = (title, ...parts) => element("section", {}, element("h3", {}, title), ...parts);
const note = text => element("p", { class: "note" }, text);

function datasetsOf({ name: agent, datasets, moreDatasets }, watched) {
  const devicesOf = name => watched.has(name)
    ? element("a", { href: linkTo({ find: `${agent}/${name}/` }) }, count(watched.get(name)))
    : "–";
  const rows = datasets.map(dataset => [dataset.name, devicesOf(dataset.name), rowsOf(dataset)]);
  return [
    rows.length === 0 ? note("It has no datasets.") : table(["Dataset", "Devices", "Rows"], rows),
    moreDatasets > 0 ? note(`It has ${count(moreDatasets)} more.`) : null,
  ];
}

function rowsOf({ rows, classes, waiting }) {
  const labelled = Object.entries(classes ?? {}).filter(([, number]) => number > 0).map(([name, number]) => `${count(number)} of ${name}`);
  return labelled.join(", ") || waiting || (typeof rows === "number" ? count(rows) : "–");
}

function workOf({ condition, work, workers }) {
  const none = condition === "unknown" ? "It has not reported yet." : "It runs no job.";
  const rows = work.map(({ job, worker, phase, round, reason }) => [
    element("a", { href: linkTo({ job }) }, job),
    worker,
    [phase, round ? `round ${count(round)}` : "", reason].filter(Boolean).join(", "),
  ]);
  return [
    workers === 0 ? note(none) : table(["Job", "Worker", "State"], rows),
    workers > work.length ? note(`It has ${several(workers, "worker")} in all.`) : null,
  ];
}

function factsOf({ version, hardware, bytesToday, isMetered }) {
  return facts([
    ["Program", version],
    ["Machine", hardware.model],
    ["System", hardware.system],
    ["Hardware", `${several(hardware.cores, "core")} (${hardware.architecture}), ${bytes(hardware.memoryBytes)}`],
    ["Disk at start", `${bytes(hardware.freeStorageBytes)} free`],
    ["Traffic today", `${bytes(bytesToday)}${isMetered ? ", metered" : ""}`],
  ]);
}

function logOf({ log, isMetered }) {
  const lineOf = ({ time, text, isProblem }) =>
    element("li", isProblem ? { class: "problem" } : {}, element("time", { datetime: time }, clock(time)), element("span", {}, text));
  const why = isMetered ? "Its line is metered, so it sends only the lines of jobs." : "The agent has reported no lines.";
  return log.length > 0 ? element("ol", {}, ...log.map(lineOf)) : note(`${why} Its whole log is on the gateway.`);
}

function bytes(number) {
  const [unit, size] = Object.entries(byteUnits).find(([, least]) => number >= least) ?? ["bytes", 1];
  return `${digits(Number((number / size).toPrecision(3)))} ${unit}`;
}
