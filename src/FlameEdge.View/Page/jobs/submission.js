import { linkTo } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { submitJob } from "../base/requests.js";

// A controller rejects larger job files.
const longestFile = 4 * 1024 * 1024;

/** Takes a job file that people pick or drop, and gives it to the controller. */
export class Submission {
  #isSending = false;
  #report = element("p", { class: "report", role: "status" });
  #input = element("input", { type: "file", accept: ".yaml,.yml,.json", "aria-describedby": "submission-help" });

  /** @param ground The element that accepts dropped files. */
  constructor(ground) {
    this.element = element("section", { class: "submission" },
      element("label", { class: "pick" }, element("strong", {}, "Submit a job file"), this.#input),
      element("p", { id: "submission-help" }, "Choose a .yaml or .json file, or drop it on this page. "
        + "The controller checks it and starts the job at once. Data files are not sent: they stay on the gateways."),
      this.#report);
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
    if (files.length === 0 || this.#isSending) {
      return;
    }

    const [file] = files;
    const fault = files.length > 1 ? "Submit one file at a time."
      : !/\.(ya?ml|json)$/i.test(file.name) ? `${file.name} is not a job file. Choose a .yaml or .json file.`
        : file.size > longestFile ? `${file.name} is larger than 4 MB, which no controller takes.`
          : null;
    if (fault !== null) {
      this.#tell(fault, true);
      return;
    }

    this.#isSending = true;
    this.#tell(`Submitting ${file.name}…`, false);
    const { answer, problem } = await submitJob(file.name, await file.text());
    this.#isSending = false;
    this.#input.value = ""; // The same file can be chosen again when it is corrected.
    this.#tell(problem ?? "", problem !== null);
    if (problem === null) {
      location.hash = linkTo({ job: answer.name });
    }
  }

  #tell(text, isProblem) {
    this.#report.classList.toggle("problem", isProblem);
    write(this.#report, text);
  }
}
