import { digits } from "../base/words.js";

const oneDigit = new Intl.NumberFormat("en", { minimumFractionDigits: 1, maximumFractionDigits: 1 });
const sizes = ["bytes", "KB", "MB", "GB", "TB"];

/** A share from 0 to 1, precise enough to distinguish consecutive rounds. */
export const share = value => typeof value === "number" ? `${oneDigit.format(value * 100)} %` : "–";

/** A number of bytes as people read it. */
export function size(bytes) {
  let [value, unit] = [bytes, 0];
  while (value >= 1000 && unit < sizes.length - 1) {
    value /= 1000;
    unit++;
  }

  return `${digits(value)} ${sizes[unit]}`;
}

/** How good a job's model is. `rows` follows the figures. A score of only some trainers says so. */
export const scoreOf = (row, rows = "") =>
  `${row.errors ?? row.scores ?? share(row.accuracy)}${rows}${row.coverage ?? ""}`;

/** Several names, the first ones in full. */
export function some(names, most = 5) {
  return names.length <= most ? names.join(", ") : `${names.slice(0, most).join(", ")} and ${names.length - most} more`;
}
