import { Actions } from "../base/actions.js";
import { element } from "../base/dom.js";
import { fields } from "../base/requests.js";
import { captionForm } from "./caption.js";

const effects = "A change applies at once to all devices of the dataset. Labels and the history of the other fields stay. "
  + "Open questions close. After you add a field, the devices learn again what is usual. "
  + "Gateways that learn together need the same fields.";

/** The fields that this gateway watches or leaves out. People correct the search here. */
export class FieldsView {
  #actions = new Actions();
  #list = element("div");
  #buttons = new Map();

  element = document.getElementById("fields-view");

  constructor(fleet) {
    this.fleet = fleet;
    this.element.append(this.#list, this.#actions.report);
  }

  async open() {
    this.#actions.tell("Reading the fields…", false);
    const problem = await this.#send();
    this.#actions.tell(problem ?? "", problem !== null);
  }

  close() {
    this.#list.replaceChildren();
  }

  changed() {
    // The list does not depend on the devices' states.
  }

  async #send(change) {
    const { answer, problem } = await fields(change);
    if (answer) {
      this.#show(answer);

      // A further Enter after Set must not leave the field out.
      const button = this.#buttons.get(`${change?.dataset}/${change?.field}`);
      (change?.shown ? button?.parentElement.querySelector(".caption button") : button)?.focus();
    }

    return problem;
  }

  #show({ agent, datasets, leftOut, notes }) {
    this.#buttons.clear();
    this.#list.replaceChildren(
      element("h2", {}, `Fields of ${agent}`),
      element("p", {}, datasets.length > 0 ? effects : "This gateway has no dataset yet."),
      ...notes.map(note => element("p", { class: "report problem" }, note)),
      ...datasets.map(dataset => section(
        dataset.name,
        dataset.topics.join(", ") || "Not watched here: it is outside this gateway's filters.",
        dataset.fields.map(field => this.#row(agent, dataset.name, field)))),
      ...leftOut.length > 0 ? [section("Also left out", "These belong to none of the datasets.", reasonsOf(leftOut))] : []);
  }

  #row(agent, dataset, field) {
    const { name, why } = field;
    const devices = () => [...this.fleet.rows].filter(row => row.agent === agent && row.dataset === dataset);
    const isOut = why !== null;
    const label = isOut ? "Add" : "Leave out";
    const send = () => this.#send({ dataset, field: name, isWatched: isOut });
    const done = `${dataset}: ${name} is ${isOut ? "watched" : "left out"}.`;
    const reach = isOut ? `All devices of ${dataset} learn again what is usual, and open questions close.`
      : `No device of ${dataset} is checked for it any more, and open questions close.`;
    const wayBack = isOut ? "You can leave it out again." : "You can add it again, but then all devices learn again what is usual.";
    const button = this.#actions.button({ label, target: name, reach, wayBack, send, done });
    button.setAttribute("aria-label", `${label} ${name}`);
    this.#buttons.set(`${dataset}/${name}`, button);
    return element("li", { class: isOut ? "field out" : "field" },
      element("strong", {}, name), element("span", {}, isOut ? `Left out: ${why}` : watchedAs(field.shown)), button,
      isOut ? null : captionForm(dataset, field, this.#actions, shown => this.#send({ dataset, field: name, shown }), devices));
  }
}

const watchedAs = shown => `Watched${shown?.name ? ` as ${shown.name}` : ""}${shown?.unit ? `, in ${shown.unit}` : ""}`;

const section = (title, text, rows) =>
  element("section", {}, element("h3", {}, title), element("p", {}, text), element("ul", { role: "list" }, ...rows));

const reasonsOf = rows => [...new Set(rows.map(row => row.why))].map(why => {
  const names = rows.filter(row => row.why === why).map(row => row.name);
  return element("li", {}, element("details", {}, element("summary", {}, `${why} (${names.length})`), names.join(", ")));
});
