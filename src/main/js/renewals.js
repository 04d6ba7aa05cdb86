/** The renewals of all leases of a client. */

const RENEWALS_PER_TTL = 3;
/** Shorter leases go alone and at once: the response for several waits for the slowest owner. */
const BULK_TTL = 5_000;
/** The most leases that a member accepts in one request. */
const BULK_LIMIT = 1_000;
/** What a request takes beside its leases, at most. */
const ENVELOPE_BYTES = 96;
/** For how long a member waits for the owner, at least and at most. */
const SHORTEST_RENEW_TIMEOUT = 1_800;
const LONGEST_RENEW_TIMEOUT = 8_000;
/** What may be unanswered at once. Beyond it, renewals wait here, the most pressing first. */
const LEAST_RENEWING = 256;
const MOST_RENEWING = 4_096;
const RENEWING_REQUESTS_LIMIT = 512;
/** A slower response halves the window: in a long queue at the owner, no urgent renewal can pass. */
const SLOW_RESPONSE = 1_000;
/** The time between two leases that are renewed only because the connection is new. */
const RECONNECT_INTERVAL = 2;
/** How much earlier such a renewal must come than the regular one, to be worth its load. */
const RECONNECT_GAIN = 10_000;

/**
 * A lease as the schedule sees it. The lease keeps its own deadline.
 *
 * @typedef {object} Renewable
 * @property {{lock: string, leaseId: string, token: number}} args
 * @property {() => boolean} lives
 * @property {(sentAt: number, ttl: number) => void} renewed calls `schedule` if this extends the lease
 * @property {() => void} gone
 */

/**
 * The next renewal of a lease. Each successful renewal replaces it.
 *
 * @typedef {object} Renewal
 * @property {Renewable} lease
 * @property {number} ttl
 * @property {number} endsAt
 * @property {number} dueAt
 * @property {number} joinsAt from when it goes along with others that are due
 * @property {Renewal[]} [request] the last request for it
 */

/** @typedef {{ttl: number} | {error: {code: string}}} RenewalOutcome */

/**
 * Renews leases with one timer: each a third into its time to live, and soon again if that fails or is not
 * answered [H3]. Leases that are due at about the same time share a request, and so stay together.
 */
export class RenewalSchedule {
  #link;
  #clock;
  #alarms;
  /** @type {Map<Renewable, Renewal>} */
  #renewals = new Map();
  /** @type {Set<Renewal>} Those that wait for room, in the order in which their leases end. */
  #due = new Set();
  #inBulk = false;
  /** A proxy may accept less than the member does. */
  #bytesAccepted = Infinity;
  #window = 1_024;
  #leasesInFlight = 0;
  #requestsInFlight = 0;
  #wakesAt = Infinity;
  #cancelTimer = () => {};

  /**
   * @param {import('./link.js').Link} link
   * @param {import('./base.js').Clock} clock
   * @param {import('./base.js').Alarms} alarms
   */
  constructor(link, clock, alarms) {
    this.#link = link;
    this.#clock = clock;
    this.#alarms = alarms;
  }

  /**
   * Plans the next renewal of a lease that was granted or renewed.
   *
   * @param {Renewable} lease
   * @param {number} from the time from which the holder counts `ttl`
   * @param {number} ttl
   */
  schedule(lease, from, ttl) {
    this.stop(lease);
    const dueAt = from + ttl / RENEWALS_PER_TTL;
    this.#renewals.set(lease, { lease, ttl, endsAt: from + ttl, dueAt, joinsAt: dueAt - ttl / 30 });
    this.#wakeAt(dueAt);
  }

  /** @param {Renewable} lease */
  stop(lease) {
    const renewal = this.#renewals.get(lease);
    if (renewal) {
      this.#renewals.delete(lease);
      this.#due.delete(renewal);
    }
  }

