import { drawing, element } from "../base/dom.js";
import { count } from "../base/words.js";
import { fitted } from "../charts/lettering.js";
import { levelsOf, linesOf, ownChannelsOf } from "./cells.js";
import { conditions, countsOf } from "./crew.js";

// All lengths are multiples of the font size, so that the drawing grows with the text.
const narrowest = 11.5;
const widest = 21;
const gap = 1.6;
const between = 3.4;
const lineHeight = 1.7;
const letterShare = 0.85;

// A box with more workers shows counts instead of all names.
const mostNamed = 6;

// This many boxes side by side need the whole width of the page.
const many = { least: 4, most: 8 };

/** The roles of a job and the channels between them, with the workers on them. */
export class Graph {
  #crew = null;
  #frame = 0;

  constructor() {
    this.element = element("div", { class: "graph" });
    new ResizeObserver(() => this.#drawSoon()).observe(this.element);
  }

  /** Shows the current workers. */
  show(crew) {
    this.#crew = crew;
    this.#drawSoon();
  }

  #drawSoon() {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      this.#draw();
    });
  }

  #draw() {
    const width = this.element.clientWidth;
    if (width === 0 || !this.#crew?.plan) {
      this.element.replaceChildren();
      return;
    }

    const { plan, workers } = this.#crew;
    const needed = Math.max(...levelsOf(plan, workers, Infinity).map(cells => cells.length));
    this.element.parentElement.classList.toggle("wide", needed >= many.least && needed <= many.most);
    const size = letterShare * Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
    const levels = levelsOf(plan, workers, Math.max(1, Math.floor((width / size + gap) / (narrowest + gap))));
    let top = 1;
    for (const cells of levels) {
      const cellWidth = Math.min(widest * size, (width - gap * size * (cells.length - 1)) / cells.length) - 1;
      const start = (width - cells.length * cellWidth - (cells.length - 1) * gap * size) / 2;
      cells.forEach((cell, index) => Object.assign(cell, { lines: textOf(cell, plan), width: cellWidth, left: start + index * (cellWidth + gap * size), top }));
      const height = Math.max(...cells.map(cell => (cell.lines.length + 1) * lineHeight * size + size));
      cells.forEach(cell => cell.height = height);
      top += height + between * size;
    }

    const cells = levels.flat();
    const height = top - between * size + 1;
    this.element.replaceChildren(drawing("svg", { width, height, viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": sentenceOf(plan, workers), "font-size": size },
      ...linesOf(plan, cells).flatMap(line => line.ends.map(drawLine)),
      ...cells.map(cell => drawCell(cell, size)),
      ...labelsOf(linesOf(plan, cells), size)));
  }
}

// Each line has a shape, a text, and a text at its end.
function textOf({ role, workers }, plan) {
  const own = ownChannelsOf(plan, role);
  const named = workers.length <= mostNamed ? workers : workers.filter(worker => ["alarm", "warning"].includes(conditions[worker.condition].tone)).slice(0, mostNamed - 3);
  return [
    ...workers.length <= mostNamed ? [] : countsOf(workers).slice(0, mostNamed).map(({ condition, number }) => ({ condition, text: `${count(number)} ${conditions[condition].word}`, end: "" })),
    ...named.map(worker => ({ condition: worker.condition, text: worker.agent ?? worker.name, end: endOf(worker) })),
    ...own.length > 0 && workers.length > 1 ? [{ condition: null, text: `with each other: ${own.join(", ")}`, end: "" }] : [],
  ];
}

function endOf({ condition, round }) {
  const { word, tone } = conditions[condition];
  return ["active", "done"].includes(tone) || condition === "ended" ? round === null ? "" : `round ${count(round)}` : word;
}

function drawCell({ role, group, workers, lines, left, top, width, height }, size) {
  const pad = size * 0.8;
  const heading = group ? `${role} · ${group}` : role;
  const number = workers.length > 1 ? count(workers.length) : "";
  return drawing("g", { class: "cell" },
    drawing("rect", { x: left, y: top, width, height, rx: size * 0.5 }),
    label("heading", fitted(heading, width - 2 * pad - number.length * size, size, 650), left + pad, top + size * 1.7),
    label("end", number, left + width - pad, top + size * 1.7),
    ...lines.flatMap((line, index) => {
      const base = top + size * 1.7 + (index + 1) * lineHeight * size;
      const indent = line.condition === null ? 0 : size * 1.5;
      return [
        line.condition === null ? null : drawing("use", { href: `#shape-${conditions[line.condition].shape}`, class: conditions[line.condition].tone, x: left + pad, y: base - size * 0.88, width: size, height: size }),
        label(line.condition === null ? "end start" : "", fitted(line.text, width - 2 * pad - indent - line.end.length * size * 0.55, size), left + pad + indent, base),
        label("end", line.end, left + width - pad, base),
      ].filter(part => part !== null);
    }));
}

function drawLine([lower, upper]) {
  const [x1, y1, x2, y2] = [lower.left + lower.width / 2, lower.top, upper.left + upper.width / 2, upper.top + upper.height];
  const middle = (y1 + y2) / 2;
  return drawing("path", { class: "line", d: `M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2}` });
}

// Channels between the same boxes share a label.
function labelsOf(lines, size) {
  const places = Map.groupBy(lines, ({ ends }) => {
    const spots = ends.map(([lower, upper]) => [(lower.left + lower.width / 2 + upper.left + upper.width / 2) / 2, (lower.top + upper.top + upper.height) / 2]);
    return spots.sort(([one], [other]) => one - other)[spots.length >> 1].map(Math.round).join(" ");
  });
  return [...places].map(([place, all]) => {
    const [x, y] = place.split(" ").map(Number);
    const text = all.map(line => line.name).join(", ");
    const width = text.length * size * 0.56 + size;
    return drawing("g", { class: "channel" },
      drawing("rect", { x: x - width / 2, y: y - size * 0.8, width, height: size * 1.6, rx: size * 0.8 }),
      drawing("text", { x, y: y + size * 0.35, "text-anchor": "middle" }, text));
  });
}

const label = (name, text, x, y) => drawing("text", { class: name, x, y }, text);

function sentenceOf(plan, workers) {
  const roles = plan.roles.map(role => `${count(workers.filter(worker => worker.role === role.name).length)} ${role.name}`);
  const channels = plan.channels.map(channel => channel.lower === channel.upper ? `${channel.lower} with each other over ${channel.name}` : `${channel.lower} with ${channel.upper} over ${channel.name}`);
  return `Workers by role: ${roles.join(", ")}. They exchange messages: ${channels.join("; ")}. The table below lists all workers.`;
}
