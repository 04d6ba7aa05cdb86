// The banner on top: whether the cluster grants locks, and what to do if not.

import { arrange, at, make, mark, write } from './dom.js';
import { describeCertificates, warningsOfFiles } from './files.js';
import { Recovery, withoutCommand } from './recovery.js';
import { standing } from './source.js';
import { age, clock, count, explain } from './words.js';

const VOTERS_WANTED = 3;

/** What the first word of `raft.state` means for people. */
const STATES = {
  whole: ['good', 'Healthy'],
  degraded: ['warn', 'A voter is missing'],
  forming: ['warn', 'The cluster is forming. No lock is granted yet'],
  silent: ['warn', 'The voters are electing a leader. No lock is granted meanwhile'],
  parked: ['bad', 'Too few voters: no lock is granted'],
  lost: ['bad', 'The quorum is lost: no lock is granted, renewed or released'],
};
/** The states in which no lock is granted. */
const OUTAGES = ['forming', 'silent', 'parked', 'lost'];
const SIGNS = { good: '✓', warn: '!', bad: '✕', unknown: '?' };

const sentence = text => `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.:!?]$/.test(text) ? '' : '.'}`;

/**
 * Whether leases survive a restart of all members: the voters with data directories must be a quorum.
 *
 * @param {{state: string, required: number, voters: string[], durable: string[], group?: string}} raft
 * @returns {boolean | undefined} undefined if the member knows no voters yet
 */
function survivesRestart({ state, required, voters, durable, group }) {
  // Vacant seats count towards a quorum, but a parked group has given them up.
  const seats = state.startsWith('parked') ? voters.length : required;
  return group === undefined ? undefined : durable.length > seats / 2;
}

/** How the cluster is: `{word, level, title, text, survivor, isOutage}`. */
export function judge(raft) {
  const { state, survives, voters, survivor } = raft;
  const [, word, text] = withoutCommand(state, survivor).match(/^(\w+): *(.*)$/s) ?? [null, state, state];
  const [level, title] = STATES[word] ?? ['warn', sentence(word)];
  const told = { word, level, title, text: sentence(text), survivor, isOutage: OUTAGES.includes(word) };
  if (level === 'good' && voters.length < VOTERS_WANTED) {
    return { ...told, level: 'warn', title: `Only ${count(voters.length, 'voter')}: run three members` };
  }
  if (survives === 0 && (word === 'whole' || word === 'degraded')) {
    const risk = survivesRestart(raft) ? 'Another failure stops the cluster' : 'The cluster cannot survive another failure';
    return { ...told, level: 'warn', title: `${title}. ${risk}` };
  }
  if (level === 'good' && raft.starved?.length > 0) {
    return { ...told, level: 'warn', title: `Too little processor time: ${raft.starved.join(', ')}` };
  }
  if (level === 'good' && raft.slow?.length > 0) {
    return { ...told, level: 'warn', title: `Slow disk: ${raft.slow.join(', ')}` };
  }
  return told;
}

/**
 * Adds the grace period to the state of the voters, unless they grant nothing anyway.
 *
 * @param {Record<string, any>} told
 * @param {number | undefined} grace the rest of the period, in milliseconds
 */
function withGrace(told, grace) {
  if (grace === undefined || told.isOutage) {
    return told;
  }
  const title = `Grace period: no lock is granted for another ${age(Math.ceil(grace / 1000) * 1000)}`;
  const text = 'The cluster is new or was begun anew, and waits until leases that it may not know have ended.';
  return {
    ...told,
    level: 'warn',
    title: told.level === 'good' ? title : `${title}. ${told.title}`,
    text: `${text} ${told.text}`,
    isInGrace: true,
  };
}

/**
 * Adds the load of the member to the state of the cluster. An outage makes acquires pile up too, and matters more.
 *
 * @param {Record<string, any>} cluster the result of `cluster.get`
 */
function judgeWithLoad({ raft, member, saturated, grace }) {
  const told = withGrace(judge(raft), grace);
  if (!saturated || told.isOutage) {
    return told;
  }
  const title = `The member ${member} is saturated`;
  const text = 'New acquires wait for their turn or are refused. Renewals and releases go first.';
  return told.level === 'good'
    ? { ...told, level: 'warn', title, text: `${text} ${told.text}` }
    : { ...told, title: `${told.title}. ${title}`, text: `${told.text} ${text}` };
}

/**
 * @param {Record<string, any>} told
 * @param {number} deadlocks
 */
function withDeadlocks(told, deadlocks) {
  if (deadlocks === 0 || told.isOutage) {
    return told;
  }
  const title = `${count(deadlocks, 'deadlock')}: callers wait for each other`;
  return { ...told, level: 'warn', title: told.level === 'good' ? title : `${told.title}. ${title}` };
}

/**
 * @param {string} member
 * @param {string[]} settings those whose source the member cannot use
 */
const describeUnusable = (member, settings) =>
  `The member ${member} cannot use the source of ${settings.join(', ')}. The previous contents stay in force, so a ` +
  'change there, such as a revoked token, has no effect. Its log says why.';

export class Health {
  #page;
  #recovery;

  constructor(page) {
    this.#page = page;
    this.#recovery = new Recovery(page);
  }

