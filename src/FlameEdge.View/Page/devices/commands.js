import { linkTo } from "../base/address.js";
import { element, randomId, write } from "../base/dom.js";
import { draftKey, keepDraft } from "../base/drafts.js";
import { nameOf } from "../base/words.js";
import { acknowledge, note, noteKey, order, pause, repair } from "./orders.js";

// Agents refuse longer notes, names and places.
export const longestNote = 500;
const longestName = 60;

const choice = (label, options) => element("select", { "aria-label": label },
  ...Object.entries(options).map(([value, text]) => element("option", { value }, text)));
const isBroken = row => Boolean(row.incident) && row.incident.state !== "closed";
const submit = label => element("button", { type: "submit" }, label);

/** What people can do with a device. The fields stay while the device changes, so that the focus stays. */
export class Commands {
  #row;
  #key = "";
  #note = element("input", { type: "text", maxlength: longestNote, "aria-label": "Note", placeholder: "A note for your colleagues…" });
  #acknowledge = element("button", { type: "button" }, "Acknowledge");
  #length = element("input", { type: "number", min: 1, step: 1, value: 8, required: "", "aria-label": "Length of the pause" });
  #unit = choice("Unit of the pause", { m: "minutes", h: "hours", d: "days" });
  #fields = element("datalist", { id: `fields-${randomId()}` });
  #field = element("input", { type: "text", list: this.#fields.id, required: "", "aria-label": "Field", placeholder: "field" });
  #side = choice("Side of the limit", { above: "above", below: "below", off: "no limit" });
  #bound = element("input", { type: "number", step: "any", required: "", "aria-label": "Limit" });
  #whom = element("p", { class: "whom" });
  #buttons = element("div", { class: "buttons" });
  #noting = this.#form("noting", row => note(row, this.#note), this.#note, submit("Add note"));
  #name = element("input", { type: "text", maxlength: longestName, "aria-label": "Name to show", placeholder: "A name to show…" });
  #naming = this.#form("naming", row => describe(row, "Name", "name", this.#name), this.#name, submit("Set name"));
  #place = element("input", { type: "text", maxlength: longestName, "aria-label": "Place", placeholder: "A place, such as Hall 1…" });
  #placing = this.#form("placing", row => describe(row, "Place", "place", this.#place), this.#place, submit("Set place"));

  element = element("div", { class: "commands" }, this.#whom, element("div", { class: "forms" },
    this.#noting,
    this.#form("pausing", row => pause(row, "Pause", this.#length.valueAsNumber + this.#unit.value),
      this.#length, this.#unit, submit("Pause")),
    this.#form("limiting", row => this.#limit(row), this.#field, this.#fields, this.#side, this.#bound, submit("Set limit")),
    this.#naming, this.#placing), this.#buttons);

  /** @param hasPage Whether to lead to the device's own page. */
  constructor(actions, hasPage) {
    this.actions = actions;
    this.hasPage = hasPage;
    this.#unit.value = "h";
    this.#acknowledge.addEventListener("click", () => actions.press(acknowledge(this.#row, "Acknowledge", this.#note)));
    this.#side.addEventListener("change", () => this.#bound.disabled = this.#side.value === "off");
  }

  /** Shows the commands that fit a device's current state. */
  update(row) {
    const needsPerson = row.condition === "alarm" && !row.acknowledged;
    const key = JSON.stringify([Boolean(row.isGroup), Boolean(row.paused), needsPerson, isBroken(row), row.successor]);
    this.#row = row;
    this.#offerFields(row);
    keepDraft(this.#note, noteKey(row));
    [this.#field, this.#bound, this.#name, this.#place].forEach(input => keepDraft(input, draftKey(row.id, input.ariaLabel)));
    if (key === this.#key) {
      return;
    }

    if (this.#key !== "") {
      this.actions.move();
    }

    this.#key = key;
    write(this.#whom, row.isGroup ? `These commands apply to all devices of ${row.dataset} on ${row.agent}.` : "");
    this.#naming.hidden = Boolean(row.isGroup);
    this.#acknowledge.remove();
    this.#note.after(...needsPerson ? [this.#acknowledge] : []);
    this.#showButtons();
  }

  #offerFields(row) {
    const known = new Set([...this.#fields.options].map(option => option.value));
    const names = new Set(row.values.map(({ name }) => name.replace(/ \S+$/, "")));
    this.#fields.append(...[...names].filter(name => !known.has(name)).map(value => element("option", { value })));
  }

  // The row of all devices does not show whether some of them are paused.
  #showButtons() {
    const { id, isGroup, paused, successor } = this.#row;
    const chart = element("a", { href: linkTo({ device: id }) },
      element("strong", {}, "Last hours"), element("span", {}, "Shows its signals, states and journal."));
    this.#buttons.replaceChildren(...[
      this.hasPage && !isGroup && chart,
      (isGroup || paused) && this.#button(row => order(row, "Resume", "resume", { effect: "Ends a pause at once." })),
      successor && this.#button(row => order(row, `Continue as ${successor}`, `successor ${successor}`, {
        verb: "Replace", target: `${nameOf(row)} by ${successor}`, effect: "Hands over its name, limits and history.", wayBack: null,
      })),
      isBroken(this.#row) && this.#button(row => repair(row, this.#note)),
      this.#button(row => order(row, "Test alarm", "test", { verb: "Test", effect: "Raises an alarm for a short time." })),
      !isGroup && this.#button(row => order(row, "Remove…", "forget", {
        verb: "Remove", effect: "Deletes its history and what is usual for it. It returns if it sends again.", wayBack: null,
      })),
    ].filter(Boolean));
  }

  #limit(row) {
    const text = `limit ${this.#field.value.trim()} ${this.#side.value} ${this.#bound.disabled ? "" : this.#bound.value}`.trim();
    return order(row, "Limit", text, { typed: [this.#field, this.#bound] });
  }

  // An action is declared at the press, with the row and the note of that moment.
  #button(actionOf) {
    const { label, effect } = actionOf(this.#row);
    const button = element("button", { type: "button" }, element("strong", {}, label), element("span", {}, effect));
    button.addEventListener("click", () => this.actions.press(actionOf(this.#row)));
    return button;
  }

  #form(name, actionOf, ...parts) {
    const form = element("form", { class: name, autocomplete: "off" }, ...parts);
    form.addEventListener("submit", event => {
      event.preventDefault();
      this.actions.press(actionOf(this.#row));
    });
    return form;
  }
}

const describe = (row, label, word, input) => order(row, label, `${word} ${input.value}`.trim(), { typed: [input] });
