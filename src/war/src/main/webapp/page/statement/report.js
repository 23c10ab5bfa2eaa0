/** Verifies a customer's statement file, and shows what it proves. It needs no login, and makes no request. */

import {el} from '../dom.js';
import {order, rounded} from '../formula/exact.js';
import {count, number} from '../text.js';
import {Policy} from '../tlog/policy.js';
import {failed, section, signatures, verdict} from '../tlog/verdict.js';
import {facts} from '../ui.js';
import {isDifference, signedParts} from './credits.js';
import {asDecimal, plain} from './decimal.js';
import {checkStatement} from './file.js';

/** @import {SignedValue} from './definition.js' */
/** @import {Checked, Line, Progress} from './file.js' */

/**
 * @typedef {object} Options
 * @property {boolean} [requireSites] demands a site's signature for every billed and credited entry
 * @property {boolean} [trusted] whether the policy is the user's own, and not one from the node
 * @property {Progress} [progress]
 */

/** @type {(fileText: string, policyText: string, options?: Options) => Promise<HTMLElement>} a failure is shown as a verdict too */
export async function verifyStatement(fileText, policyText, {requireSites = false, trusted = false, progress = () => Promise.resolve()} = {}) {
  try {
    const policy = await Policy.parse(policyText);
    const checked = await checkStatement(fileText, policy, progress);
    const unsigned = checked.signers.flatMap(counts => counts.unsigned());
    const doubt = requireSites && unsigned.length > 0 ? `A site’s signature is required, but the line has ${unsigned.join('; ')}.` : undefined;
    if (doubt && checked.signers.some(counts => counts.hasOwn)) {
      throw new Error(doubt);
    }
    return el('div', {class: 'stack'}, statementReport(checked, policy.sites.size > 0, trusted, doubt));
  } catch (failure) {
    return failed(failure);
  }
}

/** @type {(checked: Checked, withSites: boolean, trusted: boolean, doubt?: string) => unknown[]} `doubt` says which required signatures cannot be checked */
function statementReport(checked, withSites, trusted, doubt) {
  const {opening, line, final, proved, id, opened, signers} = checked;
  const {text, gaps} = recountText(checked);
  const lacksKeys = signers.some(counts => counts.lacksKeys);
  if (withSites && lacksKeys) {
    gaps.push('Some entries name a site whose key is not in the policy.');
  }
  const phrases = signers.flatMap(counts => [...counts.signed(), ...counts.unsigned()]).concat(checked.causes.phrases(line.credited ?? 0));
  const title = doubt ? 'Not proved' : gaps.length > 0 ? 'Partly verified' : trusted ? 'Verified with your trusted keys' : 'Verified with the issuer’s keys';
  return [
    verdict(
      final && gaps.length === 0 && !doubt ? 'good' : 'warning',
      final || doubt ? title : `${title}, but provisional`,
      doubt,
      'These totals were signed for this account and period, as they are shown below.',
      text,
      ...gaps,
      !final && 'The file has no seal, so another statement may still supersede this one.',
      'Whether every entry was included is a separate check, which an auditor can make by recomputing the statement. To look for the entry of one receipt, use parley verify --includes.',
      !trusted && 'This check relies on the public keys that came with this page. To confirm them, get a copy from their owners in another way, such as with your contract, and save it under “Check it independently”.',
    ),
    opening && (withSites || lacksKeys) && section('Sites', el('ul', {}, phrases.map(phrase => el('li', {}, phrase)))),
    section(
      'Statement',
      facts({
        View: line.view,
        Period: line.period,
        Number: line.number > 1 ? `${line.number}, a supplement` : line.number,
        From: opening?.start,
        Until: opening?.end,
        Status: final ? 'Final' : 'Provisional',
        Key: line.key ?? 'None',
        Entries: `${number(line.entries)}${line.credited ? ' billed' : ''}`,
        ...(line.credited && {Credited: `${count(line.credited, 'entry', 'entries')} that earlier statements have billed`}),
        ID: el('code', {}, id),
        Opened: opened,
      }),
    ),
    section('Values', facts(Object.fromEntries(Object.keys(line.values).map(name => [name, valueText(line, name, opening?.definition.values?.[name])])))),
    signatures(proved),
  ];
}

/** @type {(line: Line, name: string, how?: SignedValue) => string} a difference is followed by its parts */
function valueText(line, name, how = {}) {
  const text = figure(line.values[name], how);
  const parts = signedParts(line, name, Object.keys(how).find(isDifference) ?? '');
  return parts ? `${text} (${parts[0] ?? 'nothing'} billed, ${parts[1] ?? 'nothing'} credited)` : text;
}

/** @type {(signed: string | null, how?: SignedValue) => string} a figure that was rounded for display is followed by the signed one */
function figure(signed, {unit, decimals} = {}) {
  if (signed === null) {
    return '–';
  }
  const exact = asDecimal(signed);
  const shown = exact && typeof decimals === 'number' ? rounded(exact, decimals) : undefined;
  const isRounded = exact && shown && order(shown, exact) !== 0;
  return [shown ? plain(shown) : signed, unit, isRounded && `(rounded from ${signed})`].filter(Boolean).join(' ');
}

/** @type {(checked: Checked) => {text?: string, gaps: string[]}} what is known of the entries, and what is not */
function recountText({opening, line, recount}) {
  if (!opening) {
    return {text: 'The file proves the signed totals alone. It holds no entries, formulas or units, so the totals were not added up again.', gaps: []};
  }
  if (!recount) {
    return {text: 'The file has no entries, so the totals were not added up again.', gaps: []};
  }
  const {absent, undated, uncheckedLatest, uncheckedUnique} = recount;
  const {entries, credited = 0} = line;
  const all = [(entries > 0 || credited === 0) && count(entries, 'entry', 'entries'), credited > 0 && count(credited, 'credit', 'credits')].filter(Boolean).join(' and ');
  const gaps = [];
  if (absent > 0) {
    gaps.push(`The file lacks ${number(absent)} of the line’s ${all}, so the totals were not added up again. Erased and expired entries are left out of a file.`);
  } else if (uncheckedUnique.length > 0) {
    gaps.push(`Not checked: ${uncheckedUnique.join(', ')}. A supplement counts only the unique values that no earlier statement has.`);
  }
  if (undated > 0) {
    const latest = uncheckedLatest.length > 0 ? `, nor which is the latest for ${uncheckedLatest.join(', ')}` : '';
    gaps.push(`This page cannot read the time of ${count(undated, 'entry', 'entries')}, so it has not checked the period${latest}. The command parley verify does that.`);
  }
  const others = uncheckedUnique.length + uncheckedLatest.length > 0 ? ', except for the values named below' : '';
  return {text: absent > 0 ? undefined : `Adding up its ${all} again gives the same totals${others}.`, gaps};
}