  /** Whether the cluster grants no locks, or the page has lost sight of it. */
  get isOutage() {
    const { isOutage, old } = this.#told();
    return Boolean(isOutage || old || this.#page.session.isCut);
  }

  show() {
    const { session, cluster, address } = this.#page;
    const told = this.#told();
    at('health').hidden = session.wantsToken; // The form says all.
    mark(document.body, 'data-outage', this.isOutage);
    mark(at('health'), 'data-level', told.level);
    write(at('health-sign'), SIGNS[told.level]);
    write(at('health-title'), told.title);
    write(at('health-text'), told.text);
    const since = session.isCut && !session.lostCluster ? `For ${age(Date.now() - session.changedAt)}, since ${clock(session.changedAt)}.` : '';
    write(
      at('health-age'),
      told.old ? `${age(Date.now() - cluster.heardAt)} old, from ${clock(cluster.heardAt)}.` : since,
    );
    this.#recovery.show(told.survivor, !told.old);
    const known = session.lostCluster ?? (standing(cluster, session).state === 'fresh' ? cluster.value : null);
    const unusable = known?.unusableFiles ?? [];
    this.#showFacts(known);
    const warnings = [...(unusable.length === 0 ? [] : [describeUnusable(known.member, unusable)]), ...warningsOfFiles(known ?? {})];
    write(at('unusable'), warnings.join('\n'));
    at('certificates').hidden = !known?.certificates?.length;
    write(at('certificate-lines'), describeCertificates(known?.certificates ?? []).join('\n'));
    this.#showOthers(session);
    this.#showLink(session, told);
    const name = cluster.value?.cluster ?? session.cluster;
    const alarm = told.level === 'bad' ? '✕ ' : told.level === 'warn' || warnings.length > 0 ? '! ' : '';
    write(at('cluster-name'), name ?? 'Carabiner');
    write(at('cluster-id'), cluster.value?.clusterId ? `Cluster id ${cluster.value.clusterId}` : '');
    write(
      at('where'),
      [
        session.member && `Member ${session.member}`,
        cluster.value && `version ${cluster.value.version}`,
        session.subject && `signed in as ${session.subject}`,
      ]
        .filter(Boolean)
        .join(', '),
    );
    document.title = alarm + [address.place.lock, name, 'Carabiner'].filter(Boolean).join(' · ');
  }

  #told() {
    const { session, cluster } = this.#page;
    if (session.lostCluster) {
      return judge(session.lostCluster.raft);
    }
    if (session.isCut) {
      const name = session.member ? `The member ${session.member}` : 'This member';
      return session.reasons === null
        ? {
            level: session.hasLeft ? 'warn' : 'bad',
            title: session.hasLeft ? `${name} has left: it was drained or stopped` : `${name} is not responding`,
            text: 'Everything below is from its last responses. The page keeps trying to connect.',
          }
        : { level: 'warn', title: `${name} is not ready`, text: session.reasons.map(sentence).join(' ') };
    }
    if (cluster.value === null || cluster.failure?.code === 'forbidden') {
      return cluster.failure === null
        ? { level: 'unknown', title: 'Contacting the member …', text: '' }
        : { level: 'unknown', title: 'The state of the cluster is unknown', text: explain(cluster.failure) };
    }
    const judged = withDeadlocks(judgeWithLoad(cluster.value), this.#page.countDeadlocks());
    return cluster.isOld
      ? {
          ...judged,
          level: judged.level === 'good' ? 'unknown' : judged.level,
          title: `Last known state: ${judged.title}`,
          old: true,
        }
      : judged;
  }

  /** @param {Record<string, any> | null} value the result of `cluster.get`, if it is true now */
  #showFacts(value) {
    const restart = value === null ? undefined : survivesRestart(value.raft);
    const facts =
      value === null
        ? []
        : [
            ['Voters present', `${value.raft.voters.length - value.raft.missing.length} of ${value.raft.required}`],
            ['Leader', value.raft.leader ?? 'none'],
            ['Survives', value.raft.survives === 0 ? 'no loss' : count(value.raft.survives, 'loss', 'losses')],
            ...(restart === undefined ? [] : [['Restart of all', restart ? 'keeps leases' : 'loses leases']]),
          ];
    at('health-facts').hidden = facts.length === 0;
    const kept = [...at('health-facts').children];
    arrange(
      at('health-facts'),
      facts.map(([name, text], index) => {
        const fact = kept[index] ?? make('div', {}, make('dt', {}, name), make('dd'));
        write(fact.lastChild, text);
        return fact;
      }),
    );
  }

  /** A member that is gone leaves its readers with links to the others. */
  #showOthers(session) {
    const others = session.isCut ? this.#page.roster.otherPages(session) : [];
    const place = this.#page.address.linkTo({});
    const key = others.map(other => other.http + place).join(' ');
    if (at('others').dataset.shown !== key) {
      at('others').dataset.shown = key;
      at('others').hidden = others.length === 0;
      at('others').replaceChildren(
        'Open the page of another member: ',
        ...others.map(other => make('a', { href: other.http + place }, other.name)),
      );
    }
  }

  /** The header stays in sight when the banner has scrolled away, so it never says better than the banner. */
  #showLink(session, told) {
    const [text, level] = session.isConnected
      ? told.old
        ? ['No response', 'warn']
        : [told.isOutage || told.isInGrace ? 'No grants' : told.level === 'good' ? 'Live' : 'Connected', told.level]
      : session.wantsToken
        ? ['Token needed', 'warn']
        : session.isCut
          ? [session.reasons?.length > 0 ? 'Not ready' : 'Not connected', session.hasLeft ? 'warn' : 'bad']
          : ['Connecting', 'unknown'];
    write(at('link'), text);
    mark(at('link'), 'data-level', level);
  }
}
