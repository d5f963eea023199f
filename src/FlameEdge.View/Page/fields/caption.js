import { harmless } from "../base/actions.js";
import { element } from "../base/dom.js";
import { command } from "../base/requests.js";

// Agents refuse longer texts.
const longest = { name: 60, unit: 16 };

/** The form with the name and the unit of a field. It sends them to the present devices of the dataset. */
export function captionForm(devices, field, actions) {
  const known = { ...devices().find(row => row.shown?.[field])?.shown[field] };
  const inputs = Object.keys(longest).map(key => element("input", {
    type: "text", name: key, maxlength: longest[key], value: known[key] ?? "", placeholder: key, "aria-label": `The ${key} of ${field}`,
  }));
  const form = element("form", { class: "caption acts", autocomplete: "off" },
    ...inputs, element("button", { type: "submit", "aria-label": `Set the name and the unit of ${field}` }, "Set"));
  form.addEventListener("submit", event => {
    event.preventDefault();
    const done = `Sent: the name and the unit of ${field}.`;
    actions.press({ wayBack: harmless, send: () => send(devices(), field, inputs, known), done });
  });
  return form;
}

// Only a changed text is sent, because devices may have units of their own.
async function send(rows, field, inputs, known) {
  const all = rows.filter(row => row.id.endsWith("/all"));
  if (rows.length === 0) {
    return "This dataset has no device yet. Try again after its first message.";
  }

  for (const { name, value } of inputs.filter(input => input.value.trim() !== (known[input.name] ?? ""))) {
    for (const { id } of all.length > 0 ? all : rows) {
      const problem = await command(id, `field ${field} ${name} ${value}`.trim());
      if (problem !== null) {
        return problem;
      }
    }

    known[name] = value.trim();
  }

  return null;
}
