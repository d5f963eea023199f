import { element, write } from "../base/dom.js";
import { fetchModel } from "../base/requests.js";
import { count } from "../base/words.js";
import { saveAs } from "../charts/saving.js";
import { share, some } from "./figures.js";
import { redraw, table } from "./table.js";

/** What a job has learned: its recall by class, the features that mattered, and its model as a file. */
export class Result {
  #name;
  #content = element("div", {});
  #importance = element("div", { class: "importance" });
  #report = element("p", { class: "report", role: "status" });
  #button = element("button", { type: "button" },
    element("strong", {}, "Download the model"), element("span", {}, "An ONNX file, for 'flame-edge model predict' and ONNX Runtime."));
  #headerButton = element("button", { type: "button" },
    element("strong", {}, "Download a C header"), element("span", {}, "The same model for a microcontroller, such as an ESP32."));

  /** @param name Name of the job. */
  constructor(name) {
    this.#name = name;
    this.element = element("section", { class: "panel wide result", hidden: "" },
      element("h3", {}, "What it has learned"), this.#content, this.#importance,
      element("div", { class: "buttons" }, this.#button, this.#headerButton), this.#report);
    this.#button.addEventListener("click", () => this.#download(this.#button, "onnx", "onnx"));
    this.#headerButton.addEventListener("click", () => this.#download(this.#headerButton, "c", "h"));
  }

  /** Shows a job's current state. */
  show(row) {
    this.element.hidden = row.round === 0 && !row.model && !row.versionCount;
    const classes = row.classes ?? [];
    const untested = classes.filter(one => one.rows === 0).map(one => one.name);
    const rows = classes.map(one => one.rows === 0
      ? [one.name, row.pooled ? "not shown" : "not tested", "", "0"]
      : [one.name, share(one.recall), share(one.precision), count(one.rows)]);
    const warning = row.pooled
      ? `Small classes: ${count(row.pooled[0])} of ${count(row.pooled[1])} rows were right. `
        + "Their gateways scored too few rows to show them, so the table and its precision leave them out."
      : `${some(untested)} ${untested.length === 1 ? "was" : "were"} not tested: no test row has such a label.`;
    redraw(this.#content,
      rows.length === 0 ? null : table("Scores by class", ["Class", "Recall", "Precision", "Test rows"], rows),
      untested.length === 0 && !row.pooled ? null : element("p", { class: "untested" }, warning));
    this.#showImportance((row.importance ?? []).filter(one => one.share > 0));
  }

  #showImportance(features) {
    const rows = features.map(one => [one.feature, share(one.share)]);
    const question = "Are these known when you predict? If not, remove them from the datasets.";
    redraw(this.#importance, ...rows.length === 0 ? [] : [
      table("What the trees learned most from", ["The trees learned most from", "Share"], rows),
      element("p", { class: "note" }, question),
    ]);
  }

  async #download(button, format, ending) {
    button.disabled = true;
    this.#tell("Fetching the model…", false);
    const { answer, problem } = await fetchModel(this.#name, format);
    button.disabled = false;
    this.#tell(problem ?? "", problem !== null);
    if (problem === null) {
      saveAs(this.#name, answer.type === "application/x-safetensors" ? "safetensors" : ending, answer);
    }
  }

  #tell(text, isProblem) {
    this.#report.classList.toggle("problem", isProblem);
    write(this.#report, text);
  }
}
