import { harmless } from "../base/actions.js";
import { linkTo } from "../base/address.js";
import { element, randomId, write } from "../base/dom.js";
import { command } from "../base/requests.js";
import { nameOf } from "../base/words.js";

// Agents refuse longer notes, names and places.
export const longestNote = 500;
const longestName = 60;

const choice = (label, options) => element("select", { "aria-label": label },
  ...Object.entries(options).map(([value, text]) => element("option", { value }, text)));
const isBroken = row => Boolean(row.incident) && row.incident.state !== "closed";
const submit = label => element("button", { type: "submit" }, label);

/** What people can do with a device. The fields stay while the device changes, so that typed text is not lost. */
export class Commands {
  #row;
  #key = "";
  #note = element("input", { type: "text", maxlength: longestNote, "aria-label": "Note", placeholder: "A note for your colleagues…" });
  #acknowledge = submit("Acknowledge");
  #length = element("input", { type: "number", min: 1, step: 1, value: 8, required: "", "aria-label": "Length of the pause" });
  #unit = choice("Unit of the pause", { m: "minutes", h: "hours", d: "days" });
  #fields = element("datalist", { id: `fields-${randomId()}` });
  #field = element("input", { type: "text", list: this.#fields.id, required: "", "aria-label": "Field", placeholder: "field" });
  #side = choice("Side of the limit", { above: "above", below: "below", off: "no limit" });
  #bound = element("input", { type: "number", step: "any", required: "", "aria-label": "Limit" });
  #whom = element("p", { class: "whom" });
  #buttons = element("div", { class: "buttons" });
  #noting = this.#form("noting", event => this.#write(event.submitter), this.#note, submit("Add note"));
  #name = element("input", { type: "text", maxlength: longestName, "aria-label": "Name to show", placeholder: "A name to show…" });
  #naming = this.#form("naming", () => this.#send(`name ${this.#name.value}`.trim()), this.#name, submit("Set name"));
  #place = element("input", { type: "text", maxlength: longestName, "aria-label": "Place", placeholder: "A place, such as Hall 1…" });
  #placing = this.#form("placing", () => this.#send(`place ${this.#place.value}`.trim()), this.#place, submit("Set place"));

  element = element("div", { class: "commands" }, this.#whom, element("div", { class: "forms" },
    this.#noting,
    this.#form("pausing", () => this.#pause(), this.#length, this.#unit, submit("Pause")),
    this.#form("limiting", () => this.#limit(), this.#field, this.#fields, this.#side, this.#bound, submit("Set limit")),
    this.#naming, this.#placing), this.#buttons);

  /** @param hasPage Whether to lead to the device's own page. */
  constructor(actions, hasPage) {
    this.actions = actions;
    this.hasPage = hasPage;
    this.#unit.value = "h";
    this.#side.addEventListener("change", () => this.#bound.disabled = this.#side.value === "off");
  }

  /** Shows the commands that fit a device's current state. */
  update(row) {
    const needsPerson = row.condition === "alarm" && !row.acknowledged;
    const key = JSON.stringify([Boolean(row.isGroup), Boolean(row.paused), needsPerson, isBroken(row), row.successor]);
    this.#row = row;
    this.#offerFields(row);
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
      (isGroup || paused) && this.#button("Resume", "Ends a pause at once.", () => this.#send("resume")),
      successor && this.#button(`Continue as ${successor}`, "Hands over its name, limits and history.", () => this.#send(`successor ${successor}`)),
      isBroken(this.#row) && this.#button("Repaired", "Closes the incident.", () => this.#send("repaired")),
      this.#button("Test alarm", "Raises an alarm for a short time.", () => this.#send("test")),
      !isGroup && this.#button("Remove…", "For a device that is gone.", () => this.#askToRemove()),
    ].filter(Boolean));
  }

  #askToRemove() {
    const effect = "Deletes its history and what is usual for it. It returns if it sends again.";
    const keep = this.#button("Keep it", "Changes nothing.", () => {
      this.#showButtons();
      this.#buttons.lastChild.focus();
    });
    this.actions.move();
    this.#buttons.replaceChildren(keep, this.#button(`Remove ${nameOf(this.#row)}`, effect, () => this.#send("forget")));
    keep.focus();
  }

  async #write(button) {
    const text = this.#note.value.trim();
    const word = button === this.#acknowledge ? "acknowledge" : "note";
    if (word === "note" && text === "") {
      this.actions.tell("Type the note first.", true);
    } else if (await this.#send(`${word} ${text}`.trim(), word)) {
      this.#note.value = "";
    }
  }

  #pause() {
    return this.#send(`pause ${this.#length.valueAsNumber}${this.#unit.value}`);
  }

  #limit() {
    return this.#send(`limit ${this.#field.value.trim()} ${this.#side.value} ${this.#bound.disabled ? "" : this.#bound.value}`.trim());
  }

  #send(text, words = text) {
    const done = `Sent: ${words}. The row changes when the agent has done it.`;
    return this.actions.press({ wayBack: harmless, send: () => command(this.#row.id, text), done, awaits: { kind: "command", text } });
  }

  #button(label, effect, press) {
    const button = element("button", { type: "button" }, element("strong", {}, label), element("span", {}, effect));
    button.addEventListener("click", press);
    return button;
  }

  #form(name, send, ...parts) {
    const form = element("form", { class: name, autocomplete: "off" }, ...parts);
    form.addEventListener("submit", event => {
      event.preventDefault();
      send(event);
    });
    return form;
  }
}
