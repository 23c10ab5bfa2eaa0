/**
 * The live table of log entries in the Streams tab.
 *
 * It reads the newest page, and then adds the entries that the node pushes as server-sent events. Paging back or expanding a row
 * pauses that. Entries are in "log order": by time, and then by origin. A "cut" is the point before which the node has deleted old
 * entries, and a request that starts before it gets status 410.
 */

import {Refusal, call, events, exact} from './client.js';
import {el} from './dom.js';
import {absenceOf, details, headerOf, rowOf} from './entry.js';
import {table} from './table.js';
import {count} from './text.js';
import {badge, button, empty, filter, footer, hint, loading, notice, panel, toolbar} from './ui.js';
import {isInvalid, messageOf} from './view.js';

/** @import {Row} from './entry.js' */
/** @import {OnErased} from './erase.js' */
/** @import {Column} from './table.js' */
/** @import {View} from './view.js' */
/** @typedef {{rows: Row[], more: boolean, archived?: boolean}} Page */

const PAGE_SIZE = 100;

/** No event says that an entry was erased or has expired, so the page shown is polled. */
const REFRESH_MILLIS = 5000;

/** A cursor of very many origins is longer than a server accepts in an address. */
const LONGEST_CURSOR = 8000;

/**
 * A panel of entries, newest first. The first page follows new entries unless it is paused.
 * It starts with `select`, which takes the API's filter parameters.
 * @param {View} view
 * @param {{columns: Column<Row>[], none: () => HTMLElement, draw: () => void}} options
 *     `none` stands in for an empty table, and `draw` is called after each change
 */
export function entryPanel(view, {columns, none, draw}) {
  /** @type {Page[]} from the newest page to the one shown */
  let pages = [];
  let query = new URLSearchParams();
  let following = new AbortController();
  let search = '';
  let rejection = '';

  /** Why the archive cannot supply the first page. */
  let unreadable = '';
  const open = new Set();

  /** Counts changes of page, so that only the latest takes effect. */
  let turns = 0;

  /** @type {Page | undefined} the first page with the entries that are not drawn yet */
  let streamed;

  const pager = () =>
    toolbar(button('Newer', view.action(newer), {disabled: pages.length < 2}), button('Older', view.action(older), {disabled: !pages.at(-1)?.more}));

  function render() {
    if (rejection) {
      return notice('bad', el('strong', {}, 'Invalid search'), el('p', {}, rejection));
    }
    const page = pages.at(-1);
    const paused = following.signal.aborted;
    const found = page?.rows.filter(row => textOf(row).includes(search)) ?? [];
    const tools = [
      filter('Text on this page', text => {
        search = text.toLowerCase();
        draw();
      }),
      paused ? badge('neutral', 'Paused') : badge('good', 'Live'),
      button(paused ? 'Resume' : 'Pause', paused ? resume : pause, {disabled: !page}),
      pager(),
    ];
    return panel({title: 'Entries', tools}, page ? content(page, found) : unreadable ? empty('These entries need the archive', `${unreadable} The page keeps trying.`) : loading());
  }

  /** @type {(page: Page, found: Row[]) => unknown} */
  function content(page, found) {
    const archived = page.archived && !page.more && empty('Older entries are in the archive', 'This list leaves them out. Read them with the feed.');
    if (page.rows.length === 0) {
      return archived || (pages.length > 1 ? empty('No older entries', 'They have expired or were erased.') : none());
    }
    const rows = table(found, {
      label: 'Entries',
      key: row => row.path,
      details: {open, toggle, content: row => details(view, row, onErased)},
      columns,
    });
    return [
      found.length > 0 ? rows : empty('No matches on this page', 'The filter searches one page at a time.'),
      archived && el('div', {}, archived),
      footer(hint(`Page ${pages.length} · ${search ? `${found.length} of ` : ''}${count(page.rows.length, 'entry', 'entries')}`), pager()),
    ];
  }

  /** @param {Row} row */
  function toggle(row) {
    if (!open.delete(row.path)) {
      open.add(row.path);
    }
    // New entries would push the expanded row out of sight.
    pause();
  }

  function pause() {
    following.abort();
    streamed = undefined;
    view.tell(follow, null);
    draw();
  }

  function resume() {
    unreadable = '';
    turns++;
    following = new AbortController();
    // A page that was out of sight may hold erased payloads.
    pages = pages.length > 1 ? [] : pages;
    open.clear();
    draw();
    follow(AbortSignal.any([view.signal, following.signal]));
  }

  const newer = () => turnTo(pages.length - 2, reread(query, view.signal, pages[pages.length - 2]));

  function older() {
    pause();
    const last = pages[pages.length - 1].rows.at(-1);
    return last && turnTo(pages.length, readOlder(query, view.signal, last));
  }

  /** @type {(index: number, reading: Promise<Page>) => Promise<void>} */
  async function turnTo(index, reading) {
    const turn = ++turns;
    const page = await reading;
    if (turn === turns) {
      pages = [...pages.slice(0, index), page];
      draw();
      scrollTo(0, 0);
    }
  }

  async function refresh() {
    const from = pages;
    const shown = from.at(-1);
    const page = shown && (await reread(query, view.signal, shown));
    // Drop the result if the page has changed meanwhile. New entries soon push the outdated rows off such a busy page.
    if (page && pages === from && !streamed) {
      pages = [...from.slice(0, -1), page];
      draw();
    }
  }

  /** @type {OnErased} */
  function onErased(covers, erased) {
    const without = (/** @type {Page} */ page) => page.rows.map(row => (covers(row) ? {...headerOf(row), erased} : row));
    pages = pages.map(page => ({...page, rows: without(page)}));
    if (streamed) {
      streamed.rows = without(streamed);
    }
    draw();
  }

  /** @param {Row} row */
  function add(row) {
    const page = streamed ?? {...pages[0], rows: [...pages[0].rows]};
    // Entries arrive in causal order, but paging needs log order and no gap.
    const at = page.rows.findIndex(other => isBefore(other, row));
    if ((at >= 0 || !page.more) && !page.rows.some(other => other.path === row.path)) {
      page.rows.splice(at < 0 ? page.rows.length : at, 0, row);
      page.more = page.rows.splice(PAGE_SIZE).length > 0 || page.more;
    }
    if (!streamed) {
      streamed = page;
      setTimeout(() => {
        if (streamed === page) {
          streamed = undefined;
          pages = [page];
          draw();
        }
      }, 200);
    }
  }

  /**
   * Reads the first page and streams from there, again after each break. A hidden tab holds no stream.
   * @param {AbortSignal} stopped
   */
  async function follow(stopped) {
    while (!stopped.aborted) {
      const attempt = new AbortController();
      const signal = AbortSignal.any([stopped, attempt.signal]);
      document.addEventListener('visibilitychange', () => attempt.abort(), {signal});
      try {
        if (!document.hidden) {
          const page = await read(query, signal);
          pages = [page];
          draw();
          view.tell(follow, null);
          if (page.feed.length + String(query).length < LONGEST_CURSOR) {
            for await (const data of events(`log/events?${new URLSearchParams([...query, ['after', page.feed], ...(query.has('corrections') ? [] : [['corrections', 'false']])])}`, signal)) {
              // Other events move the cursor, or say why the stream ends.
              const item = data && exact(data);
              if (item.origin) {
                add(rowOf(item));
              }
            }
          }
        }
      } catch (failure) {
        if (!signal.aborted) {
          fail(failure);
        }
      }
      attempt.abort();
      await new Promise(resolve => setTimeout(resolve, 1000));
    }
  }

  /** @param {unknown} failure */
  function fail(failure) {
    if (query.size > 0 && isInvalid(failure)) {
      rejection = messageOf(failure);
      pause();
    } else if (pages.length === 0 && needsArchive(failure)) {
      unreadable = messageOf(failure).replace(/\.?$/, '.');
      draw();
    } else if (!isCut(failure)) {
      // A cut is not reported as an outage, because the next attempt starts after it.
      view.tell(follow, failure);
    }
  }

  /** @param {URLSearchParams} selection */
  function select(selection) {
    query = selection;
    pages = [];
    if (rejection) {
      // The error has replaced the panel, so the filter's field is empty when it comes back.
      search = rejection = '';
    }
    pause();
    resume();
  }

  view.every(REFRESH_MILLIS, refresh);
  return {render, select, onErased};
}

