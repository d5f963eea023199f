import { element, randomId } from "../base/dom.js";
import { draftKey, keepDraft } from "../base/drafts.js";
import { nameOf } from "../base/words.js";
import { order } from "./orders.js";
import { alike } from "./spelling.js";

// Agents refuse longer names.
const longestClass = 40;

/** Takes back a device's last answer, and renames or removes a class of its dataset on all gateways. */
export class Corrections {
  #row;
  #known = [];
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
    this.#undo.addEventListener("click", () => actions.press(undo(this.#row)));
    this.#remove.addEventListener("click", () =>
      this.#change("Remove", { remove: this.#class.value },
        { target: `the class ${this.#class.value} with all its labels`, wayBack: null }));
    this.#form.addEventListener("submit", event => {
      event.preventDefault();
      this.#rename(this.#class.value, this.#name.value.trim());
    });
  }

  update(row) {
    const known = row.classLists.find(list => list.agent === row.agent)?.classes ?? [];
    this.#row = row;
    keepDraft(this.#name, draftKey(row.id, "class"));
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
    this.#change(others.includes(to) ? "Merge" : "Rename", { rename: from, to, new: true }, {
      target: `${from} ${others.includes(to) ? "into" : "to"} ${to}`,
      effect: meant && !others.includes(to) ? `Did you mean ${meant}? ${to} is new.` : null,
      wayBack: others.includes(to) ? null : "You can rename it again.",
      typed: [this.#name],
    });
  }

  #change(label, change, more) {
    this.actions.press(order(this.#row, label, JSON.stringify({ ...change, id: randomId() }), {
      reach: `It changes the labels of ${this.#row.dataset} on all gateways.`, done: "Sent to all gateways with this dataset.", ...more,
    }));
  }
}

// The agent keeps only the last answer of a device, and its state names that only until a restart.
// The time makes it refuse if an answer has come that the page has not shown.
function undo(row) {
  const last = row.answer && !row.answer.undone ? `the answer ${row.answer.class}` : "the last answer";
  const seen = [row, ...row.isGroup ? row.machines() : []].map(one => Date.parse(one.answer?.time ?? one.time) || 0);
  return order(row, "Take back", `undo ${new Date(Math.max(...seen)).toISOString()}`, {
    target: `${last} about ${nameOf(row)}`, reach: null, wayBack: null, done: "Sent: undo.",
  });
}
