import { Actions } from "../base/actions.js";
import { element, write } from "../base/dom.js";
import { learnTogether } from "../base/requests.js";
import { Stream } from "../base/stream.js";
import { count } from "../base/words.js";
import { goesOn } from "./states.js";
import { showJob } from "./submission.js";

const mostDatasets = 20;

// A device also shows classes with the model of a deleted job.
const usesOtherModel = ({ agent, class: shown, classLists }) =>
  shown && classLists.some(list => list.agent === agent && list.hasOtherModel);

/** The button "Learn together" for each dataset without a job. */
export class Together {
  #devices;
  #jobs = null; // Null before the server has sent them.
  #stream = null;
  #isWhole = false;
  #offers = new Map();
  #list = element("ul", {});
  #actions = new Actions();

  /** @param devices Returns all devices. */
  constructor(devices) {
    this.#devices = devices;
    this.element = element("section", { class: "together", "aria-label": "Datasets without a job", hidden: "" },
      element("p", {}, "Machines that learn together recognise the faults that people have labelled at any of them."),
      this.#list, this.#actions.report);
  }

  /** Begins to follow the jobs. */
  open() {
    this.#draw();
    this.#stream ??= new Stream("api/jobs", {
      open: () => this.#isWhole = true,
      lost: () => {},
      status: () => this.#draw(),
      jobs: rows => {
        this.#jobs = this.#isWhole ? new Map() : this.#jobs;
        this.#isWhole = false;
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
      if ([...this.#offers.keys()].some((name, place) => name !== open[place]?.[0])) {
        this.#actions.move();
      }

      this.#list.dataset.key = key;
      this.#offers = new Map(open.map(([name]) => [name, this.#offers.get(name) ?? this.#offer(name)]));
      open.forEach(([name, gateways]) => this.#offers.get(name).show(gateways));
      this.#list.replaceChildren(...[...this.#offers.values()].map(offer => offer.element));
    }

    this.element.hidden = open.length === 0;
  }

  #datasets() {
    return [...Map.groupBy(this.#devices(), device => device.dataset)]
      .filter(([, [device]]) => device.classLists.length > 0)
      .filter(([name, devices]) => this.#jobs.has(name) ? !goesOn(this.#jobs.get(name)) : !devices.some(usesOtherModel))
      .map(([name, [device]]) => [name, device.classLists.length])
      .sort(([one], [other]) => one < other ? -1 : 1);
  }

  #offer(name) {
    const where = element("span", {});
    const shared = element("input", { type: "checkbox" });
    const send = async () => showJob(await learnTogether(name, shared.checked));
    const button = this.#actions.button({ label: "Learn together", target: name, wayBack: "Stop ends the job.", send });
    button.setAttribute("aria-label", `Learn together: ${name}`);
    return {
      element: element("li", { class: "buttons" },
        element("p", {}, element("strong", {}, name), " ", where), element("label", {}, shared, " One shared model"), button),
      show(gateways) {
        write(where, gateways === 1 ? "on one gateway" : `on ${count(gateways)} gateways`);
      },
    };
  }
}
