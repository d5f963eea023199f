import { harmless } from "../base/actions.js";
import { element } from "../base/dom.js";
import { draftKey, keepDraft } from "../base/drafts.js";
import { command } from "../base/requests.js";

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
    actions.press({
      wayBack: harmless,
      problem: changed.length === 0 ? `Change the name or the unit of ${field} first.` : null,
      send: async () => await takeBackCommands(devices(), field, changed) ?? save(texts),
      done: `${dataset}: the name and the unit of ${field} are saved.`,
      typed: inputs,
    });
  });
  return form;
}

// What the command `field` has given to a device would hide the settings.
async function takeBackCommands(rows, field, changed) {
  const ids = rows.some(row => row.isGroup) ? rows.filter(row => row.isGroup) : rows;
  for (const { name, defaultValue } of changed) {
    const isHidden = rows.some(row => (row.shown?.[field]?.[name] ?? defaultValue) !== defaultValue);
    for (const { id } of isHidden ? ids : []) {
      const problem = await command(id, `field ${field} ${name}`);
      if (problem !== null) {
        return problem;
      }
    }
  }

  return null;
}
