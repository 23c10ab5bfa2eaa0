/** Turns the API's node states into the page's statuses and alerts. */

import {capitalised, count, seconds, sentence, since, span} from '../text.js';
import {badge} from '../ui.js';

/**
 * A node in `/cluster`. The fields from `ready` on are absent until it has reported.
 * @typedef {{node: string, self: boolean, state: string, heard?: string, lacks: number, behind: string, versions: number[],
 *     ready?: boolean, problem?: string, paused?: boolean, damaged?: number, writes?: number, queued?: number, started?: string, release?: string}} Member
 */

/** Lag is sampled, so a busy, healthy node always appears a second or two behind. */
const TOLERATED_SECONDS = 3;

const ALERT_SECONDS = 5;

const FORK_ADVICE =
  'A fork usually means that a node started from an old backup while no peer was reachable. It does not heal automatically: ' +
  'on that node, an administrator lists the writes that only it has with GET /api/v1/replica/forks, and copies them to all nodes with ' +
  'POST /api/v1/replica/forks/{origin}/resolution. See forks.md in the manual.';

/** The labels of the warnings that give advice, although nothing has failed. Any other warning is an alert. */
const ADVICE = new Map([
  ['backup-missing', 'No backup'],
  ['hard-limit-on-needed-entries', 'Risky hard limit'],
  ['site-entries-corrected', 'Corrected at headquarters'],
]);

/** @param {{state: string}} node */
export const isUnreachable = node => ['silent', 'gone', 'stale'].includes(node.state);

/** @param {string} [text] */
const isFork = text => text?.toLowerCase().includes('fork: ');

/** @param {Member} node */
export const isReporting = node => node.state === 'live' && node.ready !== undefined;

/** @param {Member} node */
export const isLagging = node => node.lacks > 0 && (!node.ready || seconds(node.behind) > TOLERATED_SECONDS);

/** @param {{state: string}} node of `/cluster` or `/peers` */
export function reachability(node) {
  if (isUnreachable(node)) {
    return badge('bad', 'Unreachable');
  }
  return node.state === 'removed' ? badge('neutral', 'Removed') : badge('good', 'Reachable');
}

/** @param {Member} node */
export function status(node) {
  if (node.state !== 'live') {
    return reachability(node);
  }
  if (node.ready === undefined) {
    return badge('neutral', 'Unknown', 'No status yet: the node has just started, or runs another release');
  }
  if (!node.ready) {
    return badge('bad', 'Not ready', node.problem);
  }
  if (node.paused) {
    return badge('warning', 'Ready, gossip paused');
  }
  return node.damaged ? badge('warning', `Ready, ${count(node.damaged, 'damaged row')}`) : badge('good', 'Ready');
}

/** @param {Member} node */
export function lag(node) {
  if (isFork(node.problem)) {
    return badge('bad', 'Forked');
  }
  return isLagging(node)
    ? badge('warning', `${count(node.lacks, 'write')}, ${span(seconds(node.behind))}`)
    : badge('good', 'In sync', `At most ${TOLERATED_SECONDS} s behind when last seen`);
}

/**
 * @param {{warnings: string[], warningCodes?: string[]}} cluster
 * @returns {{label: string, text: string}[]}
 */
export const advice = ({warnings, warningCodes = []}) =>
  warnings.flatMap((text, i) => {
    const label = ADVICE.get(warningCodes[i]);
    return label ? [{label, text: sentence(capitalised(text))}] : [];
  });

/**
 * What is failing.
 * @param {{node: string, nodes: Member[], warnings: string[], warningCodes?: string[]}} cluster
 * @returns {string[]}
 */
export function alerts({node: here, nodes, warnings, warningCodes = []}) {
  const causes = [
    ...nodes.filter(isUnreachable).map(({node, heard}) => `${node} is unreachable${heard ? `, last seen ${since(heard)} ago` : ''}.`),
    ...nodes.filter(node => isReporting(node) && !node.ready).map(({node, problem}) => `${node} is not ready: ${problem}`),
    ...warnings.filter((_, i) => !ADVICE.has(warningCodes[i])).map(text => `${capitalised(text)} (reported by ${here})`),
  ];
  const lagging = nodes
    .filter(node => node.ready !== false && seconds(node.behind) > ALERT_SECONDS)
    .map(node => `${node.node} lags by ${count(node.lacks, 'write')} (${span(seconds(node.behind))}).`);
  // After a fork, every node lags behind the other side.
  return [...causes, ...(causes.some(isFork) ? [FORK_ADVICE] : lagging)].map(sentence);
}
