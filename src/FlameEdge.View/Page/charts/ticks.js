// The positions and labels of an axis's ticks. Times are local.

const second = 1_000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;
const timeSteps = [1, 5, 10, 15, 30].map(count => count * second)
  .concat([1, 2, 5, 10, 15, 30].map(count => count * minute), [1, 2, 3, 6, 12].map(count => count * hour), [1, 2, 7, 14, 28, 91, 364].map(count => count * day));
const times = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit" });
const exactTimes = new Intl.DateTimeFormat("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit" });
const dates = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });

/** Round tick values from `low` to `high`. `most` limits their number. */
export function numberTicks(low, high, most, isWhole = false) {
  const rough = (high - low) / Math.max(1, most);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = Math.max(isWhole ? 1 : 0, [1, 2, 5, 10].find(factor => factor * power >= rough * 0.999) * power);
  const first = Math.ceil(low / step - 1e-9);
  const size = Math.floor(high / step + 1e-9) - first + 1;
  return Array.from({ length: Math.max(0, Math.min(size, most + 2)) }, (_, index) => ({ at: (first + index) * step, text: numberText((first + index) * step, step) }));
}

/** Ticks at full hours, days and so on, in local time. */
export function timeTicks(from, to, most) {
  const step = timeSteps.find(size => (to - from) / size <= most) ?? timeSteps.at(-1);
  const midnight = new Date(from).setHours(0, 0, 0, 0);
  const ticks = [];
  for (let passed = Math.floor((from - midnight) / step) * step; ; passed += step) {
    const time = new Date(midnight);
    time.setSeconds(passed / second); // Uses local time, because a day may have 23 or 25 hours.
    const at = time.getTime();
    if (at > to) {
      return ticks;
    }

    if (at >= from && at > (ticks.at(-1)?.at ?? -Infinity)) {
      ticks.push({ at, text: at === new Date(at).setHours(0, 0, 0, 0) ? dates.format(time) : (step < minute ? exactTimes : times).format(time) });
    }
  }
}

function numberText(value, step) {
  const decimals = Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
  const count = Math.floor(Math.log10(Math.abs(value) || step)) + 1 - Math.floor(Math.log10(step) + 1e-9);
  return (decimals > 5 || Math.abs(value) >= 1e7) && count <= 4
    ? Number(value.toPrecision(4)).toExponential()
    : (Object.is(Math.round(value / step), -0) || Math.round(value / step) === 0 ? 0 : value).toFixed(decimals);
}
