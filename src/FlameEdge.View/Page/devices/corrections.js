import { harmless } from "../base/actions.js";
import { element, randomId } from "../base/dom.js";
import { command } from "../base/requests.js";
import { alike } from "./spelling.js";

// Agents refuse longer names.
const longestClass = 40;

/** Takes back a device's last answer, and renames or removes a class of its dataset on all gateways. */
export class Corrections {
  #row;
  #known = [];
  #warned = "";
  #class = element("select", { "aria-label": "Class" });
  #name = element("input", { type: "text", maxlength: longestClass, required: "", "aria-label": "New name", placeholder: "new name" });
  #remove = element("button", { type: "button" }, "Remove class");
  #undo = element("button", { type: "button" }, "Undo the last answer");
  #form = element("form", { autocomplete: "off", hidden: "" },
    this.#class, this.#name, element("button", { type: "submit" }, "Rename"), this.#remove);

  element = element("details", { class: "corrections" },
    element("summary", {}, "Correct a label"), element("div", { class: "forms" }, this.#undo, this.#form));

  constructor(actions) {
    this.actions = actions;
    this.#undo.addEventListener("click", () => this.#send("undo", "Sent: undo."));
    this.#remove.addEventListener("click", () =>
      this.#change({ remove: this.#class.value }, `This deletes all labels of ${this.#class.value} on all gateways.`));
    this.#form.addEventListener("submit", event => {
      event.preventDefault();
      this.#rename(this.#class.value, this.#name.value.trim());
    });
  }

  update(row) {
    const known = row.classLists.find(list => list.agent === row.agent)?.classes ?? [];
    this.#row = row;
    if (JSON.stringify(known) !== JSON.stringify(this.#known)) {
      const chosen = this.#class.value;
      this.#known = known;
      this.#form.hidden = known.length < 2;
      this.#class.replaceChildren(...known.slice(1).map(name => new Option(name, name, false, name === chosen)));
    }
  }

  #rename(from, to) {
    const others = this.#known.filter(name => name !== from);
    const meant = alike(to, others);
    const warning = others.includes(to) ? `This merges ${from} into ${to} for good.` : meant && `Did you mean ${meant}? ${to} is new.`;
    this.#change({ rename: from, to, new: true }, warning);
  }

  #change(change, warning) {
    if (warning && warning !== this.#warned) {
      this.#warned = warning;
      this.actions.move();
      this.actions.tell(`${warning} Press again to go on.`, true);
    } else {
      this.#send(JSON.stringify({ ...change, id: randomId() }), "Sent to all gateways with this dataset.");
    }
  }

  async #send(text, done) {
    const send = () => command(this.#row.id, text);
    if (await this.actions.press({ wayBack: harmless, send, done, awaits: { kind: "command", text } })) {
      this.#warned = "";
    }
  }
}
