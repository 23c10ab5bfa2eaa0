import {Refusal, get, path, send} from '../../client.js';
import {el} from '../../dom.js';
import {count, number} from '../../text.js';
import {button, heading, keyed, loading, notice} from '../../ui.js';
import {periods, unbilled} from './periods.js';
import {addressOf, changed, isBilling, sectionOf} from './query.js';
import {rows} from './rows.js';
import {searchForm} from './search.js';
import {stateOf, warnings} from './status.js';
import {totals} from './totals.js';

/** @import {View} from '../../view.js' */
/** @import {Definition} from './draft.js' */
/** @import {Status} from './status.js' */

/**
 * What a section needs to show one query.
 * @typedef {object} Context
 * @property {View} tab
 * @property {URLSearchParams} query
 * @property {Definition} definition
 * @property {() => boolean} isReady
 * @property {() => void} draw
 * @property {AbortSignal} signal is aborted when another section takes its place
 */

/** @typedef {{render(): HTMLElement, poll(): Promise<void>, drawn?(): unknown}} Section `drawn` runs once it is on the page */

const POLL_MILLIS = 2000;

/** @type {Record<string, (context: Context) => Section>} */
const SECTIONS = {totals, entries: rows, rejected: rows, periods, unbilled};

/**
 * One view, with its totals, its entries, its periods or the entries that it leaves out.
 * @param {View} tab
 * @param {string} name
 * @param {URLSearchParams} query
 */
export function detail(tab, name, query) {
  /** @type {Status | undefined} */
  let status;
  /** @type {Section | undefined} */
  let section;
  /** @type {string | undefined} */
  let refusal;
  let ending = new AbortController();

  function draw() {
    const all = el('a', {href: '#views'}, 'All views');
    if (!status || !section) {
      tab.show(heading(name, `As seen from ${tab.user.node}`, all), refusal ? notice('bad', refusal) : loading());
      return;
    }
    tab.show(
      heading(name, summary(status, tab.user.node), keyed('/state', el('div', {}, stateOf(status))), all, tab.user.may('parley-admin') && adminTools(tab, name)),
      warnings(status, addressOf({view: name, show: 'rejected'})),
      sectionLinks(query, status),
      !isBilling(query) && searchForm(status.definition, query, search),
      section.render(),
    );
    section.drawn?.();
  }

  /** @param {URLSearchParams} wanted */
  function search(wanted) {
    if (String(wanted) !== String(query)) {
      // Setting the hash would open the tab again, and take the focus from the form.
      history.pushState(null, '', addressOf(wanted));
    }
    query = wanted;
    open();
  }

  function open() {
    ending.abort();
    ending = new AbortController();
    const signal = AbortSignal.any([tab.signal, ending.signal]);
    const isReady = () => status?.state === 'ready';
    section = status && SECTIONS[sectionOf(query)]({tab, query, definition: status.definition, isReady, draw, signal});
    draw();
    // The next poll reports a failure.
    section?.poll().catch(() => {});
  }

  draw();
  tab.every(POLL_MILLIS, async () => {
    const defined = status?.defined;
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
    if (status && status.defined === defined) {
      draw();
    } else {
      open();
    }
  });
  tab.every(POLL_MILLIS, async () => section?.poll());
}

/** @type {(status: Status, node: string) => string} */
const summary = ({definition, entries, duplicates}, node) =>
  `${count(entries, 'entry', 'entries')} of ${definition.streams?.join(' ')}${duplicates > 0 ? `, not counting ${count(duplicates, 'duplicate')}` : ''}, as seen from ${node}`;

/** @type {(query: URLSearchParams, status: Status) => HTMLElement} */
function sectionLinks(query, {definition, rejected, conflicts}) {
  const titles = {totals: 'Totals', entries: 'Entries', rejected: `Rejected (${number(rejected + conflicts)})`, ...(definition.period && {periods: 'Periods'})};
  const current = isBilling(query) ? 'periods' : sectionOf(query);
  return el(
    'div',
    {class: 'sections', role: 'navigation', 'aria-label': 'Parts of the view', 'data-key': '/sections'},
    Object.entries(titles).map(([show, title]) => el('a', {href: addressOf(changed(query, {show})), 'aria-current': show === current && 'page'}, title)),
  );
}

/** @type {(tab: View, name: string) => HTMLElement[]} */
function adminTools(tab, name) {
  function remove() {
    const content = el('p', {}, 'All nodes delete the view’s definition and totals. The entries stay in their streams.');
    tab.dialog({title: `Delete ${name}`, verb: 'Delete', danger: true, content}, async () => {
      await send('DELETE', path('views', name));
      location.hash = '#views';
    });
  }
  return [button('Edit', () => (location.hash = addressOf({view: name, show: 'editor'}))), button('Delete', remove, {class: 'danger'})];
}