  /**
   * Renews all leases now: a member tells of a loss only over the socket that spoke for the lease last [R2].
   * Many take their time: a member has just failed, and the others are busy with that.
   *
   * @param {{features?: string[]}} welcome
   */
  reconnected({ features }) {
    this.#inBulk = features?.includes('lock.renewAll') ?? false;
    const now = this.#clock.now();
    [...this.#renewals.values()].forEach((renewal, index) => {
      const earlyAt = now + (index - index % LEAST_RENEWING) * RECONNECT_INTERVAL;
      if (renewal.dueAt - earlyAt > (index < LEAST_RENEWING ? 0 : RECONNECT_GAIN)) {
        renewal.dueAt = earlyAt;
      }
    });
    this.#wake();
  }

  /** @param {number} time */
  #wakeAt(time) {
    if (time < this.#wakesAt) {
      this.#cancelTimer();
      this.#wakesAt = time;
      this.#cancelTimer = this.#alarms.after(time - this.#clock.now(), () => this.#wake());
    }
  }

  #wake() {
    this.#cancelTimer();
    this.#wakesAt = Infinity;
    if (!this.#link.isUp) {
      return; // The next welcome says in which form to renew.
    }
    const now = this.#clock.now();
    const waiting = [...this.#renewals.values()].filter(renewal => !this.#due.has(renewal));
    const gathers = this.#inBulk && waiting.some(({ ttl, dueAt }) => ttl >= BULK_TTL && dueAt <= now);
    const due = [];
    let next = Infinity;
    for (const renewal of waiting) {
      if (renewal.ttl >= BULK_TTL && (renewal.dueAt <= now || (gathers && renewal.joinsAt <= now))) {
        due.push(renewal);
      } else if (renewal.dueAt > now) {
        next = Math.min(next, renewal.dueAt);
      } else if (renewal.lease.lives()) {
        void this.#send([renewal]);
      }
    }
    if (due.length > 0) {
      this.#due = new Set([...this.#due, ...due].sort((one, other) => one.endsAt - other.endsAt));
    }
    this.#wakeAt(next);
    this.#sendDue();
  }

  /** @returns {number} room for the renewals of three seconds. With less, slow responses alone would end leases. */
  #leastWindow() {
    let duePerSecond = 0;
    for (const { ttl } of this.#renewals.values()) {
      duePerSecond += ttl >= BULK_TTL ? RENEWALS_PER_TTL * 1_000 / ttl : 0;
    }
    return Math.max(LEAST_RENEWING, Math.min(MOST_RENEWING, Math.round(3 * duePerSecond)));
  }

  #sendDue() {
    while (this.#link.isUp && this.#leasesInFlight < this.#window
      && this.#requestsInFlight < RENEWING_REQUESTS_LIMIT) {
      const request = this.#takeRequest();
      if (request.length === 0) {
        return;
      }
      this.#leasesInFlight += request.length;
      this.#requestsInFlight++;
      const sentAt = this.#clock.now();
      void this.#send(request).then(() => {
        if (this.#clock.now() - sentAt > SLOW_RESPONSE) {
          this.#window = Math.max(this.#leastWindow(), this.#window >> 1);
        } else if (this.#due.size > 0) {
          this.#window = Math.min(MOST_RENEWING, this.#window + 1 + (request.length >> 2));
        }
        this.#leasesInFlight -= request.length;
        this.#requestsInFlight--;
        this.#sendDue();
      });
    }
  }

  /** @returns {Renewal[]} the most pressing renewals that fit into one request to the present member */
  #takeRequest() {
    const request = [];
    let room = this.#inBulk ? Math.min(this.#link.frame, this.#bytesAccepted) - ENVELOPE_BYTES : 0;
    for (const renewal of this.#due) {
      room -= bytesOf(renewal.lease.args) + 1;
      if (request.length === Math.min(this.#window, BULK_LIMIT) || (room < 0 && request.length > 0)) {
        break;
      }
      this.#due.delete(renewal);
      if (renewal.lease.lives()) {
        request.push(renewal);
      }
    }
    return request;
  }

  /** @param {Renewal[]} request */
  async #send(request) {
    const sentAt = this.#clock.now();
    for (const renewal of request) {
      renewal.request = request;
      // The answer may be lost. But an early repeat in bulk would multiply the load on a slow owner.
      const patience = request.length === 1 ? Math.min(renewal.ttl / 5, 4_000) : Math.min(renewal.ttl / 3, 8_000);
      this.#repeatAt(renewal, sentAt + Math.max(patience, 20));
    }
    const leases = request.map(({ lease }) => lease.args);
    // A late answer is as valid as an early one, for as long as the lease lasts.
    const timeout = Math.floor(Math.min(LONGEST_RENEW_TIMEOUT, ...request.map(({ ttl }) => ttl * 2 / 3)));
    const outcomes = await this.#ask(leases, Math.max(timeout, SHORTEST_RENEW_TIMEOUT)).catch(error => {
      if (error.code === 'too_large' && leases.length > 1) {
        this.#bytesAccepted = bytesOf(leases) / 2;
      }
      return leases.map(() => ({ error }));
    });
    request.forEach((renewal, index) => {
      const outcome = outcomes[index];
      if (!('error' in outcome)) {
        renewal.lease.renewed(sentAt, outcome.ttl);
      } else if (outcome.error.code === 'lost') {
        renewal.lease.gone();
      } else if (renewal.request === request) {
        this.#repeatAt(renewal, sentAt + Math.min(Math.max(renewal.ttl / 10, 10), 500));
      }
    });
  }

  /**
   * @param {Renewable['args'][]} leases
   * @param {number} timeout
   * @returns {Promise<RenewalOutcome[]>}
   */
  async #ask(leases, timeout) {
    if (leases.length === 1) {
      return [{ ttl: (await this.#link.call('lock.renew', { ...leases[0], timeout })).ttl }];
    }
    /** @type {{ttl: number, otherTtl: {index: number, ttl: number}[], failed: {index: number, error: {code: string}}[]}} */
    const { ttl, otherTtl, failed } = await this.#link.call('lock.renewAll', { leases, timeout });
    /** @type {RenewalOutcome[]} */
    const outcomes = leases.map(() => ({ ttl }));
    [...otherTtl, ...failed].forEach(outcome => (outcomes[outcome.index] = outcome));
    return outcomes;
  }

  /**
   * @param {Renewal} renewal
   * @param {number} time
   */
  #repeatAt(renewal, time) {
    if (this.#renewals.get(renewal.lease) === renewal) { // After the client has closed, a timer would keep Node alive.
      renewal.dueAt = time;
      renewal.joinsAt = time;
      this.#wakeAt(time);
    }
  }
}

/** @param {object} value */
function bytesOf(value) {
  return new TextEncoder().encode(JSON.stringify(value)).length;
}
