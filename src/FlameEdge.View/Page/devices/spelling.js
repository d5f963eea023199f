// Finds typing errors in the names of classes, by the rule of the agent.

const lettersOf = name => [...name.normalize().toLowerCase()];

/** The known name that differs from a new one only in letter case, or by one wrong, missing, added or swapped letter. */
export const alike = (name, known) => known.includes(name) ? undefined : known.find(other => isNear(lettersOf(name), lettersOf(other)));

function isNear(one, other) {
  const at = one.findIndex((letter, index) => letter !== other[index]);
  const rest = (letters, skipped) => letters.slice((at < 0 ? one.length : at) + skipped).join("");
  const isSwap = one[at] === other[at + 1] && one[at + 1] === other[at];
  return [[1, 1], [1, 0], [0, 1], ...isSwap ? [[2, 2]] : []].some(([first, second]) => rest(one, first) === rest(other, second));
}
