import { element } from "../base/dom.js";

/**
 * A table with a heading for each column. A cell is a text or an element; the first one names its row.
 * On a phone the cells of a row are stacked, each with its heading.
 */
export function table(name, heads, rows) {
  const rowOf = ([first, ...cells]) => element("tr", {},
    element("th", { scope: "row" }, first),
    ...cells.map((cell, index) => element("td", { "data-head": heads[index + 1] }, cell)));
  return element("div", { class: "sheet listing", tabindex: "0", role: "region", "aria-label": name }, element("table", {},
    element("thead", {}, element("tr", {}, ...heads.map(head => element("th", { scope: "col" }, head)))),
    element("tbody", {}, ...rows.map(rowOf))));
}

/** Puts new content into a place. A table in it stays scrolled as it was, and keeps the focus. */
export function redraw(place, ...content) {
  const former = place.querySelector(".sheet");
  const { scrollTop = 0, scrollLeft = 0 } = former ?? {};
  const hadFocus = former !== null && former === document.activeElement;
  place.replaceChildren(...content.filter(part => part !== null));
  const sheet = place.querySelector(".sheet");
  sheet?.scrollTo(scrollLeft, scrollTop);
  if (hadFocus) {
    sheet?.focus({ preventScroll: true });
  }
}
