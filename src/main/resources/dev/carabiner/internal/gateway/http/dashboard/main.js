// Puts the page together: what it asks the member, how often, and which part shows it.

import { Address } from './address.js';
import { Deadlocks } from './deadlocks.js';
import { at, write } from './dom.js';
import { Events } from './events.js';
import { Glance } from './glance.js';
import { Load } from './load.js';
import { Health, judge } from './health.js';
import { lockSource } from './listing.js';
import { Lock } from './lock.js';
import { Locks } from './locks.js';
import { Members } from './members.js';
import { Partitions } from './partitions.js';
import { Ring, ringSource } from './ring.js';
import { Roster } from './roster.js';
import { Session } from './session.js';
import { Source } from './source.js';
import { prepareTry } from './try.js';
import { explain, zone } from './words.js';

/** Events say when to ask again, but they are hints and some are lost. */
const ANYWAY = 5_000;
const CLUSTER_INTERVAL = 2_000;

const session = new Session();
const roster = new Roster();
/** The kinds of topics that the member reports now, and why it refuses others. */
const reported = new Set();
const refusals = new Map();

/** What the parts of the page share. */
const page = {
  session,
  roster,
  address: new Address(),
  cluster: new Source(() => session.call('cluster.get'), CLUSTER_INTERVAL),
  members: new Source(() => session.call('members.list'), ANYWAY),
  ring: ringSource(session),
  /** All locks that the token may see: those whose names begin with one of `roots`. */
  locks: lockSource(session, [''], ''),
  roots: [''],
  where: () => (page.roots[0] === '' ? '' : `in ${page.roots.join(', ')}`),
  changeOfShare: name => ring.changeOf(name),
  hearsGrants: () => session.isConnected && reported.has('locks:') && !health.isOutage,
  isOutage: () => health.isOutage,
  countDeadlocks: () => deadlocks.all.length,
  /** Asks soon for all that an action or a new connection may have changed. */
  refresh: () => [page.cluster, page.members, page.ring, page.locks, locks, deadlocks].forEach(part => part.refresh()),
};

const deadlocks = new Deadlocks(page);
const health = new Health(page);
const glance = new Glance(page);
const load = new Load(session);
const members = new Members(page);
const ring = new Ring(page);
const locks = new Locks(page);
const lock = new Lock(page);
const partitions = new Partitions(page);
const events = new Events();

function showAll() {
  if (!document.hidden) {
    [health, deadlocks, glance, load, members, ring, locks, lock, partitions].forEach(part => part.show());
    write(at('cluster-events-note'), gapIn('members', 'ring'));
    write(at('lock-events-note'), gapIn('locks:'));
    at('metrics').hidden = session.wantsToken || session.token !== null; // A link cannot send a token.
  }
}

page.address.onChange(showAll);
page.cluster.onChange(noteState).onChange(showAll);
page.members.onChange(({ value }) => {
  if (value !== null) {
    roster.learn(value.members);
  }
  showAll();
});
page.ring.onChange(({ value, failure }) => {
  if (failure === null) {
    ring.learn(value);
  }
  ring.show();
  members.show();
});
page.locks.onChange(showLocks);

function showLocks() {
  locks.show();
  glance.show();
}

let lastWord = null;

/** The members send no event about the voters, so the page notes the changes itself. */
function noteState({ value, failure }) {
  if (failure === null) {
    const { word, level } = judge(value.raft);
    if (lastWord !== null && lastWord !== word) {
      events.note('cluster', `is ${word}, was ${lastWord}`, level);
      // A long list is read seldom, and would look fresh far into an outage.
      page.locks.refresh();
      locks.refresh();
    }
    lastWord = word;
  }
}

/** A token may see only some names. The page then shows those, instead of a refusal. */
function chooseRoots() {
  const prefixes = session.readablePrefixes;
  if (JSON.stringify(prefixes) !== JSON.stringify(page.roots)) {
    page.roots = prefixes;
    page.locks.stop();
    page.locks = lockSource(session, page.roots, '').onChange(showLocks);
    locks.restart();
    watchLocks();
  }
}

const kindOf = topic => topic.replace(/:.*/s, ':');

/** Returns a function that ends this. */
function watch(topic) {
  refusals.delete(topic);
  return session.watch(topic, (event, data) => {
    if (event === 'watching') {
      reported.add(kindOf(topic));
    } else if (event === 'ended') {
      refusals.set(topic, data.error); // The next connection may have another token.
    } else {
      heard(event, data);
    }
  });
}

let unwatchLocks = [];

/** Watches the locks under the present roots only: under two topics, a grant would count twice. */
function watchLocks() {
  unwatchLocks.forEach(unwatch => unwatch());
  [...refusals.keys()].filter(topic => kindOf(topic) === 'locks:').forEach(topic => refusals.delete(topic));
  unwatchLocks = page.roots.map(root => watch(`locks:${root}`));
}

/** Why events of these kinds may be missing, or an empty text. */
function gapIn(...kinds) {
  const missing = kinds.filter(kind => !reported.has(kind));
  const refused = [...refusals].find(([topic]) => missing.includes(kindOf(topic)));
  if (missing.length === 0 || (!refused && !session.isSettled)) {
    return '';
  }
  return !session.isConnected
    ? session.trouble
    : refused
      ? explain(refused[1])
      : 'The member is not reporting these at the moment. Retrying.';
}

function heard(event, data) {
  events.heard(event, data);
  if (event === 'lock.changed') {
    if (data.cause === 'granted') {
      glance.heardGrant();
    }
  } else {
    page.members.refresh();
    page.ring.refresh();
    page.cluster.refresh();
  }
}

let wasConnected = null;

session.onChange(() => {
  if (session.isConnected) {
    [...refusals.keys()].forEach(topic => (kindOf(topic) === 'locks:' ? watchLocks() : watch(topic)));
    chooseRoots();
    page.refresh();
  }
  if (session.isConnected !== wasConnected && wasConnected !== null) {
    events.note(
      'this page',
      session.isConnected
        ? 'has reconnected; the events in between are missing'
        : 'has lost the connection to its member',
      session.isConnected ? 'good' : 'warn',
    );
  }
  if (!session.isConnected) {
    reported.clear();
  }
  wasConnected = session.isConnected || (wasConnected === null ? null : false);
  showAll();
});

['members', 'ring'].forEach(watch);
watchLocks();
prepareTry(page);
write(at('zone'), `Times are in ${zone()}.`);
setInterval(showAll, 1_000);
document.addEventListener('visibilitychange', showAll);
showAll();
