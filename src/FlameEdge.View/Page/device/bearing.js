import { Actions } from "../base/actions.js";
import { element } from "../base/dom.js";
import { command } from "../base/requests.js";
import { nameOf } from "../base/words.js";

const number = (name, more = {}) => element("input", { type: "number", name, step: "any", min: 0, ...more });
const labelled = (text, input) => element("label", {}, element("span", {}, text), input);

/** The orders of the outer and the inner race, if the outer one stands still. Null for sizes that no bearing has. */
export function ordersOf(balls, ball, pitch, degrees) {
  const share = ball / pitch * Math.cos(degrees * Math.PI / 180);
  return balls >= 3 && ball > 0 && ball < pitch && share > 0
    ? [1 - share, 1 + share].map(part => Number((balls / 2 * part).toFixed(3)))
    : null;
}

/** Lets people enter the speed of a device, and the orders of its bearing or the geometry from which they follow. */
export class Bearing {
  #actions = new Actions();
  #row = null;
  #speed = number("speed");
  #orders = [number("outer"), number("inner")];
  #geometry = [number("balls", { step: 1 }), number("ball"), number("pitch"), number("angle", { value: 0, max: 89 })];

  element = element("details", { class: "bearing" },
    element("summary", {}, "Speed and bearing"),
    element("p", {}, "What you enter comes before the values in the messages. Leave a field empty to use those."),
    this.#form("Set speed", () => this.#setSpeed(), labelled("Fixed speed in rpm", this.#speed)),
    this.#form("Compute orders", () => this.#compute(),
      ...["Balls", "Ball diameter", "Pitch diameter", "Contact angle in °"].map((text, at) => labelled(text, this.#geometry[at]))),
    this.#form("Set orders", () => this.#setOrders(),
      ...["Outer race (BPFO)", "Inner race (BPFI)"].map((text, at) => labelled(text, this.#orders[at]))),
    this.#actions.report);

  /** A field changes only with the agent's value, so that typed text is not lost. */
  update(row) {
    const inputs = { rpm: this.#speed, outer: this.#orders[0], inner: this.#orders[1] };
    for (const [key, input] of Object.entries(inputs).filter(([key]) => row.bearing[key] !== this.#row?.bearing[key])) {
      input.value = row.bearing[key] ?? "";
    }

    this.#row = row;
    this.#actions.confirm(row.answer, row.refusal);
  }

  #setSpeed() {
    this.#send("Set speed", `bearing speed ${this.#speed.value || "off"}`);
  }

  #setOrders() {
    const values = this.#orders.map(input => input.value).filter(Boolean);
    this.#send("Set orders", `bearing orders ${values.join(" ") || "off"}`, values.length === 1 ? "Enter both orders, or neither." : null);
  }

  #compute() {
    const orders = ordersOf(...this.#geometry.map(input => input.valueAsNumber));
    orders?.forEach((order, at) => this.#orders[at].value = order);
    const wanted = "Enter at least 3 balls, and both diameters in one unit. "
      + "The pitch diameter is that of the circle through the balls' centres.";
    this.#actions.tell(orders ? "Computed. Press Set orders to use them." : wanted, !orders);
  }

  #send(label, text, problem) {
    const { id } = this.#row;
    this.#actions.press({
      label,
      target: nameOf(this.#row),
      wayBack: "Empty the fields, and set them again.",
      problem,
      send: () => command(id, text),
      done: `Sent: ${text}.`,
      awaits: { kind: "command", text },
    });
  }

  #form(label, press, ...fields) {
    const form = element("form", { autocomplete: "off" }, ...fields, element("button", { type: "submit" }, label));
    form.addEventListener("submit", event => {
      event.preventDefault();
      press();
    });
    return form;
  }
}
