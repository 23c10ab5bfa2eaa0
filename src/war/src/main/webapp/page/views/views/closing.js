/** The dialog in which an administrator closes a period into a signed statement, or adds a supplement for later entries. */

import {Refusal, call, path} from '../../client.js';
import {el} from '../../dom.js';
import {count} from '../../text.js';
import {button, notice} from '../../ui.js';
import {readAccount} from './account.js';
import {omissionOf, rethrowReworded} from './advice.js';
import {numericValues, tile} from './figures.js';
import {labelOf} from './labels.js';
import {isSite, missingList, titleOf} from './marks.js';

/** @import {View} from '../../view.js' */
/** @import {Statement} from './marks.js' */
/** @import {Period} from './periods.js' */

/** The node responds with 202 well before this. */
const TIMEOUT = 120_000;

/** @type {(tab: View, view: string, period: Period, closed: () => void) => HTMLElement} */
export function closeButton(tab, view, listed, closed) {
  const {period, state} = listed;
  const isSupplement = state === 'closed';
  const where = path('views', view, 'periods', period, 'statements');

  async function open() {
    const {period: status, content: account} = await readAccount(view, listed, tab.signal);
    const {unbilled, credits = 0} = status;
    const parts = [(unbilled > credits || credits === 0) && `the ${count(unbilled - credits, 'unbilled entry', 'unbilled entries')}`, credits > 0 && `the ${count(credits, 'credit')}`];
    const text = isSupplement && unbilled === 0
      ? `This records the new rejected, conflicting, erased or lost entries of ${period} in a signed supplement without lines.`
      : `This puts ${parts.filter(Boolean).join(' and ')} of ${period} into a signed ${isSupplement ? 'supplement' : 'statement'}, which never changes.`;
    const content = [el('p', {}, text), unbilled > 0 && amounts(status), account, !isSupplement && el('p', {}, 'Later entries and corrections go into a supplement. A closed period keeps its definition.')];
    tab.dialog({title: `Close ${period}`, verb: 'Close period', content}, async () => {
      const message = await closeAsking(tab, where, {});
      closed();
      return message;
    });
  }

  return button(isSupplement ? 'Add supplement' : 'Close', tab.action(open));
}

/**
 * Closes the period. After a refusal, it asks whether to accept a partial statement, or to force the closing.
 * @type {(tab: View, where: string, accepted: Record<string, string>) => Promise<string>}
 */
const closeAsking = (tab, where, accepted) =>
  close(tab, Object.keys(accepted).length > 0 ? `${where}?${new URLSearchParams(accepted)}` : where).catch(async failure => {
    const omission = omissionOf(failure);
    await (omission ? tab.confirm('Close without them', notice('warning', omission)) : tab.confirm('Force closing', consequences(failure)));
    return closeAsking(tab, where, {...accepted, [omission ? 'partial' : 'force']: 'true'});
  });

/**
 * What the statement will bill over all keys.
 * @param {Period} period
 */
function amounts({definition = {}, unbilledValues = {}, omission}) {
  const names = numericValues(definition).filter(name => typeof unbilledValues[name] === 'string');
  return el('div', {class: 'tiles'}, names.map(name => tile(labelOf(definition, name), unbilledValues[name], definition.values?.[name] ?? {}, false, omission !== undefined)));
}

/**
 * What forcing means after this refusal. Fails if forcing would not help.
 * @param {unknown} failure
 */
function consequences(failure) {
  const {type, detail, missing = []} = failure instanceof Refusal ? failure.problem : /** @type {Record<string, any>} */ ({});
  const isOpen = type === 'urn:parley:problem:period-open';
  if (!isOpen && type !== 'urn:parley:problem:period-waiting') {
    throw failure;
  }
  const provisional = missing.every(isSite) ? '' : ' The statement stays provisional until those nodes are back or removed, and a rival may supersede it.';
  return [
    detail,
    isOpen
      ? 'If you force it, the statement has only the entries so far. Those of the rest of the period go into a supplement.'
      : `If you force it, entries that this node has not received from ${missingList(missing)} go into a supplement.${provisional}`,
    'The statement is marked as forced for good.',
  ].map(text => el('p', {}, text));
}

/** @type {(tab: View, where: string) => Promise<string>} */
async function close(tab, where) {
  for (let waited = false; ; waited = true) {
    const response = await call('POST', where, {signal: tab.signal, timeout: TIMEOUT}).catch(rethrowReworded);
    if (response.status !== 202) {
      /** @type {Statement & {supplements?: Statement[]}} */
      const statement = await response.json();
      const outcome = [statement, ...statement.supplements ?? []].map(one => `${titleOf(one)} of ${one.period} is ${one.status}.`).join(' ');
      // A closing that ended between two requests leaves nothing new for the second.
      return response.status === 201 || waited ? outcome : `Nothing is new. ${outcome}`;
    }
    await new Promise(resolve => setTimeout(resolve, 1000 * (Number(response.headers.get('Retry-After')) || 1)));
  }
}
