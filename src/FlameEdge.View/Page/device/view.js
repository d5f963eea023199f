import { element, shape, write } from "../base/dom.js";
import { nameOf } from "../base/words.js";
import { Details } from "../devices/details.js";
import { whyOf } from "../devices/reasons.js";
import { stateOf, states } from "../devices/states.js";
import { Choice } from "./choice.js";
import { Past } from "./past.js";
import { Spectrum } from "./spectrum.js";

/** The view of one device, with its state, the reason for an alarm, and its history. */
export class DeviceView {
  element = document.getElementById("device-view");
  #choice = new Choice();
  #shape = shape("ok");
  #parts = Object.fromEntries(["name", "state", "why", "place"].map(name => [name, element("span", { class: name })]));
  #back = element("a", { class: "back", href: "#" }, "‹ Overview");
  #columns = element("div", { class: "columns-of-device" });
  #details = null;
  #past = null;
  #spectrum = null;

  constructor(fleet) {
    const { name, state, why, place } = this.#parts;
    this.fleet = fleet;
    this.element.append(this.#back, element("header", {}, this.#shape, element("h2", {}, name), state, why, place), this.#columns);
  }

  /** Opens the view with the URL's parameters. */
  open(parts) {
    const before = this.#choice.device;
    this.#choice.read(parts);
    if (before !== this.#choice.device) {
      this.close();
    }

    this.#past?.follow();
    this.changed();
  }

  /** Called when another view is shown. */
  close() {
    this.#past?.end();
    this.#spectrum?.end();
    this.#past = null;
    this.#columns.replaceChildren();
  }

  /** Called when devices have changed. */
  changed() {
    const row = this.fleet.get(this.#choice.device);
    const state = row ? stateOf(row) : "unknown";
    this.element.dataset.state = state;
    this.#shape.firstChild.setAttribute("href", `#shape-${state}`);
    write(this.#parts.name, row ? nameOf(row) : this.#choice.device.split("/").at(-1));
    write(this.#parts.state, row ? states[state] : this.fleet.size === 0 ? this.fleet.whyEmpty : "Not there");
    write(this.#parts.why, row ? whyOf(row) : this.fleet.size === 0 ? "" : "No agent reports this device. It was removed, or has another name.");
    write(this.#parts.place, row ? [row.place, row.agent, row.dataset].filter(Boolean).join(" · ") : "");
    if (!row) {
      this.close();
    } else if (this.#past === null) {
      this.#past = new Past(row, this.#choice, this.fleet);
      this.#details = new Details(row);
      this.#spectrum = new Spectrum(row);
      this.#columns.append(this.#past.element, element("aside", {}, this.#details.element), this.#spectrum.element);
    } else {
      this.#past.update(row);
      this.#details.update(row);
      this.#spectrum.update(row);
    }
  }
}
