/** What headquarters and a site both show of the link between them. */

import {Refusal} from '../../client.js';
import {el} from '../../dom.js';
import {capitalised, count, number, since, size, span} from '../../text.js';
import {badge, hint, keyed, notice, stat, timestamp} from '../../ui.js';

/** @import {Tone} from '../../ui.js' */

/** @typedef {{up?: {streams?: string[], erasures?: boolean, corrections?: boolean}, down?: {streams?: string[], registers?: string[]}, quota?: {bytesPerDay: number}}} Rules */
/** @typedef {Rules & {template?: string}} Definition */
/** @typedef {{name: string, definition?: Rules, sites: number}} Template */
/** @typedef {{type: string, message: string, since?: string, entry?: {origin: string, sequence: number}}} Failure */
/** @typedef {{time: string, latest?: string}} Gap */
/** @typedef {{cause: string, from: string, message: string}} Omission */
/** @typedef {{entries: number, seconds?: number}} Lag */

/**
 * @typedef {object} Site
 * @property {string} name
 * @property {Definition} [definition] absent if the node cannot read it
 * @property {string} defined
 * @property {Rules} [rules]
 * @property {string} state
 * @property {string} [enrolled]
 * @property {string} [lastContact]
 * @property {string} [node]
 * @property {Lag} [lag]
 * @property {number} [skewSeconds]
 * @property {string} [complete]
 * @property {string} [listedUntil]
 * @property {Omission[]} [omissions]
 * @property {{entries: number, conflicts: number, unverified: number, bytesToday: number}} [received]
 * @property {{unconfirmed: number, since?: string, spared: number, bySite?: number}} [erasures]
 * @property {{erased: number, lost: number, uncounted: boolean}} [undelivered]
 * @property {Failure} [error]
 * @property {string} [problem]
 * @property {Gap} [gap]
 * @property {Gap} [downGap]
 * @property {Gap} [lostAtSite]
 * @property {string} [token] only in the response that issues it
 * @property {string} [url] the public URL of headquarters, beside a token
 */

/** @type {Record<string, Tone>} */
const TONES = {connected: 'good', connecting: 'info', invited: 'info', offline: 'warning', failing: 'bad', forked: 'bad'};

/** @param {{state: string}} siteOrLink */
export const stateOf = ({state}) => badge(TONES[state] ?? 'neutral', capitalised(state));

/** @param {string} name */
export const siteLink = name => el('a', {href: `#sites?${new URLSearchParams({site: name})}`}, name);

/** @param {string} [lastContact] */
export const contactText = lastContact => (lastContact ? timestamp(lastContact, at => `${since(at)} ago`) : 'Never');

/** @param {Lag} lag */
export const lagText = ({entries, seconds}) => (entries > 0 ? `${count(entries, 'entry', 'entries')}${seconds ? `, ${span(seconds)}` : ''}` : 'None');

/** @type {(label: string, entries: number, below: string) => HTMLElement} */
export const entryStat = (label, entries, below) => stat(label, number(entries), entries === 1 ? 'entry' : 'entries', hint(below));

/** @type {(label: string, lag: Lag) => HTMLElement} */
export const lagStat = (label, {entries, seconds = 0}) => entryStat(label, entries, entries > 0 ? `The oldest for ${span(seconds)}` : 'Nothing to send');

/** @param {{lastContact?: string, node?: string}} siteOrLink */
export const contactStat = ({lastContact, node}) =>
  stat('Last contact', lastContact ? since(lastContact) : 'Never', lastContact ? 'ago' : '', hint(lastContact && node ? `Through node ${node}` : ''));

/** @param {string[]} [names] */
const listed = names => names?.join(', ') || 'None';

/** @param {Rules} rules */
export const ruleFacts = ({up, down, quota}) => ({
  'Streams up': listed(up?.streams),
  'Erasures at the site': up?.erasures === false ? 'Do not reach headquarters' : undefined,
  'Corrections at the site': up?.corrections ? 'Reach headquarters' : undefined,
  'Streams down': listed(down?.streams),
  'Registers down': listed(down?.registers),
  Quota: quota && `${size(quota.bytesPerDay)} a day`,
});

