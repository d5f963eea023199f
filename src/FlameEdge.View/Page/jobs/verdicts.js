import { some } from "./figures.js";

// The verdicts of a round, worded for people without a background in machine learning.
const words = {
  late: "too late",
  left: "lost during the round",
  absent: "away during the whole round",
  refused: "refused",
  unheard: "cut off, since the gateway that collects for them was not counted",
  "not-selected": "not chosen for this round",
  surplus: "not needed, since others were faster",
};

/** Why workers were not counted in a round, one reason a line. */
export function reasonsOf(round, deviceOf) {
  const others = (round.others ?? []).filter(other => other.verdict !== "counted");
  const reasons = Map.groupBy(others, other => `${words[other.verdict] ?? other.verdict}${other.reason ? `: ${other.reason}` : ""}`);
  const named = [...reasons].map(([reason, all]) => [[...new Set(all.map(other => deviceOf(other.worker)))], reason])
    .map(([devices, reason]) => `${some(devices)} ${devices.length === 1 ? "was" : "were"} ${reason}`);
  const unnamed = typeof round.workers === "number" ? round.workers - round.counted - others.length : 0;
  return unnamed > 0 && others.length > 0 ? [...named, `${unnamed} more ${unnamed === 1 ? "was" : "were"} not counted`] : named;
}
