/** What has become of the entries of a period or a statement, and what totals lack. */

import {get, path} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {capitalised, count, number} from '../../text.js';
import {hint, notice} from '../../ui.js';

/** @import {Column} from '../../table.js' */
/** @import {Period} from './periods.js' */
/** @typedef {typeof COUNTS[number]} Count */
/** @typedef {Partial<Record<Count, number | null>>} Counts one that is null or absent is unknown */
/** @typedef {Counts & {sites?: (Counts & {site: string | null})[]}} Account */
/** @typedef {{omitted?: {rejected: number, conflicts: number, expired: boolean}, includesErased?: boolean}} Omissions */

const COUNTS = /** @type {const} */ (['received', 'billed', 'unbilled', 'repeated', 'voided', 'rejected', 'conflicts', 'erased', 'lost']);
const LOSSES = /** @type {const} */ (['conflicts', 'erased', 'lost']);

const MEANINGS = {
  rejected: 'that the view cannot read',
  conflicts: 'with the identity of a counted entry but other content, or without a credit',
  erased: 'that an erasure took before billing',
  lost: 'that a hard limit or a gap took before billing or crediting',
};

/** @param {number} amount */
const entries = amount => count(amount, 'entry', 'entries');

/** @type {(title: string, texts: (string | false | undefined)[]) => HTMLElement | false} */
const warning = (title, texts) => texts.some(Boolean) && notice('warning', el('strong', {}, title), texts.map(text => text && el('p', {}, text)));

/**
 * The counts are rows where there are no sites, so that the table fits a dialog and a phone.
 * @param {Account} account
 */
export function accountTable(account) {
  /** @type {(counts: Counts, name: Count) => string} */
  const figure = (counts, name) => (typeof counts[name] === 'number' ? number(counts[name]) : name === 'voided' && counts[name] === undefined ? '0' : 'unknown');
  const sites = account.sites ?? [];
  // Earlier releases had no corrections, so a missing count of them is zero.
  const names = COUNTS.filter(name => name !== 'voided' || [account, ...sites].some(one => one.voided));
  if (sites.every(one => one.site === null)) {
    return table(names, {label: 'Account', columns: [['Fate', capitalised], ['Entries', name => figure(account, name), 'number']]});
  }
  /** @type {Column<Counts & {site: string | null}>[]} */
  const columns = names.map(name => [capitalised(name), one => figure(one, name), 'number']);
  const rows = table([...sites, {...account, site: 'All entries'}], {label: 'Account by site', columns: [['Site', one => one.site ?? 'No site'], ...columns]});
  rows.classList.add('by-site');
  return rows;
}

/**
 * The conflicting, erased and lost entries in a few words. It is empty if nothing points to any.
 * @param {Account} [account]
 */
export function lossesOf(account = {}) {
  const known = LOSSES.filter(name => account[name]).map(name => `${number(account[name] ?? 0)} ${name === 'conflicts' ? 'conflicting' : name}`);
  // A statement of an earlier release knows none of the counts, which points to no erasure.
  const mayHaveErased = account.erased === null && account.repeated !== null;
  return [...known, ...(mayHaveErased ? ['an unknown number erased'] : [])].join(', ');
}

/**
 * Whether a closed period has entries that a supplement would bill or record.
 * @param {Period} period
 */
export function needsSupplement({unbilled, rejected, partial, account, statements}) {
  const recorded = (/** @type {Count} */ name) => statements.reduce((sum, one) => sum + (one.account?.[name] ?? 0), 0);
  const isNewlyPartial = partial && !statements.some(one => one.partial);
  const isNewlyUnknown = account?.erased === null && !statements.some(one => one.account?.erased === null);
  return unbilled > 0 || Boolean(account && (isNewlyPartial || isNewlyUnknown || rejected > (statements.at(-1)?.rejected ?? 0) || LOSSES.some(name => (account[name] ?? 0) > recorded(name))));
}

