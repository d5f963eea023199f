// Figures and times as people read them. Times are local.

const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const fine = new Intl.NumberFormat("en", { maximumSignificantDigits: 4 });
const finer = [5, 6, 7, 8, 9].map(count => new Intl.NumberFormat("en", { maximumSignificantDigits: count }));
const minutes = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" });
const shortDays = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });
const days = new Intl.DateTimeFormat("sv-SE", { year: "numeric", month: "2-digit", day: "2-digit" });

/** A number of things. */
export const count = value => whole.format(value);

/** Four significant digits, but large values keep all whole digits, as a meter reading needs. */
export const digits = value => (Math.abs(value) < 1000 ? fine : whole).format(value);

/** A measured number with enough digits to show a difference of `step`. Without a step it has all that a float can have. */
export function exact(value, step = 0) {
  const count = Math.floor(Math.log10(Math.abs(value))) + 1 - Math.floor(Math.log10(step));
  return count > 4 && step < 1 ? finer[Math.min(finer.length - 1, count - 5)].format(value) : digits(value);
}

/** The step that shows a hundredth of the narrowest of these ranges `[low, high]`; 0 if none has a width. */
export function stepOf(...ranges) {
  const widths = ranges.map(range => range?.[1] - range?.[0]).filter(width => width > 0);
  return widths.length === 0 ? 0 : Math.min(...widths) / 100;
}

/** A share from 0 to 1. */
export const percent = value => `${Math.round(value * 100)} %`;

/** The time of day, with the date if it is not today. */
export const clock = text => timeOf(text, time => `${days.format(time)} ${minutes.format(time)}`);

/** The time of day, or only the date if it is not today. */
export const shortClock = text => timeOf(text, time => shortDays.format(time));

/** A class with the model's confidence; empty if there is no class. */
export const classOf = row => row.class === null || row.class === undefined ? "" : `${row.class}${typeof row.confidence === "number" ? ` ${percent(row.confidence)}` : ""}`;

/** A measured value with its unit. An agent has rounded what it shows, so only a value of the history needs a `step`. */
export const measured = (value, unit, step = 0) => typeof value === "number" ? `${exact(value, step)}${unit ? ` ${unit}` : ""}` : "–";

/** A device's states in the form of its values. They have a text in place of a number. */
export const statesOf = row => Object.entries(row.states ?? {}).map(([name, text]) => ({ name, text }));

// Other features, such as the kurtosis, do not have the unit of their field.
const withUnit = ["", " mean", " std", " min", " max", " rms", " peakToPeak"];

/** A value or a state with the name and the unit that people see. */
export function captioned(row, given) {
  const value = row.bearing && given.name.endsWith(" velocity") ? { ...given, unit: "mm/s" } : given;
  const [field, shown] = Object.entries(row.shown ?? {}).find(([name, { values }]) => (values ?? [name]).includes(value.name)) ?? [];
  if (field === undefined) {
    return { ...value, label: value.name };
  }

  const feature = value.name.slice(field.length);
  return { ...value, label: (shown.name ?? field) + feature, unit: value.unit ?? (withUnit.includes(feature) ? shown.unit : undefined) };
}

/** All measured values in one line. */
export const numbers = row => Object.entries(row.numbers ?? {})
  .map(([name, { value, unit, expected }]) =>
    `${name} ${measured(value, unit)}${typeof expected === "number" ? `, expected ${exact(expected)}` : ""}`)
  .join("; ");

/** A device's name. The only device of a dataset may have none, and then has the dataset's. */
export const nameOf = row => row.isGroup ? `All devices of ${row.dataset}` : row.name === "all" ? row.dataset : row.name;

/** A value's name in a list, without the suffix "mean". */
export const valueName = name => name.replace(/ mean$/, "");

/** A number with its noun, such as "1 row" or "58 rows". */
export const several = (number, noun) => `${count(number)} ${noun}${number === 1 ? "" : "s"}`;

/** Whether agents read two names as one class. */
export const isSameClass = (one, other) => one.normalize().toLowerCase() === other.normalize().toLowerCase();

/** Milliseconds of each unit in which agents write a length of time. */
export const units = { s: 1_000, min: 60_000, h: 3_600_000, days: 86_400_000 };

/** A duration in the largest unit that fits into it at least twice. */
export function duration(milliseconds) {
  const unit = Object.keys(units).findLast(name => milliseconds >= 2 * units[name]) ?? "s";
  return `${Math.floor(milliseconds / units[unit])} ${unit}`;
}

function timeOf(text, ofAnotherDay) {
  const time = new Date(text);

  // A message without its time arrives with the year 1.
  if (!text || !(time.getTime() > 0)) {
    return "";
  }

  return time.toDateString() === new Date().toDateString() ? minutes.format(time) : ofAnotherDay(time);
}