/** @type {(key: string, tone: Tone, title: string, ...paragraphs: unknown[]) => HTMLElement} */
export const note = (key, tone, title, ...paragraphs) =>
  keyed(key, notice(tone, el('strong', {}, title), paragraphs.filter(Boolean).map(text => el('p', {}, text))));

/** @type {Record<string, {title: string, advice: string}>} by the failure's type */
const FAILURES = {
  unreachable: {title: 'The site cannot reach headquarters', advice: 'Check the network, parley.link.url and any proxy. The site keeps trying, and its entries wait in its log.'},
  unauthenticated: {
    title: 'Headquarters does not accept the site’s token',
    advice: 'Get a new token at headquarters, and save it in the file that parley.link.token-file names. The site needs no restart.',
  },
  'site-forked': {title: 'The site is forked', advice: 'Resync is on the site’s page at headquarters. Entries that have already arrived are not doubled.'},
  'too-many-requests': {title: 'Headquarters is limiting the site', advice: 'The entries wait in the site’s log. If it has used up its quota, raise that in its rules at headquarters.'},
};

const OTHER_FAILURE = {title: 'The link is failing', advice: 'The site keeps trying and skips nothing, so it continues once the cause is removed.'};

const REFUSED_ENTRY = {title: 'One entry stops the link', advice: 'Remove the cause, or set the entry aside on the site’s page at headquarters.'};

/** @param {Failure} failure */
export function failureNote({type, message, since: start, entry}) {
  const {title, advice} = entry ? REFUSED_ENTRY : (FAILURES[type] ?? OTHER_FAILURE);
  return note('/error', type === 'unreachable' ? 'warning' : 'bad', title, message, [start && ['This began at ', timestamp(start), '. '], advice]);
}

/** @type {(key: string, title: string, gap: Gap) => HTMLElement} */
const gapNote = (key, title, {time, latest}) =>
  note(key, 'warning', title, [
    'Some entries were dropped before their delivery, for example by a hard limit. ',
    latest && ['They are from ', timestamp(latest), ' or earlier. '],
    'This was reported at ',
    timestamp(time),
    '.',
  ]);

/** @type {(up?: Gap, down?: Gap, lost?: Gap) => unknown[]} */
export const gapNotes = (up, down, lost) => [
  lost?.latest &&
    note('/lost', 'warning', 'Headquarters has entries or corrections that the site has lost', ['Their figures may differ until ', timestamp(lost.latest), '.']),
  up && gapNote('/gap', 'Headquarters is missing entries of the site', up),
  down && gapNote('/down-gap', 'The site is missing entries of headquarters', down),
];

/** @param {Omission[]} [ranges] */
export function omissionNote(ranges = []) {
  const lines = ranges.slice(-10).map(({message, from}) => [`${capitalised(message)}. Recorded from `, timestamp(from), '.']);
  const rest = ranges.length > lines.length && `The commands parley link and parley sites show list all ${ranges.length} ranges.`;
  const tone = ranges.every(one => one.cause === 'erased') ? 'info' : 'warning';
  return lines.length > 0 && note('/omissions', tone, 'Headquarters lacks entries that the site has recorded', ...lines, rest);
}

/** @param {number} [seconds] how far the site's clock is ahead */
export const skewNote = (seconds = 0) =>
  seconds !== 0 &&
  note('/skew', 'warning', `The site’s clock is ${span(Math.abs(seconds))} ${seconds > 0 ? 'ahead of' : 'behind'} that of headquarters`, 'Correct it, because entries can land in the wrong period.');

/**
 * @param {unknown} failure
 * @param {number[]} statuses
 * @returns {failure is Refusal}
 */
export const isRefusal = (failure, ...statuses) => failure instanceof Refusal && statuses.includes(failure.status);