/**
 * Reads a period's account by site, and shows it with its warnings.
 * @type {(view: string, listed: Period, signal: AbortSignal) => Promise<{period: Period, content: unknown[]}>}
 */
export async function readAccount(view, listed, signal) {
  if (!listed.account) {
    // A node of an earlier release has only three of the counts.
    return {period: listed, content: describe(listed, {billed: listed.billed, unbilled: listed.unbilled, rejected: listed.rejected}, 0)};
  }
  // Only the totals count the entries without a readable time. Those of one hour cost least.
  const range = new URLSearchParams({from: listed.start, to: listed.end, window: 'hour', limit: '1'});
  /** @type {[Period, Omissions | undefined]} */
  const [period, totals] = await Promise.all([
    get(path('views', view, 'periods', listed.period), {signal}),
    get(`${path('views', view, 'totals')}?${range}`, {signal}).catch(() => undefined),
  ]);
  const unchecked = !totals && hint('The entries without a readable time could not be counted.');
  return {period, content: [describe(period, period.account ?? {}, totals?.omitted?.rejected ?? 0), unchecked]};
}

/**
 * Where a count is unknown, those of single sites may still be known.
 * @type {(account: Account, name: typeof LOSSES[number]) => string[]}
 */
function lossWarnings(account, name) {
  const total = account[name];
  if (total !== null) {
    return total ? [`The period has ${entries(total)} ${MEANINGS[name]}.`] : [];
  }
  const sites = account.sites ?? [];
  const source = (/** @type {{site: string | null}} */ {site}) => (site === null ? 'this cluster' : `site ${site}`);
  const known = sites.filter(one => one[name]).map(one => `The period has ${entries(one[name] ?? 0)} from ${source(one)} ${MEANINGS[name]}.`);
  // An unknown loss makes the period partial, and a statement of an earlier release counts only what it has billed.
  if (name === 'lost' || (sites.length === 0 && account.billed)) {
    return known;
  }
  const unknown = sites.filter(one => one[name] === null);
  const from = unknown.length > 0 && unknown.length < sites.length ? ` from ${unknown.map(source).join(', ')}` : '';
  return [...known, `The period may have an unknown number of entries${from} ${MEANINGS[name]}.`];
}

/** @type {(period: Period, account: Account, rejectedInTotals: number) => unknown[]} */
const describe = ({rejected, partial, warnings = []}, account, rejectedInTotals) => [
  warning('Check this before you bill', warnings.map(text => `${capitalised(text)}.`)),
  accountTable(account),
  warning('Not every entry is billed', [
    rejected > 0 && `The period has ${entries(rejected)} ${MEANINGS.rejected}.`,
    rejectedInTotals > rejected && `It may lack ${entries(rejectedInTotals - rejected)} that the view rejected, perhaps for an unreadable time.`,
    ...LOSSES.flatMap(name => lossWarnings(account, name)),
    partial && !account.lost && 'An unknown number of its entries may have been lost to a hard limit or a gap.',
  ]),
];

/**
 * A note on a page of totals, or false if there is nothing to say.
 * @param {Omissions} page
 * @param {boolean} isExpiryShown whether another notice says that entries have expired
 * @param {string} rejectedAddress
 */
export function omissionsNote({omitted, includesErased}, isExpiryShown, rejectedAddress) {
  const {rejected = 0, conflicts = 0, expired = false} = omitted ?? {};
  const texts = [
    rejected > 0 && `They leave out ${entries(rejected)} ${MEANINGS.rejected}.`,
    conflicts > 0 && `They leave out ${entries(conflicts)} ${MEANINGS.conflicts}.`,
    expired && !isExpiryShown && 'They may lack entries that have expired or were lost.',
    includesErased && 'They come from statements that include entries which were erased since.',
  ].filter(Boolean);
  const reasons = rejected + conflicts > 0 && el('a', {href: rejectedAddress}, 'See the reasons');
  return texts.length > 0 && notice('warning', el('strong', {}, 'These totals differ from what was sent.'), ` ${texts.join(' ')} `, reasons);
}
