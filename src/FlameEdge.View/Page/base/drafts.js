// Typed text is kept here until it is sent, so that it outlasts its field. Fields with the same key show the same text.

const drafts = new Map();

addEventListener("input", ({ target }) => target.dataset.draft && put(target.dataset.draft, target.value));

/** The key of a draft, such as that of a device's note. */
export const draftKey = (...names) => JSON.stringify(names);

/** The text that is typed and not sent; empty for none. */
export const draftOf = key => drafts.get(key) ?? "";

/** Lets a field show and keep a draft. Without one it shows its default value. */
export function keepDraft(input, key) {
  if (input.dataset.draft !== key) {
    input.dataset.draft = key;
    input.value = drafts.get(key) ?? input.defaultValue;
  }
}

/** Forgets the draft of a field, unless people have typed on since `sent`. Returns a function that brings it back. */
export function takeDraft(input, sent) {
  const key = input.dataset.draft;
  if ((drafts.get(key) ?? sent) === sent) {
    drafts.delete(key);
    [input, ...fieldsOf(key)].forEach(field => field.value = field.defaultValue);
  }

  return () => drafts.has(key) || put(key, sent);
}

function put(key, text) {
  drafts.set(key, text);
  fieldsOf(key).filter(field => field.value !== text).forEach(field => field.value = text);
}

const fieldsOf = key => [...document.querySelectorAll("input[data-draft]")].filter(field => field.dataset.draft === key);
