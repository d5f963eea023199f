import { element } from "./dom.js";

/** A table whose first cell names its row. In a narrow place each row becomes a block, and each cell shows its heading. */
export function table(heads, rows) {
  const rowOf = ([name, ...cells]) => element("tr", {},
    element("th", { scope: "row" }, element("div", {}, name)),
    ...cells.map((cell, index) => element("td", { "data-head": heads[index + 1] }, cell)));
  return element("div", { class: heads.length > 2 ? "figures stacking" : "figures" }, element("table", {},
    element("thead", {}, element("tr", {}, ...heads.map(head => element("th", { scope: "col" }, head)))),
    element("tbody", {}, ...rows.map(rowOf))));
}

/** Names with their values. A name without a value is left out. */
export const facts = pairs => element("dl", { class: "pairs" }, ...pairs.filter(([, value]) => value)
  .map(([name, value]) => element("div", {}, element("dt", {}, name), element("dd", {}, value))));
