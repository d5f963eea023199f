// Keyboard and pointer input for a chart. Both can read the values at a position and mark a range.

const shortestDrag = 5;
const edgeShare = 0.5;
const jumps = { ArrowLeft: -1, ArrowRight: 1, PageUp: -0.1, PageDown: 0.1, Home: -Infinity, End: Infinity };

/**
 * @param target The element that receives input.
 * @param chart Has `placeOf(x)`, `read(at)`, `mark(from, to, isDone)`, `leave()`, `stops` and `position`.
 */
export function follow(target, chart) {
  let start = null;
  let anchor = null;
  let isMarking = false;
  let earlierMark = null;

  target.addEventListener("keydown", event => {
    // At the edge of a zoomed chart, an arrow key moves the view.
    const edge = { ArrowLeft: chart.stops[0], ArrowRight: chart.stops.at(-1) };
    if (Object.hasOwn(edge, event.key) && (edge[event.key] ?? null) === chart.position) {
      chart.zoom?.move(jumps[event.key] * edgeShare);
    }

    const { stops } = chart;
    if (event.key === "Escape" && chart.marked !== null) {
      chart.mark(null, null, true);
      anchor = null;
      event.preventDefault();
    } else if (Object.hasOwn(jumps, event.key) && stops.length > 0 && !event.ctrlKey && !event.altKey && !event.metaKey) {
      const step = jumps[event.key];
      const index = chart.position === null ? stops.length - 1 : stops.findIndex(at => at >= chart.position);
      const next = Math.min(stops.length - 1, Math.max(0, index + (Math.abs(step) < 1 ? Math.sign(step) * Math.max(1, Math.round(stops.length / 10)) : step)));
      anchor = event.shiftKey ? anchor ?? stops[index] : null;
      chart.read(stops[next]);
      if (anchor !== null && anchor !== stops[next]) {
        chart.mark(Math.min(anchor, stops[next]), Math.max(anchor, stops[next]), true);
      }

      event.preventDefault();
    }
  });

  target.addEventListener("pointerdown", event => {
    if (!isMarking) {
      earlierMark = chart.marked;
    } else if (chart.zoom?.isPinching) {
      chart.mark(...earlierMark ?? [null, null], false); // Undoes the mark that the first finger of a pinch has drawn.
    }

    start = event.button === 0 && !chart.zoom?.isPinching ? event.offsetX : null;
    anchor = null;
    isMarking = false;
  });
  target.addEventListener("pointermove", event => {
    if (chart.zoom?.isPinching) {
      return;
    }

    const at = chart.placeOf(event.offsetX);
    if (start !== null && !isMarking && Math.abs(event.offsetX - start) >= shortestDrag && chart.canMark) {
      isMarking = true;
      target.setPointerCapture(event.pointerId);
    }

    if (isMarking) {
      const other = chart.placeOf(start);
      chart.mark(Math.min(at, other), Math.max(at, other), false);
    }

    chart.read(nearest(chart.stops, at));
  });
  target.addEventListener("pointerup", event => {
    if (isMarking && chart.marked !== null) {
      chart.mark(...chart.marked, true);
    } else if (start !== null) {
      chart.read(nearest(chart.stops, chart.placeOf(event.offsetX)));
    }

    start = null;
    isMarking = false;
  });
  target.addEventListener("pointercancel", () => {
    start = null; // The finger scrolls the page.
    isMarking = false;
  });
  // A touch keeps the values visible after the finger is lifted.
  target.addEventListener("pointerleave", event => event.pointerType === "touch" || chart.leave());
  target.addEventListener("blur", () => chart.leave());
}

function nearest(stops, at) {
  const next = stops.findIndex(stop => stop >= at);
  return next < 0 ? stops.at(-1) ?? null : next > 0 && at - stops[next - 1] < stops[next] - at ? stops[next - 1] : stops[next];
}
