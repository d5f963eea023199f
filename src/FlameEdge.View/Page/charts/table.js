import { titleOf } from "./legend.js";
import { textsAt } from "./model.js";

// Spreadsheets treat such text as a formula, some even after their own separator. An apostrophe marks it as text.
const formula = /(^\s*|[;\t\r\n]\s*)(?=[=+\-@＝＋－＠])/g;

/** The values as CSV (RFC 4180), with all digits and times in UTC. */
export function tableOf(model) {
  const hasStates = model.bands.length + model.pins.length > 0;
  const heads = [model.isTime ? "time" : model.xName || "x", ...model.lines.map(titleOf), ...hasStates ? ["state"] : []];
  const rows = model.stops.map(at => [
    model.isTime ? new Date(at).toISOString() : String(at),
    ...model.lines.map(line => String(line.values.get(at) ?? "")),
    ...hasStates ? [cell(textsAt(model, at).join("; "))] : []]);
  return [heads.map(cell), ...rows].map(row => `${row.join(",")}\r\n`).join("");
}

/** The CSV file. It starts with a byte order mark, which Excel needs to read characters such as °. */
export const tableFile = model => new Blob(["\ufeff", tableOf(model)], { type: "text/csv;charset=utf-8" });

function cell(text) {
  const harmless = text.replace(formula, "$1'");
  return /[",\r\n;\t]/.test(harmless) ? `"${harmless.replaceAll("\"", "\"\"")}"` : harmless;
}
