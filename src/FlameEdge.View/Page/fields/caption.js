import { harmless } from "../base/actions.js";
import { element } from "../base/dom.js";
import { draftKey, keepDraft } from "../base/drafts.js";
import { command } from "../base/requests.js";
import { namesOf } from "../devices/orders.js";

// Agents refuse longer texts.
const longest = { name: 60, unit: 16 };

/**
 * The form with the name and the unit of a field.
 * @param save Writes the changed keys into the settings. Returns an error text or null.
 * @param devices Returns the present devices of the dataset.
 */
export function captionForm(dataset, { name: field, shown }, actions, save, devices) {
  const inputs = Object.keys(longest).map(key => element("input", {
    type: "text", name: key, maxlength: longest[key], value: shown?.[key] ?? "", placeholder: key, "aria-label": `The ${key} of ${field}`,
  }));
  const form = element("form", { class: "caption acts", autocomplete: "off" },
    ...inputs, element("button", { type: "submit", "aria-label": `Set the name and the unit of ${field}` }, "Set"));
  inputs.forEach(input => keepDraft(input, draftKey(dataset, field, input.name)));
  form.addEventListener("submit", event => {
    event.preventDefault();
    const changed = inputs.filter(input => input.value.trim() !== input.defaultValue);
    const texts = Object.fromEntries(changed.map(input => [input.name, input.value.trim()]));
    const rows = devices();
    const differing = changed.filter(input => rows.some(row => differs(row, field, input)));
    const own = rows.filter(row => !row.isGroup && differing.some(input => differs(row, field, input)));
    const keys = differing.map(input => input.name);
    actions.press({
      label: "Set",
      target: `the ${Object.keys(texts).join(" and the ")} of ${field}`,
      reach: own.length > 0 ? `It erases the ${keys.join(" and the ")} that a command has given to it at ${namesOf(own)}.` : null,
      wayBack: keys.length > 0 ? null : harmless,
      problem: changed.length === 0 ? `Change the name or the unit of ${field} first.` : null,
      send: async () => await takeBackCommands(rows, field, keys) ?? save(texts),
      done: `${dataset}: the name and the unit of ${field} are saved.`,
      typed: inputs,
    });
  });
  return form;
}

const differs = (row, field, { name, defaultValue }) => (row.shown?.[field]?.[name] ?? defaultValue) !== defaultValue;

// What the command `field` has given to a device would hide the settings.
async function takeBackCommands(rows, field, keys) {
  const ids = rows.some(row => row.isGroup) ? rows.filter(row => row.isGroup) : rows;
  for (const name of keys) {
    for (const { id } of ids) {
      const problem = await command(id, `field ${field} ${name}`);
      if (problem !== null) {
        return problem;
      }
    }
  }

  return null;
}
