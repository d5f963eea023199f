// The page of a replay. The imports are those of the live page; AlarmPage.cs puts all of them into one file.

import { element, write } from "../base/dom.js";
import { clock, digits, duration, several, units } from "../base/words.js";
import { Chart } from "../charts/chart.js";

// An alarm is shown with at least this many columns on each side.
const columnsAround = 60;
const states = { unusual: "warning", silent: "silent" };
const { result, first, step, items, curves } = JSON.parse(document.getElementById("replay").textContent);
const part = name => document.getElementById(`replay-${name}`);
const alarms = Map.groupBy(items, alarm => alarm.device);
const alarmsOf = device => alarms.get(device.name) ?? [];
const devices = result.devices.toSorted((one, other) => alarmsOf(other).length - alarmsOf(one).length);

function linesOf(device) {
  const own = curves.filter(curve => curve.device === device.name);
  const isWide = own.some(curve => curve.columns.some(values => values.length > 1));
  const pointsOf = (values, column) => values.length === 0 ? []
    : (isWide ? [values[0], values.at(-1)] : values).map((value, half) => [first + step * (column + half / 2), value]);
  return own.map(({ name, columns }) => ({ name, panel: name, points: columns.flatMap(pointsOf) }));
}

function bandsOf(device) {
  const band = ({ from, to }, row, state, text) =>
    ({ from, to: Math.max(Date.parse(to), Date.parse(from) + 1), row, caption: row, state, text });
  const faults = (result.score?.faults ?? []).filter(fault => fault.device === device.name);
  return [
    ...alarmsOf(device).map(alarm => band(alarm, "alarm", states[alarm.kind] ?? "alarm", alarm.why)),
    ...faults.map(fault => band(fault, "fault", "question", fault.what || "known fault")),
  ];
}

function itemOf(alarm, chart, content) {
  const [from, to] = [alarm.from, alarm.to].map(Date.parse);
  const button = element("button", { type: "button" },
    element("strong", {}, `${clock(alarm.from)}, ${alarm.lasted ? `for ${alarm.lasted}` : "until the end"}`),
    alarm.why, alarm.ended ? element("small", {}, alarm.ended) : null);
  button.addEventListener("click", () => {
    const isReason = line => alarm.values.some(value => `${value} `.startsWith(`${line.name} `));
    part("alarms").querySelector("[aria-current]")?.removeAttribute("aria-current");
    button.setAttribute("aria-current", "true");
    chart.zoom.showAround([from - columnsAround * step, to + columnsAround * step]);
    chart.show({ ...content, lines: content.lines.toSorted((one, other) => isReason(other) - isReason(one)) });
    scrollTo(0, 0);
  });
  return element("li", {}, button);
}

function show(device) {
  const chart = new Chart({ title: device.name, zoomed: () => {} });
  const content = {
    x: "time", from: Date.parse(device.from) - step, to: Date.parse(device.to) + step, lines: linesOf(device), bands: bandsOf(device),
    nothing: "Only the devices with the most alarms have curves.",
  };
  chart.show(content);
  part("chart").replaceChildren(chart.element);
  part("alarms").replaceChildren(element("li", {}, alarms.has(device.name) ? "" : "No alarms."));
  alarmsOf(device).forEach(alarm => part("alarms").append(itemOf(alarm, chart, content)));
}

const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
const isCoarse = step > result.secondsBetweenRows * units.s;
write(part("summary"), `${several(items.length, "incident")} in ${several(result.rows, "row")}; `
  + `unusual for ${digits(100 * result.shareInAlarm)} % of the time. Times are in ${zone}. `
  + (isCoarse ? `Curves show the lowest and the highest value of each ${duration(Math.max(step, units.s))}.` : ""));
part("notes").append(...result.notes.map(note => element("li", {}, note)));
part("device").append(...devices.map(device => element("option", {}, `${device.name}: ${several(alarmsOf(device).length, "incident")}`)));
part("device").addEventListener("change", event => show(devices[event.target.selectedIndex]));
show(devices[0]);
