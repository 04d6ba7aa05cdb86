// What a drain will do to the cluster.

/** @typedef {{required: number, voters: string[], missing: string[]}} Raft */

/**
 * @param {{name: string, isUp: boolean}} member the one to drain
 * @param {Raft | null} raft the part `raft` of `cluster.get`, or null if it is not known now
 * @param {string[]} spares the members that may vote, and do not
 * @returns {{warning: string, text: string, isRefused?: boolean}} the warning is empty if grants go on
 */
export function effectOfDrain({ name, isUp }, raft, spares) {
  const handsOver = `Other members take over the locks that ${name} serves. Leases and waits are kept. Its process then exits.`;
  if (raft === null) {
    return { warning: 'All grants may stop: the page does not know the voters at the moment.', text: `The process of ${name} exits.` };
  }
  if (!isUp) {
    return { warning: '', text: `${name} is not responding, or has left.`, isRefused: true };
  }
  if (!raft.voters.includes(name)) {
    return { warning: '', text: handsOver };
  }
  if (raft.required === 1) {
    return { warning: 'The only voter cannot be drained.', text: 'To stop the whole cluster, stop its processes.', isRefused: true };
  }
  const left = raft.voters.length - raft.missing.length - 1;
  const quorum = Math.floor(raft.required / 2) + 1;
  if (left >= quorum) {
    const fewer = 'It is a voter: the cluster tolerates fewer failures until another member takes its place.';
    return { warning: '', text: `${handsOver} ${fewer}` };
  }
  return {
    warning: spares.length > 0 ? `All grants stop unless ${spares.join(' or ')} takes its place.` : 'All grants stop.',
    text:
      `A quorum is ${quorum} voters, and this leaves ${left}. No lock is granted, renewed or released until another ` +
      `member votes, so holders lose their locks if that takes longer than their ttl. The process of ${name} exits.`,
  };
}
