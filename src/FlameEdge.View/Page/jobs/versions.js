import { Actions } from "../base/actions.js";
import { element } from "../base/dom.js";
import { clock, count } from "../base/words.js";
import { download } from "./download.js";
import { scoreOf } from "./figures.js";
import { redraw, table } from "./table.js";

/** The models that the runs of a job have left. */
export class Versions {
  #key = "";
  #actions = new Actions();
  #content = element("div", {});
  element = element("section", { class: "panel wide versions", hidden: "" },
    element("h3", {}, "Versions"), this.#content, this.#actions.report);

  /** Shows a job's current state. */
  show({ name, versions = [], versionCount = 0 }) {
    const key = JSON.stringify([versions, versionCount]);
    if (key === this.#key) {
      return;
    }

    this.#key = key;
    this.element.hidden = versionCount === 0;
    const isShown = [true, true, true, true, versions.some(one => one.group), versions.some(one => Number.isInteger(one.gateways)), true];
    const shown = cells => cells.filter((_, column) => isShown[column]);
    const heads = shown(["Version", "State", "Time", "Score", "Group", "Gateways", "Model"]);
    const cellsOf = one => shown([
      one.name, one.state, one.time ? clock(one.time) : "–", scoreOf(one), one.group ?? "–", count(one.gateways ?? 0), this.#buttonOf(one),
    ]);
    const rest = `The job has ${count(versionCount)} versions. 'flame-edge job show ${name}' lists all.`;
    redraw(this.#content,
      versions.length === 0 ? null : table("Versions", heads, versions.map(cellsOf)),
      versionCount > versions.length ? element("p", { class: "note" }, rest) : null);
  }

  #buttonOf({ name }) {
    const button = this.#actions.button({ label: "Download", ...download(name, "onnx") });
    button.setAttribute("aria-label", `Download ${name}`);
    return element("div", { class: "buttons" }, button);
  }
}
