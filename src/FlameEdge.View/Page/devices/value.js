import { drawing, element, write } from "../base/dom.js";
import { captioned, measured, statesOf, stepOf, valueName } from "../base/words.js";

const width = 104;
const height = 28;
const edge = 3;

// The vertical range is at least this share of the value, so that noise looks flat.
const leastShare = 0.2;

/** A device's most unusual value, and its small curve. */
export class ValueCell {
  #name = element("span", { class: "value-name" });
  #number = element("span", { class: "number" });
  #area = drawing("path", { class: "area" });
  #line = drawing("path", { class: "line" });
  #end = drawing("path", { class: "end" });

  element = element("span", { class: "value" }, element("span", { class: "measure" }, this.#name, " ", this.#number),
    drawing("svg", { class: "curve", viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true" }, this.#area, this.#line, this.#end));

  /** @param row The device. @param curve What `Curves` has read of it. */
  show(row, curve) {
    const found = row.condition === "lost" ? undefined : row.values[0] ?? predictedOf(row) ?? statesOf(row)[0];
    const first = found && captioned(row, found);
    const signal = curve?.answer?.signals.find(({ name }) => name === first?.name);
    const points = (signal?.values ?? []).flatMap((y, index) =>
      y === null ? [] : [...swingOf(y, signal.extremes?.[index]), y].map(end => [Date.parse(curve.answer.times[index]), end]));

    // A state arrives once a minute, so it may be newer or older than the curve.
    const heard = Date.parse(row.heard);
    if (points.length > 0 && heard > points.at(-1)[0] && typeof first.value === "number") {
      points.push([heard, first.value]);
    }

    const last = points.at(-1)?.[1] ?? first?.value;
    const step = last === first?.value ? 0 : stepOf(signal.usual) || stepOf(endsOf(points.map(([, y]) => y)));
    write(this.#name, first ? valueName(first.label) : "");
    write(this.#number, first ? first.text ?? measured(last, first.unit, step) : "");
    this.element.title = curve?.problem ? `The curve cannot be read. ${curve.problem}` : first?.name ?? "";
    this.#draw(placesOf(points, signal?.usual ?? []));
  }

  #draw(places) {
    const line = places.length === 0 ? "" : `M${places.join("L")}`;
    this.#line.setAttribute("d", line);
    this.#area.setAttribute("d", places.length < 2 ? "" : `${line}V${height}H${edge}Z`);
    this.#end.setAttribute("d", places.length === 0 ? "" : `M${places.at(-1)}h0`);
  }
}

const predictedOf = row => Object.entries(row.numbers ?? {}).map(([name, number]) => ({ ...number, name }))[0];

const endsOf = values => [Math.min(...values), Math.max(...values)];

// The line goes from a mean to both its extremes, so that it shows a peak.
const swingOf = (mean, extremes) => extremes?.[0] < extremes?.[1] ? [mean, ...extremes] : [];

function placesOf(points, usual) {
  const [low, high] = endsOf([...points.map(([, y]) => y), ...usual]);
  const middle = (low + high) / 2;
  const span = Math.max(high - low, Math.abs(middle) * leastShare) || 1;
  const length = points.at(-1)?.[0] - points[0]?.[0];
  return points.map(([at, y]) => [
    edge + (length > 0 ? (at - points[0][0]) / length : 1) * (width - 2 * edge),
    height / 2 - (y - middle) / span * (height - 2 * edge),
  ].map(place => place.toFixed(1)).join(" "));
}
