import { linkTo } from "../base/address.js";
import { element, write } from "../base/dom.js";
import { learnTogether } from "../base/requests.js";
import { Stream } from "../base/stream.js";
import { count } from "../base/words.js";
import { goesOn } from "./states.js";

const mostDatasets = 20;

/** The button "Learn together" for each dataset without a job. */
export class Together {
  #devices;
  #jobs = null; // Null before the server has sent them.
  #stream = null;
  #offers = new Map();
  #list = element("ul", {});
  #report = element("p", { class: "report", role: "status" });

  /** @param devices Returns all devices. */
  constructor(devices) {
    this.#devices = devices;
    this.element = element("section", { class: "together", "aria-label": "Datasets without a job", hidden: "" },
      element("p", {}, "Machines that learn together recognise the faults that people have labelled at any of them."),
      this.#list, this.#report);
  }

  /** Begins to follow the jobs. */
  open() {
    this.#draw();
    this.#stream ??= new Stream("api/jobs", {
      open: () => this.#jobs = new Map(),
      lost: () => {},
      status: () => this.#draw(),
      jobs: rows => {
        rows.forEach(row => this.#jobs.set(row.name, row));
        this.#draw();
      },
    });
  }

  /** Called when another view is shown. */
  close() {
    this.#stream?.end();
    this.#stream = null;
  }

  // An offer keeps its elements, so that its choice and the focus stay.
  #draw() {
    const open = this.#jobs === null ? [] : this.#datasets().slice(0, mostDatasets);
    const key = JSON.stringify(open);
    if (this.#list.dataset.key !== key) {
      this.#list.dataset.key = key;
      this.#offers = new Map(open.map(([name]) => [name, this.#offers.get(name) ?? this.#offer(name)]));
      open.forEach(([name, gateways]) => this.#offers.get(name).show(gateways));
      this.#list.replaceChildren(...[...this.#offers.values()].map(offer => offer.element));
    }

    this.element.hidden = open.length === 0;
  }

  // A device that shows a class has a model: from a file, or from a job with another name.
  #datasets() {
    return [...Map.groupBy(this.#devices(), device => device.dataset)]
      .filter(([, [device]]) => device.classLists.length > 0)
      .filter(([name, devices]) => this.#jobs.has(name) ? !goesOn(this.#jobs.get(name)) : !devices.some(device => device.class))
      .map(([name, [device]]) => [name, device.classLists.length])
      .sort(([one], [other]) => one < other ? -1 : 1);
  }

  #offer(name) {
    const where = element("span", {});
    const shared = element("input", { type: "checkbox" });
    const button = element("button", { type: "button", "aria-label": `Learn together: ${name}` }, element("strong", {}, "Learn together"));
    button.addEventListener("click", () => this.#learn(name, shared.checked, button));
    return {
      element: element("li", { class: "buttons" },
        element("p", {}, element("strong", {}, name), " ", where), element("label", {}, shared, " One shared model"), button),
      show(gateways) {
        write(where, gateways === 1 ? "on one gateway" : `on ${count(gateways)} gateways`);
      },
    };
  }

  async #learn(name, isShared, button) {
    button.disabled = true;
    this.#tell(`Starting the job ${name}…`, false);
    const { answer, problem } = await learnTogether(name, isShared);
    button.disabled = false;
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
