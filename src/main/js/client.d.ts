/** Locks of a Carabiner cluster, for browsers, workers and Node. All times are in milliseconds. */

declare global {
  /** Lets these types compile without the library `esnext.disposable`. */
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

/** Options with which a request never gives `null`. */
type Waiting = { ifAvailable?: false | undefined };

/** Options with which a request may give `null`. */
type Trying = { ifAvailable: boolean | undefined };

/**
 * Options of the type `LockOptions` itself, which does not tell whether `ifAvailable` is set. Other options reach an
 * overload with these only if their callback refuses `null`; `A` is inferred so that this one fails too.
 */
type AnyOptions<A> = LockOptions | (LockOptions & { ifAvailable: A });
type Granted<Value, A> = undefined extends A ? Value : Value | null;

/** The client ends if it gets none. */
type Credential = string | null | undefined | void;

// Without this line, a declaration file exports the types above too.
export {};

export interface ClientOptions {
  /**
   * What the members ask for: an access token or a JWT. A function is called when a member asks, before a
   * credential expires, and after a refusal; it may ask the user, and take its time.
   * If it fails, or returns a refused credential again, the client calls it again later. If it returns nothing, the
   * client ends.
   */
  credential?: string | undefined | ((why: { refused: CarabinerError | null }) => Credential | Promise<Credential>);
  /** Shown to people as the holder of this client's locks; at most 256 characters. Default in Node: `HOST:PID`. */
  holder?: string;
  /** The default of `onClose` for this client's locks. */
  onClose?: LockOptions['onClose'];
  /** Whether to use further members that a member names. Default: true. */
  discover?: boolean;
  /** The class to use where the runtime has no `WebSocket`, such as that of the package `ws`. */
  WebSocket?: new (url: string, protocols: string[]) => unknown;
}

export interface LockOptions {
  /** `shared` locks can be held by many at once, while no client holds the lock exclusively. Default: `exclusive`. */
  mode?: 'exclusive' | 'shared';
  /** How long the lease lasts without renewal, 100 ms to 24 h. Default: 30 s. With less, a hidden page can lose its lease. */
  ttl?: number;
  /** How long to wait for the lock. Default: without end. */
  wait?: number;
  /**
   * Whether to give up at once if the lock is not free: the result is then `null`. To have the compiler check that,
   * declare a variable with `satisfies LockOptions`; `: LockOptions` hides from it that this option is set.
   */
  ifAvailable?: boolean | undefined;
  /** Gives up the wait when it aborts. It does not end a lease. */
  signal?: AbortSignal;
  /** Shown to people as the holder. */
  holder?: string;
  /** Further data to show, at most 1 KiB. */
  metadata?: Record<string, any>;
  /**
   * By default, the lease outlasts its connection, and the client releases it when the page is left. With `keep`, which
   * `atLeast` implies, it outlasts the page too. With `release`, a member frees the lock when the connection closes:
   * also if a proxy closes it, and then another client can get the lock before `signal` aborts.
   */
  onClose?: 'keep' | 'release';
  /** Whether the client renews the lease. Default: true. */
  renew?: boolean;
  /**
   * A minimum hold: how long the lock stays taken after the caller got it, even if it is released earlier. At most the
   * longest `ttl` of the members. If the page or process ends before the release, the lease ends with its `ttl`.
   */
  atLeast?: number;
  /**
   * A maximum hold: so long after the grant, `signal` aborts and renewal stops. The lock is free at the release, or at
   * most one `ttl` later.
   */
  atMost?: number;
  /** Up to 100 leases that you do not release while this request waits, so that members can name a deadlock. */
  holding?: readonly { readonly lock: string; readonly token: number }[];
}

export interface SemaphoreOptions extends Omit<LockOptions, 'mode'> {
  /** How many permits to take. Default: 1. */
  permits?: number;
  /** Whether the semaphore may be in use with other limits. The smallest one among the holders and this request counts. */
  otherLimits?: boolean;
}

/** A lock that is held for a time, and renewed until it is released or lost. */
export class Lease {
  private constructor();
  readonly lock: string;
  /** The same as `lock`, as Web Locks calls it. */
  readonly name: string;
  readonly leaseId: string;
  /** The fencing token: higher than that of every earlier holder. Send it to the resource that the lock protects. */
  readonly token: number;
  readonly mode: 'exclusive' | 'shared' | 'permit';
  /**
   * Aborts when the lease is lost, before another client can be granted the lock, unless it was broken. If the machine
   * slept, it aborts a tenth of a second after waking; `held` knows at once.
   */
  readonly signal: AbortSignal;
  /** Whether the lease is held now. Ask this before each step that must not overlap with another holder's. */
  held(): boolean;
  /** How long the lease still lasts if it is not renewed; 0 if it is not held. */
  remaining(): number;
  /** Renews the lease now. Rejects with `lost` if it is not held any more. */
  renew(): Promise<void>;
  /**
   * Makes an exclusive lease a shared one without letting go. It keeps its token, and the readers at the head of the
   * queue join it. Stop writing before this call, whatever its outcome; there is no way back. Rejects with `conflict`
   * for permits, and with `lost` if the lease is not held any more. After `unavailable` the lease is held in either
   * mode, and the call can be repeated.
   */
  downgrade(): Promise<void>;
  /**
   * Releases the lease, once. The lock stays taken for the rest of `atLeast`. Rejects with `lost` if the lease had
   * ended before.
   */
  release(): Promise<void>;
  /**
   * Releases the lease at the end of an `await using`, unless `release` was called. Waits at most 2 s for the members.
   * Rejects only with `lost`, if the lease had ended before.
   */
  [Symbol.asyncDispose](): Promise<void>;
}

/** The leases of several locks that were acquired together, each with its own token. */
export interface LeaseSet {
  /** All leases, in the order in which they were acquired. */
  readonly leases: readonly Lease[];
  /** Aborts when the first of the leases is lost. The others stay held until the callback has ended. */
  readonly signal: AbortSignal;
  /** The lease of one of the locks. Throws if the set has no lock of this name. */
  get(name: string): Lease;
  /** Whether all leases are held now. */
  held(): boolean;
}

/** A lease or a wait, in the shape of Web Locks. */
export interface LockEntry {
  name: string;
  mode: 'exclusive' | 'shared' | 'permit';
  /** The option `holder` of the request or of its client; empty if there is none. */
  clientId: string;
}

/** Sorted by name. Each lock was in this state at some moment of the call, though not all at the same one. */
export interface LockSnapshot {
  held: LockEntry[];
  /** The first 100 waits of each lock, in the order of its queue. */
  pending: LockEntry[];
}

export interface Locks {
  /**
   * Acquires a lock, runs the callback, and releases the lock. Resolves with the result of the callback. Rejects
   * with `lost` if the lease was lost before the callback had ended, with `timeout` if the wait was over, and
   * with `unavailable` if the members could not answer.
   */
  request<T>(name: string, callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(name: string, options: LockOptions & Waiting, callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(name: string, options: LockOptions & Trying, callback: (lease: Lease | null) => T | Promise<T>): Promise<T>;
  request<T, A = undefined>(name: string, options: AnyOptions<A>, callback: (lease: Granted<Lease, A>) => T | Promise<T>): Promise<T>;
  /**
   * The same for 1 to 100 different locks, all or none, with one `wait` for all. They are taken in the order of their
   * UTF-8 bytes, so callers cannot deadlock whatever order they write. After a failure or an abort, what was taken is
   * given back. A lease that is lost before all locks are granted rejects the request with `lost`.
   */
  requestAll<T>(names: readonly string[], callback: (set: LeaseSet) => T | Promise<T>): Promise<T>;
  requestAll<T>(names: readonly string[], options: LockOptions & Waiting, callback: (set: LeaseSet) => T | Promise<T>): Promise<T>;
  requestAll<T>(names: readonly string[], options: LockOptions & Trying, callback: (set: LeaseSet | null) => T | Promise<T>): Promise<T>;
  requestAll<T, A = undefined>(names: readonly string[], options: AnyOptions<A>, callback: (set: Granted<LeaseSet, A>) => T | Promise<T>): Promise<T>;
  /**
   * Acquires a lock that the caller will release. To give up, use the option `wait` or `signal`. If you only stop
   * awaiting the promise, as `Promise.race` with a timer does, the lock is still granted, and renewed until `close`.
   */
  acquire(name: string, options: LockOptions & Waiting): Promise<Lease>;
  acquire(name: string, options: LockOptions & Trying): Promise<Lease | null>;
  acquire(name: string, options?: LockOptions): Promise<Lease>;
  /** A lock that as many clients can hold at once as it has permits. */
  semaphore(name: string, limit: number): Semaphore;
  /**
   * Shares work among all callers of this name, in any language. Each of the 1 to 4096 partitions runs on one of them,
   * under a lease of its own, and their shares differ by at most one.
   */
  partitions(name: string, count: number, handler: PartitionHandler): Partitions;
  partitions(name: string, count: number, options: PartitionOptions, handler: PartitionHandler): Partitions;
  /** The state of a lock: its holders and waiters. Rejects as `call` does if their metadata has an integer beyond 2^53. */
  get(name: string): Promise<Record<string, any>>;
  /**
   * The leases and waits of all clients, for the locks whose names begin with `prefix`. Rejects with `too_many` if there
   * are more than 10,000 such locks.
   */
  query(options?: { prefix?: string }): Promise<LockSnapshot>;
}

/** The default `ttl` is 10 s. */
export type PartitionOptions = Pick<LockOptions, 'ttl' | 'holder' | 'onClose'>;

/** Both may return a promise. One that fails is logged with `console.warn`, and called again: six times in all. */
export interface PartitionHandler {
  /** Starts the work, and ends while that goes on. If this keeps failing, the partition is left to the others. */
  start(partition: number, lease: Lease): unknown;
  /**
   * Ends when nothing of the work continues. If this keeps failing, the lease is left to expire. If the lease is lost
   * during `start`, this is called at once, and again afterwards.
   */
  stop(partition: number): unknown;
}

export interface Participant {
  holder: string;
  /** Of its place in the group: unique there, and higher for those who joined later. */
  token: number;
}

/** One participant's part in work that is divided into partitions. Ends with its client, too. */
export interface Partitions {
  /** Resolves when this participant is in the group. Rejects with `conflict` if the name is in use with another count. */
  ready(): Promise<void>;
  /** The partitions that run here now. */
  running(): Set<number>;
  /** All participants as this one last saw them, oldest first. */
  participants(): Participant[];
  /** Tells the listener of the participants once they are known, and after each change. Returns a function that ends this. */
  onChange(listener: (participants: Participant[]) => void): () => void;
  /**
   * Leaves the group. Resolves when the partitions here have stopped. The handler may await it, so it waits at most 30 s
   * for a `start` or `stop` that is in progress, and 1 s for the one that calls it before its first `await`.
   */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface Semaphore {
  request<T>(callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(options: SemaphoreOptions & Waiting, callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(options: SemaphoreOptions, callback: (lease: Lease | null) => T | Promise<T>): Promise<T>;
  acquire(options?: SemaphoreOptions & Waiting): Promise<Lease>;
  acquire(options?: SemaphoreOptions): Promise<Lease | null>;
}

export interface Leader {
  holder: string;
  token: number;
}

/** An election: the client that holds the lock `election/NAME` leads. */
export interface Election {
  /** Waits until this client leads, and runs the callback. It leads until that ends or `lease.signal` aborts. */
  campaign<T>(callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  campaign<T>(options: LockOptions & Waiting, callback: (lease: Lease) => T | Promise<T>): Promise<T>;
  campaign<T>(options: LockOptions & Trying, callback: (lease: Lease | null) => T | Promise<T>): Promise<T>;
  campaign<T, A = undefined>(options: AnyOptions<A>, callback: (lease: Granted<Lease, A>) => T | Promise<T>): Promise<T>;
  leader(): Promise<Leader | null>;
  /** Tells the listener who leads, now and after each change. Returns a function that ends this. */
  observe(listener: (leader: Leader | null) => void): () => void;
}

/** `unauthenticated` while members refuse the credential, or the function `credential` looks for one. */
export type State = 'connecting' | 'unauthenticated' | 'connected' | 'closed';

export interface Welcome {
  member: string;
  cluster: string;
  /** Tells clusters of one name apart. Absent before the member's first quorum. */
  clusterId?: string;
  voters: string[];
  ttl: { default: number; min: number; max: number };
  wait: { max: number };
  members: string[];
  /** The optional operations that the member serves. */
  features?: string[];
}

/** A client of a Carabiner cluster. */
export class Client {
  private constructor();
  readonly state: State;
  /** The WebSocket URL of the member to which the client is connected, or null. */
  readonly url: string | null;
  /** What the member has told at the beginning; null before the first connection. */
  readonly welcome: Welcome | null;
  /** What the member has said about the credential; null if it has not asked for one. */
  readonly identity: { subject: string; scopes: string[]; expires?: string } | null;
  readonly locks: Locks;
  readonly ring: {
    get(): Promise<Record<string, any>>;
    owner(key: string, replicas?: number): Promise<{ key: string; owner: string; replicas: string[]; hash: string; version: number }>;
  };
  election(name: string): Election;
  /**
   * Calls any operation of a member, such as `lock.get` or `members.list`. With `bigint`, each integer of the result that
   * a number cannot hold is a BigInt. Without it, such a result rejects with `internal`, although the call had its effect.
   */
  call(op: string, args?: Record<string, any>, options?: { bigint?: boolean }): Promise<Record<string, any>>;
  /**
   * Watches topics: `members`, `ring`, `lock:NAME`, `locks:PREFIX`. The listener gets `watching` with the present
   * state, now and after each change of sockets, then the events, and `ended` with an error if a member refuses
   * the topics. Events can be lost, so the client reads the state every 5 s, and sends `watching` again if it differs
   * from what the listener was told. An integer beyond 2^53 is a BigInt. Returns a function that ends this.
   */
  watch(topics: readonly string[], listener: (event: string, data: Record<string, any>) => void): () => void;
  /**
   * Sends a message to an entity that a member hosts and has opened to clients, and resolves with its reply. `wait` is in
   * milliseconds, 30,000 by default. The client never sends the message twice. It rejects with `conflict` if the entity
   * refuses, with `unavailable` if the message was not delivered, and with `internal` if it may have had an effect.
   * `bigint` works as in `call`. A message that JSON would change, such as one with `NaN`, rejects with `bad_request`.
   */
  request<Reply = unknown>(entity: string, key: string, message: unknown, options?: { wait?: number; bigint?: boolean }): Promise<Reply>;
  /** Tells the listener of each change of `state`. Returns a function that ends this. */
  onState(listener: (change: { state: State; error: CarabinerError | null }) => void): () => void;
  /**
   * Gives up all waits, and lets the callbacks of `request`, `requestAll` and `campaign` finish for up to 10 s, with
   * their leases renewed. A leader's signal aborts at once. Then aborts the signals of the remaining leases, and releases
   * them; a lease whose callback still runs a second later is left to expire. Takes 14 s at most, 3 s if no callback
   * runs, and never fails. A callback that awaits `close` waits 11 s for itself: call it there without `await`.
   */
  close(): Promise<void>;
  /** Closes the client at the end of an `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Why a request has failed. A member of a later release may send other codes. */
export type ErrorCode =
  | 'bad_request' | 'unauthenticated' | 'forbidden' | 'not_found' | 'method_not_allowed' | 'timeout' | 'held' | 'conflict'
  | 'lost' | 'stale' | 'too_large' | 'unsupported' | 'too_many' | 'internal' | 'unavailable';

/**
 * The failure of a request: what a member has answered, or `unavailable` if none has. If the client has sent the
 * request more than once, `details.repeated` is true: an earlier one may have been carried out.
 */
export class CarabinerError extends Error {
  constructor(code: string, message: string, details?: Record<string, unknown>);
  readonly code: ErrorCode;
  readonly details: Record<string, any>;
}

/**
 * Connects to a cluster. Returns at once; requests wait for the first connection.
 *
 * @param urls the URL of a member or of several; in a page, the page's own member if left out
 */
export function connect(urls?: string | URL | readonly (string | URL)[], options?: ClientOptions): Client;
