import { drawing } from "../base/dom.js";

const family = "system-ui, sans-serif";
const ruler = document.createElement("canvas").getContext("2d");

/** How wide a text is. */
export function widthOf(text, size, weight = 400) {
  ruler.font = `${weight} ${size}px ${family}`;
  return ruler.measureText(text).width;
}

/** Shortens a text to fit a width. Returns an empty text if fewer than two letters fit. */
export function fitted(text, width, size, weight = 400) {
  if (widthOf(text, size, weight) <= width) {
    return text;
  }

  const letters = [...text.slice(0, 200)];
  let length = letters.length;
  while (length > 0 && widthOf(`${letters.slice(0, length).join("")}…`, size, weight) > width) {
    length--;
  }

  return length < 2 ? "" : `${letters.slice(0, length).join("").trimEnd()}…`;
}

/** A text in a drawing. */
export const letters = (text, x, y, size, fill, attributes = {}) =>
  drawing("text", { x, y, fill, "font-size": size, "font-family": family, ...attributes }, text);
