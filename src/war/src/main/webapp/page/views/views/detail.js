/**
 * The screen of one view: its heading, its query controls, and the section (totals, entries, periods and so on) that shows the
 * results.
 */

import {Refusal, get, path, send} from '../../client.js';
import {confirming} from '../../confirming.js';
import {createLinkButton} from '../../customer/create-link.js';
import {el} from '../../dom.js';
import {count, number} from '../../text.js';
import {badge, button, heading, keyed, loading, notice} from '../../ui.js';
import {thresholds} from '../thresholds.js';
import {periods, unbilled} from './periods.js';
import {addressOf, changed, isBilling, resolved, sectionOf} from './query.js';
import {questionLine} from './question/line.js';
import {rows} from './rows.js';
import {rulesNote, stateOf, warnings} from './status.js';
import {totals} from './totals.js';
import {earlierNote} from './versions.js';

/** @import {View} from '../../view.js' */
/** @import {StoredFormula} from './derived.js' */
/** @import {Definition} from './draft.js' */
/** @import {Status} from './status.js' */

/**
 * What a section needs to show one query.
 * @typedef {object} Context
 * @property {View} tab
 * @property {URLSearchParams} query as in the address
 * @property {URLSearchParams} asked the query with its range and defaults resolved
 * @property {(query: URLSearchParams) => void} ask shows another query
 * @property {Definition} definition
 * @property {StoredFormula[]} formulas
 * @property {() => boolean} isReady
 * @property {() => void} draw
 * @property {AbortSignal} signal is aborted when another section takes its place
 */

/** @typedef {{render(): unknown, poll(): Promise<void>, isLoading?(): boolean, isPartial?(): boolean, drawn?(): unknown}} Section `drawn` runs once it is on the page */

const POLL_MILLIS = 2000;

/** @type {Record<string, (context: Context) => Section>} */
const SECTIONS = {totals, entries: rows, rejected: rows, periods, unbilled, thresholds};

/**
 * One view, with its totals, its entries, its periods or the entries that it leaves out.
 * @param {View} tab
 * @param {string} name
 * @param {URLSearchParams} query
 */
export function detail(tab, name, query) {
  /** @type {Status | undefined} */
  let status;
  /** @type {{section: Section, asked: string, ending: AbortController} | undefined} */
  let current;
  /** @type {typeof current} The last answer stays until the next one has come, so that the page does not jump. */
  let shown;
  /** @type {string | undefined} */
  let refusal;
  const line = questionLine(tab, draw);

  function draw() {
    const all = el('a', {href: '#views'}, 'All views');
    if (shown !== current && !(shown && current?.section.isLoading?.())) {
      shown?.ending.abort();
      shown = current;
    }
    if (!status || !shown) {
      tab.show(heading(name, `As seen from ${tab.user.node}`, all), refusal ? notice('bad', refusal) : loading());
      return;
    }
    tab.show(
      heading(name, summary(status, tab.user.node), keyed('/state', el('div', {}, shown.section.isPartial?.() && status.state === 'ready' ? badge('info', 'Updating', 'The figures below are partial, and are being read again') : stateOf(status))), all, createLinkButton(tab, status, query), tab.user.may('parley-admin') && adminTools(tab, status)),
      sectionLinks(query, status),
      warnings(status, sectionOf(query) !== 'totals' && addressOf({view: name, show: 'rejected'})),
      !isBilling(query) && line({definition: status.definition, query, ask}, status.formulas ?? []),
      el('div', {class: shown === current ? 'stack answer' : 'stack answer stale', 'data-key': '/answer'}, shown.section.render()),
      earlierNote(tab, status),
      rulesNote(status),
    );
    shown.section.drawn?.();
  }

  /** @param {URLSearchParams} wanted */
  function ask(wanted) {
    if (String(wanted) !== String(query)) {
      // Setting the hash would open the tab again, and take the focus from the control.
      history.pushState(null, '', addressOf(wanted));
    }
    query = wanted;
    open();
  }

  function open() {
    if (current !== shown) {
      current?.ending.abort();
    }
    current = undefined;
    if (status) {
      const {definition, formulas = []} = status;
      const ending = new AbortController();
      const signal = AbortSignal.any([tab.signal, ending.signal]);
      const isReady = () => status?.state === 'ready';
      const asked = resolved(query, definition);
      current = {section: SECTIONS[sectionOf(query)]({tab, query, asked, definition, formulas, isReady, draw, ask, signal}), asked: String(asked), ending};
    }
    draw();
    // The next poll reports a failure.
    poll().catch(() => {});
  }

  async function poll() {
    const polled = current;
    // Another question ends the requests of this one, which is no failure.
    await polled?.section.poll().catch(failure => (polled === current ? Promise.reject(failure) : undefined));
  }

  draw();
  tab.every(POLL_MILLIS, async () => {
    const version = () => JSON.stringify([status?.defined, status?.formulas]);
    const before = version();
    try {
      status = await get(path('views', name), {signal: tab.signal});
    } catch (failure) {
      // A deleted or forbidden view is no outage, so it gets no banner.
      if (!(failure instanceof Refusal && [400, 403, 404].includes(failure.status))) {
        throw failure;
      }
      status = undefined;
      refusal = failure.message;
    }
    // A range such as today moves on with the clock.
    if (status && version() === before && current?.asked === String(resolved(query, status.definition))) {
      draw();
    } else {
      open();
    }
  });
  tab.every(POLL_MILLIS, poll);
}

/** @type {(status: Status, node: string) => string} */
function summary({definition, state, entries, duplicates, voided = 0}, node) {
  // A count of zero would suggest that the streams are empty.
  if (state === 'filling' && entries === 0) {
    return `Reading the entries of ${definition.streams?.join(' ')}, as seen from ${node}`;
  }
  const left = [duplicates > 0 && count(duplicates, 'duplicate'), voided > 0 && `${number(voided)} voided or replaced`].filter(Boolean);
  return `${count(entries, 'entry', 'entries')} of ${definition.streams?.join(' ')}${left.length > 0 ? `, not counting ${left.join(' and ')}` : ''}, as seen from ${node}`;
}

/** @type {(query: URLSearchParams, status: Status) => HTMLElement} */
function sectionLinks(query, {definition, rejected, conflicts}) {
  const titles = {totals: 'Totals', entries: 'Entries', rejected: `Rejected (${number(rejected + conflicts)})`, ...(definition.period && {periods: 'Periods', thresholds: 'Thresholds'})};
  const current = sectionOf(query) in titles ? sectionOf(query) : 'periods';
  return el(
    'div',
    {class: 'sections', role: 'navigation', 'aria-label': 'Parts of the view', 'data-key': '/sections'},
    Object.entries(titles).map(([show, title]) => el('a', {href: addressOf(changed(query, {show})), 'aria-current': show === current && 'page'}, title)),
  );
}

/** @type {(tab: View, status: Status) => HTMLElement[]} */
function adminTools(tab, {name}) {
  function remove() {
    const content = el('p', {}, 'All nodes delete the view’s definition, totals and thresholds. The entries stay in their streams.');
    tab.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content}, async () => {
      await confirming(tab, 'Delete anyway', path('views', name), where => send('DELETE', where));
      location.hash = '#views';
    });
  }
  return [button('Edit', () => (location.hash = addressOf({view: name, show: 'editor'}))), button('Delete', remove, {class: 'danger'})];
}
