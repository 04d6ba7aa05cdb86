/** What a client does when its page is left. */

/** How long a page may still run after `pagehide`. If it runs any later, the browser has shown it again. */
const FREEZE_TIMEOUT = 1_000;
/** Browsers limit the number of such requests, and their bodies to 64 KiB together. This leaves most to the page. */
const KEEPALIVE_LIMIT = 200;

/** @typedef {{url: string, credential: string | null, calls: {op: string, args: Record<string, any>}[]}} Stranded */

/**
 * @typedef {object} PageContext what the parts of a client share
 * @property {import('./base.js').Clock} clock
 * @property {import('./link.js').Link} link
 * @property {Set<import('./lease.js').Lease>} leases
 * @property {Set<import('./lease.js').Acquisition>} acquisitions
 * @property {number} acquiresFrom no acquire is sent before this time
 */

/**
 * Gives back what the page holds or may be granted. It awaits nothing, because no response reaches a page that is
 * gone. The end of the socket cannot do this job: to a member, it looks the same as the end of a proxy.
 *
 * @param {PageContext} context
 */
export function leavePage(context) {
  // A holder that is told of its loss may ask again at once, and nobody would release that grant.
  context.acquiresFrom = context.clock.now() + FREEZE_TIMEOUT;
  const ending = [...context.leases].filter(lease => lease.endsWithPage);
  // All signals abort before the first release, because one piece of work may rely on several leases.
  ending.forEach(lease => lease.lose('the page was left'));
  ending.forEach(lease => lease.release().catch(() => {}));
  context.acquisitions.forEach(acquisition => acquisition.restart());
  context.link.flushEndings();
  const stranded = context.link.strandedEndings;
  if (stranded) {
    sendOverHttp(stranded);
  }
}

/**
 * Firefox closes the sockets of a page before `pagehide`, but a request with `keepalive` outlasts the page.
 *
 * @param {Stranded} stranded
 */
function sendOverHttp({ url, credential, calls }) {
  const locks = url.replace(/^ws/, 'http').replace(/ws$/, 'locks');
  const headers = { 'Content-Type': 'application/json', ...(credential && { Authorization: `Bearer ${credential}` }) };
  for (const { op, args: { lock, ...body } } of calls.slice(0, KEEPALIVE_LIMIT)) {
    const target = `${locks}/${encodeURIComponent(lock)}/${op.replace('lock.', '')}`;
    fetch(target, { method: 'POST', headers, body: JSON.stringify(body), keepalive: true }).catch(() => {});
  }
}
