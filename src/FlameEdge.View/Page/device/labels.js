import { element } from "../base/dom.js";
import { table } from "../base/table.js";
import { clock, count, duration, several } from "../base/words.js";
import { periodOf } from "./bands.js";

/** The labels that people have given in the chart's time: counted by class, and listed. */
export class Labels {
  #key = "";

  element = element("section", { class: "labels", hidden: "" });

  /** @param chosen Called with the time of a label that people want to see. */
  constructor(chosen) {
    this.chosen = chosen;
  }

  show(labels) {
    const key = JSON.stringify(labels);
    if (key === this.#key) {
      return;
    }

    const sums = [...Map.groupBy(labels, label => label.class)]
      .map(([name, some]) => `${several(some.reduce((sum, label) => sum + label.rows, 0), "row")} of ${name}`);
    this.#key = key;
    this.element.hidden = labels.length === 0;
    this.element.replaceChildren(
      element("h3", {}, `Labels in this time: ${sums.join(", ")}`),
      table(["Label", "From", "Length", "Rows"], labels.toReversed().map(label => this.#rowOf(label))));
  }

  #rowOf(label) {
    const [from, to] = periodOf(label);
    const button = element("button", { type: "button", title: "Marks this time and shows it in the chart" }, label.class);
    button.addEventListener("click", () => this.chosen([from, to]));
    return [button, clock(label.from), duration(to - from), count(label.rows)];
  }
}
