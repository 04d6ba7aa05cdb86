/** Which cluster a client keeps to, and when it follows another one [R6]. It uses no clock and no socket. */

/** How long a silent address may still be a member of the own cluster. */
const SILENT_ADDRESS_TIMEOUT = 60_000;

/** @typedef {{cluster: string, clusterId?: string, formerClusterId?: string, members?: string[]}} ClusterWelcome */
/** @typedef {{url: string, welcome: ClusterWelcome}} Welcomed an address, and where it leads */

/**
 * A member tells no id before its first quorum. The name alone decides then.
 *
 * @param {ClusterWelcome} one
 * @param {ClusterWelcome} other
 */
function isSameCluster(one, other) {
  return one.cluster === other.cluster && (!one.clusterId || !other.clusterId || one.clusterId === other.clusterId);
}

/** @param {ClusterWelcome | null} welcome */
function describeCluster(welcome) {
  return `${welcome?.cluster}${welcome?.clusterId ? ` (id ${welcome.clusterId})` : ''}`;
}

/** The own cluster is that of the first welcome that the client has used. One for each client. */
export class OwnCluster {
  /** @type {ClusterWelcome | null} */
  #own = null;
  #given;
  /** @type {Set<string>} The given addresses at which the own cluster has answered, or which it has listed. */
  #familiar = new Set();
  /** @type {string[]} What it has listed last. A given name may stand for one of these. */
  #listed = [];
  /** @type {Map<string, ClusterWelcome>} The addresses that have led to other clusters in this outage. */
  #elsewhere = new Map();
  /** When the first of them did. */
  #elsewhereSince = Infinity;

  /** @param {string[]} given the addresses that the application gave */
  constructor(given) {
    this.#given = given;
  }

  /** @returns {string[]} what to tell a caller about the addresses that have led elsewhere in this outage */
  get warnings() {
    return [...this.#elsewhere].map(([url, welcome]) => this.#warning({ url, welcome }));
  }

  /** Whether a round could end with following, by what the addresses have led to in this outage. */
  get mayFollow() {
    return this.choose([...this.#elsewhere].map(([url, welcome]) => ({ url, welcome })), Infinity, false) !== undefined;
  }

  /** @param {ClusterWelcome} welcome */
  matches(welcome) {
    return this.#own === null || isSameCluster(this.#own, welcome);
  }

  /** @param {Welcomed} member of the own cluster. It ends the outage */
  foundOwn({ url, welcome }) {
    this.#own = { cluster: welcome.cluster, clusterId: welcome.clusterId ?? this.#own?.clusterId };
    this.#elsewhere.forEach((_, other) => this.#familiar.delete(other)); // Those clusters run beside the own one.
    this.#elsewhere.clear();
    this.#elsewhereSince = Infinity;
    this.listed([url]);
  }

  /** @param {string[]} urls of members of the own cluster */
  listed(urls) {
    this.#listed = urls;
    this.#given.filter(url => urls.includes(url)).forEach(url => this.#familiar.add(url));
  }

  /**
   * @param {Welcomed} member of another cluster
   * @param {number} now
   * @returns {string} a warning
   */
  foundOther(member, now) {
    this.#elsewhere.set(member.url, member.welcome);
    this.#elsewhereSince = Math.min(this.#elsewhereSince, now);
    return this.#warning(member);
  }

  /**
   * Decides after a round over all addresses, which has found the own cluster nowhere.
   *
   * @template {Welcomed} T
   * @param {T[]} others the members that have welcomed the client in that round
   * @param {number} now
   * @param {boolean} hasSilent whether an address has neither welcomed the client nor failed
   * @returns {T | undefined} the member whose cluster to follow
   */
  choose(others, now, hasSilent) {
    const given = others.filter(({ url }) => this.#given.includes(url));
    const waits = hasSilent && now - this.#elsewhereSince < SILENT_ADDRESS_TIMEOUT;
    // A page cannot resolve names, so it takes an answer at a listed address as the proof for a given one.
    const familiar = others.filter(({ url }) => this.#familiar.has(url) || this.#listed.includes(url));
    return others.find(({ welcome }) => welcome.formerClusterId && welcome.formerClusterId === this.#own?.clusterId)
      ?? given.find(one => given.filter(each => isSameCluster(one.welcome, each.welcome)).length > this.#given.length / 2)
      ?? given.find(({ welcome }) =>
        !waits && welcome.cluster === this.#own?.cluster && familiar.some(each => isSameCluster(welcome, each.welcome)));
  }

  /**
   * @param {ClusterWelcome} welcome of the cluster that is the own one from now on
   * @returns {string} an error to report
   */
  follow(welcome) {
    const former = describeCluster(this.#own);
    this.#own = welcome;
    this.#familiar.clear();
    return `this client now uses the cluster ${describeCluster(welcome)} instead of ${former}; its leases are lost`;
  }

  /** @param {Welcomed} member */
  #warning({ url, welcome }) {
    return `${url} leads to another cluster, ${describeCluster(welcome)}; this client keeps to ${describeCluster(this.#own)}`;
  }
}
