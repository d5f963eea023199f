import { Actions } from "../base/actions.js";
import { linkTo } from "../base/address.js";
import { element } from "../base/dom.js";
import { submitJob } from "../base/requests.js";

// A controller rejects larger job files.
const longestFile = 4 * 1024 * 1024;

/** Takes a job file that people pick or drop, and gives it to the controller. */
export class Submission {
  #actions = new Actions();
  #input = element("input", { type: "file", accept: ".yaml,.yml,.json", "aria-describedby": "submission-help" });

  /** @param ground The element that accepts dropped files. */
  constructor(ground) {
    this.element = element("section", { class: "submission" },
      element("label", { class: "pick" }, element("strong", {}, "Submit a job file"), this.#input),
      element("p", { id: "submission-help" }, "Choose a .yaml or .json file, or drop it on this page. "
        + "The controller checks it and starts the job at once. Data files are not sent: they stay on the gateways."),
      this.#actions.report);
    this.#input.addEventListener("change", () => this.#take(this.#input.files));
    ground.addEventListener("dragover", event => {
      event.preventDefault();
      ground.classList.add("dropping");
    });
    ground.addEventListener("dragleave", () => ground.classList.remove("dropping"));
    ground.addEventListener("drop", event => {
      event.preventDefault();
      ground.classList.remove("dropping");
      this.#take(event.dataTransfer.files);
    });
  }

  async #take(files) {
    if (files.length === 0) {
      return;
    }

    const [file] = files;
    const problem = files.length > 1 ? "Submit one file at a time."
      : !/\.(ya?ml|json)$/i.test(file.name) ? `${file.name} is not a job file. Choose a .yaml or .json file.`
        : file.size > longestFile ? `${file.name} is larger than 4 MB, which no controller takes.`
          : null;
    const send = async () => showJob(await submitJob(file.name, await file.text().catch(() => "")));
    await this.#actions.press({ label: "Submit", target: file.name, wayBack: "Stop ends the job.", problem, send });
    this.#input.value = ""; // The same file can be chosen again when it is corrected.
  }
}

/** Opens the page of a job that the controller has accepted. Returns an error text or null. */
export function showJob({ answer, problem }) {
  if (problem === null) {
    location.hash = linkTo({ job: answer.name });
  }

  return problem;
}
