// The boxes of a job's graph. Each box holds the workers of one role that are in the same groups.

/** Puts workers into boxes, in levels from the top. A level with more than `most` boxes gets one for each role. */
export function levelsOf(plan, workers, most) {
  const split = plan.channels.map(channel => channel.name).filter(name => new Set(workers.map(worker => worker.groups[name]).filter(Boolean)).size > 1);
  const levels = Map.groupBy(plan.roles, role => role.level);
  return [...levels.keys()].sort((one, other) => one - other).map(level => {
    const roles = levels.get(level);
    const fine = roles.flatMap(role => cellsOf(role, workers, split));
    return fine.length <= most ? fine : roles.flatMap(role => cellsOf(role, workers, []));
  });
}

/** The lines between boxes: those whose workers meet in a group of a channel. */
export function linesOf(plan, cells) {
  return plan.channels.filter(channel => channel.lower !== channel.upper).map(channel => ({
    name: channel.name,
    ends: cells.filter(cell => cell.role === channel.lower).flatMap(lower =>
      cells.filter(cell => cell.role === channel.upper && meet(lower, cell, channel.name)).map(upper => [lower, upper])),
  })).filter(line => line.ends.length > 0);
}

/** Channels on which the workers of a role meet each other. */
export const ownChannelsOf = (plan, role) => plan.channels.filter(channel => channel.lower === role && channel.upper === role).map(channel => channel.name);

function cellsOf(role, workers, split) {
  const own = workers.filter(worker => worker.role === role.name);
  const groups = Map.groupBy(own, worker => [...new Set(split.map(name => worker.groups[name]).filter(Boolean))].join(", "));
  return groups.size === 0 ? [{ role: role.name, group: "", workers: [] }] : [...groups].map(([group, members]) => ({ role: role.name, group: groups.size > 1 ? group : "", workers: members }))
    .sort((one, other) => one.group < other.group ? -1 : 1);
}

function meet(lower, upper, channel) {
  const groups = new Set(upper.workers.map(worker => worker.groups[channel]));
  return lower.workers.length === 0 || upper.workers.length === 0 || lower.workers.some(worker => groups.has(worker.groups[channel]));
}
