/** What the page says about the members' certificates and token files. */

/**
 * @typedef {{member: string, subject: string, ends: string, endsSoon: boolean}} Certificate
 * @typedef {{certificates?: Certificate[], tokenFiles?: string[][]}} Files
 */

/**
 * @param {Certificate[]} certificates
 * @returns {string[]} one line for each, however many members and settings use it
 */
export function describeCertificates(certificates) {
  /** @type {Map<string, Set<string>>} */
  const users = new Map();
  for (const { member, subject, ends } of certificates) {
    const line = `${subject} expires on ${ends.slice(0, 10)}`;
    users.set(line, (users.get(line) ?? new Set()).add(member));
  }
  return [...users].map(([line, members]) => `${line}, at ${[...members].join(', ')}.`);
}

/** @param {Files} cluster */
export function warningsOfFiles({ certificates = [], tokenFiles = [] }) {
  const warnings = describeCertificates(certificates.filter(each => each.endsSoon)).map(line => `Renew now: ${line}`);
  if (tokenFiles.length > 1) {
    const groups = tokenFiles.map(group => `[${group.join(', ')}]`).join(' and ');
    warnings.push(`Token files differ between ${groups}, so a revoked token may still work.`);
  }
  return warnings;
}
