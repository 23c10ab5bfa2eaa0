/** Whether the erasures are finished everywhere, and who holds them up. */

import {el} from '../dom.js';
import {count, number} from '../text.js';
import {badge, notice, panel, timestamp} from '../ui.js';
import {siteLink} from './sites/status.js';

/** @typedef {{node: string, kind: string, detail: string}} ErasureHold */
/** @typedef {{confirmed: number, unconfirmed: string[]}} Confirmations */
/** @typedef {{finished: boolean, unfinished: number, since?: string, overdue: boolean, heldBy: ErasureHold[], sites?: Confirmations}} Progress */

const NAMED_SITES = 20;

/** @param {Progress} progress */
export function erasurePanel({unfinished, since, overdue, heldBy}) {
  if (!since) {
    return false;
  }
  /** @param {string} detail */
  const nodes = detail => heldBy.filter(hold => hold.detail === detail).map(hold => hold.node);
  const content = notice(
    overdue ? 'warning' : 'info',
    el('strong', {}, `${count(unfinished, 'erasure')} since `, timestamp(since)),
    [...new Set(heldBy.map(hold => hold.detail))].map(detail => el('p', {}, `${nodes(detail).join(', ')}: ${detail}`)),
  );
  return panel(
    {title: 'Unfinished erasures', description: 'On all nodes and in the archive', tools: overdue ? badge('warning', 'Overdue') : badge('neutral', 'In progress')},
    el('div', {class: 'form'}, content),
  );
}

/** @param {Confirmations} sites */
export function confirmationPanel({confirmed, unconfirmed}) {
  const all = count(confirmed + unconfirmed.length, 'site');
  const others = unconfirmed.length - NAMED_SITES;
  const content =
    unconfirmed.length === 0
      ? el('p', {}, `${number(confirmed)} of ${all} confirmed every erasure.`)
      : notice(
          'info',
          el('strong', {}, `${number(unconfirmed.length)} of ${all} ${unconfirmed.length === 1 ? 'has' : 'have'} yet to confirm`),
          el('p', {}, unconfirmed.slice(0, NAMED_SITES).map((name, i) => [i > 0 && ', ', siteLink(name)]), others > 0 && ` and ${number(others)} more`),
        );
  return panel(
    {title: 'Erasures at sites', description: 'A site that is offline erases its copies when it returns', tools: el('a', {href: '#sites'}, 'All sites')},
    el('div', {class: 'form'}, content),
  );
}

/** @type {(progress: Progress, time: string) => HTMLElement} */
export const erasureState = ({finished, since}, time) =>
  finished || (since !== undefined && time < since) ? badge('good', 'Finished') : badge('warning', 'Unfinished');
