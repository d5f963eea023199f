import { Actions } from "../base/actions.js";
import { element } from "../base/dom.js";
import { count } from "../base/words.js";
import { download } from "./download.js";
import { share, some } from "./figures.js";
import { redraw, table } from "./table.js";

/** What a job has learned: its recall by class, the features that mattered, and its model as a file. */
export class Result {
  #key = "";
  #actions = new Actions();
  #content = element("div", {});
  #importance = element("div", { class: "importance" });
  #sites = element("div", { class: "sites-done" });
  #downloads = element("div", { class: "downloads" });

  element = element("section", { class: "panel wide result", hidden: "" },
    element("h3", {}, "What it has learned"), this.#content, this.#importance, this.#sites, this.#downloads, this.#actions.report);

  /** Shows a job's current state. */
  show(row) {
    this.element.hidden = row.round === 0 && !row.model && !row.versionCount && !row.sites;
    const classes = row.classes ?? [];
    const untested = classes.filter(one => one.rows === 0).map(one => one.name);
    const rows = classes.map(one => one.rows === 0
      ? [one.name, row.pooled ? "not shown" : "not tested", "", "0"]
      : [one.name, share(one.recall), share(one.precision), count(one.rows)]);
    const warning = row.pooled
      ? `Small classes: ${count(row.pooled[0])} of ${count(row.pooled[1])} rows were right. `
        + "Their gateways scored too few rows to show them, so the table and its precision leave them out."
      : `${some(untested)} ${untested.length === 1 ? "was" : "were"} not tested: no scored row has such a label.`;
    redraw(this.#content,
      rows.length === 0 ? null : table("Scores by class", ["Class", "Recall", "Precision", "Scored rows"], rows),
      untested.length === 0 && !row.pooled ? null : element("p", { class: "untested" }, warning));
    this.#showImportance((row.importance ?? []).filter(one => one.share > 0));
    this.#showSites(row.sites ?? []);
    this.#showDownloads(row);
  }

  #showImportance(features) {
    const rows = features.map(one => [one.feature, share(one.share)]);
    const question = "Are these known when you predict? If not, remove them from the datasets.";
    redraw(this.#importance, ...rows.length === 0 ? [] : [
      table("What the trees learned most from", ["The trees learned most from", "Share"], rows),
      element("p", { class: "note" }, question),
    ]);
  }

  #showSites(sites) {
    const rows = sites.map(({ agent, worker, result }) => [agent, worker, result ?? "It has left no model. Run the job again."]);
    redraw(this.#sites, rows.length === 0 ? null : table("The models of the sites", ["Gateway", "Site", "Model and score"], rows));
  }

  #showDownloads(row) {
    const { name, file, note } = offerOf(row);
    const key = JSON.stringify([name, note]);
    if (key === this.#key) {
      return;
    }

    if (this.#key !== "") {
      this.#actions.move();
    }

    this.#key = key;
    const button = (label, effect, format) => this.#actions.button({ label, effect, ...download(name, format, file) });
    this.#downloads.replaceChildren(...name === undefined ? [] : [
      element("p", { class: "note" }, note),
      element("div", { class: "buttons" },
        button("Download the model", "An ONNX file, for 'flame-edge model predict' and ONNX Runtime.", "onnx"),
        button("Download a C header", "The same model for a microcontroller, such as an ESP32.", "c")),
    ]);
  }
}

// The model that the buttons save. Each other version has its button under Versions.
function offerOf(row) {
  const { name, round, versions = [], versionCount = 0 } = row;
  const version = versions.find(one => one.state === "current") ?? versions.find(one => one.state === "trial");
  if (version) {
    const isOfScores = row.scoredVersion ? row.scoredVersion === version.name : row.state === "completed";
    const scores = isOfScores || !row.classes ? "" : " The scores above belong to a later run.";
    return { name: version.name, note: `The downloads are the version ${version.name}.${scores}` };
  }

  return versionCount > 0 || round === 0 ? {} : {
    name,
    file: `${name}-unfinished`,
    note: "The job has no version yet. The downloads are the unfinished model of its last checkpoint.",
  };
}
