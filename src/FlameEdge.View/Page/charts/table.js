import { titleOf } from "./legend.js";
import { positionsOf, rangeAt, textsAt } from "./model.js";

// Spreadsheets treat such text as a formula, some even after their own separator. An apostrophe marks it as text.
const formula = /(^\s*|[;\t\r\n]\s*)(?=[=+\-@＝＋－＠])/g;

const rangeNames = { extremes: ["lowest", "highest"], usual: ["usual from", "usual to"] };

/** The values as CSV (RFC 4180), with all digits and times in UTC. */
export function tableOf(model) {
  const hasStates = model.bands.length + model.pins.length > 0 || Boolean(model.marked);
  const markAt = at => at >= model.marked?.[0] && at <= model.marked?.[1] ? ["marked"] : [];
  const columns = model.lines.flatMap(columnsOf);
  const heads = [model.isTime ? "time" : model.xName || "x", ...columns.map(({ head }) => head), ...hasStates ? ["state"] : []];
  const rows = positionsOf(model.lines.map(line => line.points)).map(at => [
    model.isTime ? new Date(at).toISOString() : String(at),
    ...columns.map(({ read }) => String(read(at) ?? "")),
    ...hasStates ? [cell([...textsAt(model, at), ...markAt(at)].join("; "))] : []]);
  return [heads.map(cell), ...rows].map(row => `${row.join(",")}\r\n`).join("");
}

/** The CSV file. It starts with a byte order mark, which Excel needs to read characters such as °. */
export const tableFile = model => new Blob(["\ufeff", tableOf(model)], { type: "text/csv;charset=utf-8" });

// Each value stands at its own time, also those of a second machine.
function columnsOf(line) {
  const values = new Map(line.points);
  const ranges = Object.entries(rangeNames).filter(([kind]) => line.areas[kind].length > 0).flatMap(([kind, names]) =>
    names.map((name, end) => ({ head: titleOf({ ...line, name: `${line.name} ${name}` }), read: at => rangeAt(line, kind, at)?.[end] })));
  return [{ head: titleOf(line), read: at => values.get(at) }, ...ranges];
}

function cell(text) {
  const harmless = text.replace(formula, "$1'");
  return /[",\r\n;\t]/.test(harmless) ? `"${harmless.replaceAll("\"", "\"\"")}"` : harmless;
}
