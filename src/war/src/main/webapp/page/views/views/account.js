/**
 * Shows the account of a period or a statement, which counts how many of its entries were billed, repeated, voided, rejected, erased
 * or lost. It also writes the note on what a page of totals leaves out.
 */

import {get, path} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {capitalised, count, number} from '../../text.js';
import {notice} from '../../ui.js';
import {reworded} from './advice.js';

/** @import {Column} from '../../table.js' */
/** @import {Period} from './periods.js' */
/** @typedef {typeof COUNTS[number]} Count */
/** @typedef {Partial<Record<Count, number | null>>} Counts one that is null or absent is unknown */
/** @typedef {Counts & {sites?: (Counts & {site: string | null})[]}} Account */
/** @typedef {{omitted?: {rejected: number, conflicts: number, expired: boolean, behind?: boolean, unknownKey?: boolean, deadLetters?: boolean, mayCountVoided?: boolean}, includesErased?: boolean}} Omissions */

const COUNTS = /** @type {const} */ (['received', 'billed', 'unbilled', 'repeated', 'voided', 'rejected', 'conflicts', 'erased', 'lost']);
const LOSSES = /** @type {const} */ (['conflicts', 'erased', 'lost']);

const MEANINGS = {
  rejected: 'that the view cannot read',
  conflicts: 'with the identity of a counted entry but other content, or without a credit',
};

/** @param {number} amount */
const entries = amount => count(amount, 'entry', 'entries');

/**
 * The counts are rows where there are no sites, so that the table fits a dialog and a phone.
 * @param {Account} account
 */
export function accountTable(account) {
  /** @type {(counts: Counts, name: Count) => string} */
  const figure = (counts, name) => (typeof counts[name] === 'number' ? number(counts[name]) : 'unknown');
  const sites = account.sites ?? [];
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
  // A statement that was signed without an account knows none of the counts, which points to no erasure.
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
  // A link's periods have no account, but only three of its counts.
  /** @type {Period} */
  const period = listed.account ? await get(`${path('views', view, 'periods', listed.period)}?partial=true`, {signal}) : listed;
  const {billed, unbilled, rejected, account = {billed, unbilled, rejected}, warnings = []} = period;
  const texts = warnings.map(text => el('p', {}, `${capitalised(reworded(text))}.`));
  return {period, content: [accountTable(account), texts.length > 0 && notice('warning', el('strong', {}, 'Check this before you bill'), texts)]};
}

/**
 * How a page of totals differs from what was sent, in sentences.
 * @param {Omissions} page
 */
export function gapsOf({omitted, includesErased}) {
  const {rejected = 0, conflicts = 0, expired, deadLetters, mayCountVoided} = omitted ?? {};
  return [
    rejected > 0 && `They leave out ${entries(rejected)} ${MEANINGS.rejected}.`,
    conflicts > 0 && `They leave out ${entries(conflicts)} ${MEANINGS.conflicts}.`,
    expired && 'They may lack entries that have expired or were lost.',
    deadLetters && 'They may lack records that a producer could not deliver.',
    mayCountVoided && 'They may count entries that were voided.',
    includesErased && 'They come from statements that include entries which were erased since.',
  ].filter(text => typeof text === 'string');
}

/**
 * A note on pages of totals, or false if there is nothing to say.
 * @type {(pages: Omissions[], rejectedAddress: string) => HTMLElement | false}
 */
export function omissionsNote(pages, rejectedAddress) {
  const texts = [...new Set(pages.flatMap(gapsOf))];
  const reasons = pages.some(({omitted}) => omitted?.rejected || omitted?.conflicts) && el('a', {href: rejectedAddress}, 'See the reasons');
  return texts.length > 0 && notice('warning', el('strong', {}, 'These totals differ from what was sent.'), ` ${texts.join(' ')} `, reasons);
}