/** @param {unknown} failure */
const isCut = failure => failure instanceof Refusal && failure.status === 410;

/** @param {unknown} failure */
const needsArchive = failure => failure instanceof Refusal && failure.problem.type === 'urn:parley:problem:archive-unavailable';

/** @param {Row} row */
const textOf = row => [row.line ?? absenceOf(row)?.textContent, row.origin, row.mediaType, row.stream, row.key, row.writer].join(' ').toLowerCase();

/** @type {(selection: URLSearchParams, signal: AbortSignal, before?: string) => Promise<Page & {feed: string}>} */
async function read(selection, signal, before) {
  const query = new URLSearchParams([...selection, ...Object.entries({limit: String(PAGE_SIZE), ...(before && {before})})]);
  const {items, more, feed, archived} = exact(await (await call('GET', `log/latest?${query}`, {signal})).text());
  return {rows: items.map(rowOf), more, feed, archived};
}

/** @type {(selection: URLSearchParams, signal: AbortSignal, last: Row) => Promise<Page>} */
const readOlder = (selection, signal, last) =>
  read(selection, signal, last.path).catch(failure => (isCut(failure) ? read(until(selection, last.timestamp), signal) : Promise.reject(failure)));

/**
 * Reads a page again from its newest entry: by time, because that entry may have been cut.
 * @type {(selection: URLSearchParams, signal: AbortSignal, page: Page) => Promise<Page>}
 */
async function reread(selection, signal, page) {
  const [newest] = page.rows;
  if (!newest) {
    return page;
  }
  return read(until(selection, nextMicrosecond(newest.timestamp)), signal);
}

/** @type {(selection: URLSearchParams, time: string) => URLSearchParams} */
const until = (selection, time) => new URLSearchParams([...[...selection].filter(([name]) => name !== 'to'), ['to', time]]);

/** @param {string} time RFC 3339 in UTC, with six decimals */
function nextMicrosecond(time) {
  const micros = Number(time.slice(-4, -1)) + 1;
  const date = new Date(Date.parse(`${time.slice(0, -4)}Z`) + Math.floor(micros / 1000));
  return date.toISOString().replace('Z', `${String(micros % 1000).padStart(3, '0')}Z`);
}

/** @type {(one: Row, other: Row) => boolean} */
function isBefore(one, other) {
  // With a space in place of the ~, a node id sorts before the longer ids that start with it.
  const position = (/** @type {Row} */ row) => row.timestamp + row.origin.replace('~', ' ');
  return position(one) < position(other);
}
