// All elements are created here, so that text from devices is always inserted as text and never as HTML.

const svgNamespace = "http://www.w3.org/2000/svg";

/** An element with attributes and children; a child may be text. Children that are null are left out. */
export function element(name, attributes = {}, ...children) {
  return filled(document.createElement(name), attributes, children);
}

/** An SVG element with attributes and children. */
export function drawing(name, attributes = {}, ...children) {
  return filled(document.createElementNS(svgNamespace, name), attributes, children);
}

/** The icon of a state. It is hidden from screen readers, because its label is beside it. */
export function shape(state) {
  return drawing("svg", { class: "shape", "aria-hidden": "true" }, drawing("use", { href: `#shape-${state}` }));
}

/** Sets a text only if it differs, so that an unchanged page is not redrawn. */
export function write(target, text) {
  if (target.textContent !== text) {
    target.textContent = text;
  }
}

function filled(target, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    target.setAttribute(name, value);
  }

  target.append(...children.filter(child => child !== null));
  return target;
}

/** Up to 16 hexadecimal digits. Browsers have randomUUID only for localhost and HTTPS. */
export const randomId = () => crypto.getRandomValues(new BigUint64Array(1))[0].toString(16);
