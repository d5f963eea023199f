// What each site of a Canoe job knows, and the boxes and arrows that show it.

// With more sites, those that know the same and lend nothing share a box.
const mostSingle = 4;
const names = new Intl.Collator("en", { numeric: true });

/**
 * The sites of a job, each with its own and its borrowed faults. A live site has these in its agent's retained state.
 * For other sites, `loans` has the packets that this page has seen since its start.
 */
export function sitesOf(crew, loans, machinesOf, isLive) {
  const peers = crew.plan?.channels.filter(channel => channel.lower === channel.upper).map(channel => channel.lower) ?? [];
  const workers = crew.workers.filter(worker => peers.length > 0 ? peers.includes(worker.role) : worker.role !== "directory");
  const ofAgent = Map.groupBy(workers, worker => worker.agent);

  // Sites name their lenders in the same way.
  const nameOf = ({ name, agent, dataset }) => !agent ? name : ofAgent.get(agent).length > 1 ? `${agent}/${dataset ?? name}` : agent;
  const named = new Map(workers.map(worker => [worker.name, nameOf(worker)]));
  const seen = Map.groupBy(loans.map(loan => ({ ...loan, from: named.get(loan.helper) ?? loan.helper })), loan => loan.site);
  const sites = workers.map(worker => ({
    name: named.get(worker.name),
    condition: worker.condition,
    machines: machinesOf(worker),
    hasReported: Boolean(worker.known),
    ...faultsOf(worker.known ?? (isLive ? [] : null), seen.get(worker.name) ?? []),
  }));
  return withLenders(sites).sort((one, other) => names.compare(one.name, other.name));
}

/** The boxes of the drawing. A box has the keys of a site, and `names` for all its sites. */
export function boxesOf(sites) {
  const lenders = new Set(sites.flatMap(site => site.borrowed.map(fault => fault.from)));
  const keyOf = site => sites.length <= mostSingle || lenders.has(site.name) ? site
    : JSON.stringify([site.condition, site.hasReported, site.own.map(fault => fault.name).sort(), site.borrowed.map(loanKey).sort()]);
  return [...Map.groupBy(sites, keyOf).values()].map(same => ({
    ...same[0],
    names: same.map(site => site.name),
    machines: same.flatMap(site => site.machines),
    own: same.length === 1 ? same[0].own : same[0].own.map(({ name }) => ({ name })),
  }));
}

/** An arrow for each borrowed fault of each box. With `areMerged`, one arrow leads to all boxes that have the same packet. */
export function arrowsOf(boxes, areMerged) {
  const all = boxes.flatMap((box, end) => box.borrowed.map(fault =>
    ({ ...fault, to: box.names, start: boxes.findIndex(lender => lender.name === fault.from), end })));
  return [...Map.groupBy(all, arrow => areMerged ? loanKey(arrow) : arrow).values()]
    .map(same => ({ ...same[0], to: same.flatMap(arrow => arrow.to).sort(names.compare) }))
    .sort((one, other) => one.start - other.start || names.compare(one.name, other.name) || one.end - other.end);
}

const loanKey = ({ name, from, bytes }) => JSON.stringify([name, from, bytes]);

// The first class is the healthy one. A site reports bytes only for relative specialists.
function faultsOf(known, loans) {
  const bytesOf = ({ name, from }) => loans.find(loan => loan.name === name && loan.from === from)?.bytes;
  return {
    own: (known ?? []).slice(1).filter(fault => fault.rows > 0).map(({ name, rows }) => ({ name, rows })),
    borrowed: (known?.filter(fault => fault.from) ?? loans)
      .map(fault => ({ name: fault.name, from: fault.from, bytes: fault.bytes ?? bytesOf(fault) })),
  };
}

// A borrowed fault stays when its lender leaves the job. A lender without a report knows at least what it has lent.
function withLenders(sites) {
  const all = new Map(sites.map(site => [site.name, site]));
  for (const { name, from } of sites.flatMap(site => site.borrowed)) {
    const lender = all.get(from) ?? { name: from, condition: "left", machines: [], hasReported: false, own: [], borrowed: [] };
    all.set(from, lender);
    if (!lender.hasReported && !lender.own.some(fault => fault.name === name)) {
      lender.own.push({ name });
    }
  }

  return [...all.values()];
}
