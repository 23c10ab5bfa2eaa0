import {call, events, exact} from '../client.js';
import {el} from '../dom.js';
import {download, highlighted, mediaTypeOf} from '../payload.js';
import {table} from '../table.js';
import {count, number, preciseTime, size} from '../text.js';
import {badge, button, empty, facts, field, filter, footer, heading, hint, loading, originName, panel, timestamp, toolbar} from '../ui.js';

/** @import {View} from '../view.js' */
/** @typedef {{origin: string, sequence: number, timestamp: string, mediaType: string, size: number, json?: unknown, text?: string}} Entry */
/** @typedef {Entry & {id: string, line?: string}} Row */
/** @typedef {{rows: Row[], more: boolean}} Page */

const PAGE_SIZE = 100;
const MAX_CHARACTERS = 16_384;

/** A cursor of very many origins is longer than a server accepts in an address. */
const LONGEST_CURSOR = 8000;

/**
 * The log, newest first. The first page follows new entries unless it is paused.
 * @param {View} view
 */
export function log(view) {
  /** @type {Page[]} from the newest page to the one shown */
  let pages = [];
  let following = new AbortController();
  let search = '';
  const open = new Set();

  /** @type {Page | undefined} the first page with the entries that are not drawn yet */
  let streamed;

  const pager = () =>
    toolbar(button('Newer', newer, {disabled: pages.length < 2}), button('Older', view.action(older), {disabled: !pages.at(-1)?.more}));

  function draw() {
    const page = pages.at(-1);
    const paused = following.signal.aborted;
    const found = page?.rows.filter(row => `${row.line ?? ''} ${row.origin} ${row.mediaType}`.toLowerCase().includes(search)) ?? [];
    const tools = [
      filter('Payload, origin or type', text => {
        search = text.toLowerCase();
        draw();
      }),
      paused ? badge('neutral', 'Paused') : badge('good', 'Live'),
      button(paused ? 'Resume' : 'Pause', paused ? resume : pause, {disabled: !page}),
      pager(),
    ];
    view.show(
      heading(
        'Log',
        'Entries from all nodes, newest first',
        view.user.may('parley-writer') && button('Append entry', () => append(view), {class: 'primary'}),
      ),
      panel({title: 'Entries', tools}, page ? content(page, found) : loading()),
    );
  }

  /** @type {(page: Page, found: Row[]) => unknown} */
  function content(page, found) {
    if (page.rows.length === 0) {
      return empty('No entries yet', 'Entries appear here as soon as any node accepts them.');
    }
    const rows = table(found, {
      label: 'Entries',
      key: row => row.id,
      details: {open, toggle, content: row => details(view, row)},
      columns: [
        ['Time', row => timestamp(row.timestamp, preciseTime)],
        ['Origin', row => originName(row.origin), 'optional'],
        ['Sequence', row => number(row.sequence), 'number optional'],
        ['Payload', row => (row.line === undefined ? hint('Binary data') : el('code', {}, row.line.slice(0, 200))), 'fill clip'],
        ['Type', row => row.mediaType.split(';')[0], 'muted optional'],
        ['Size', row => size(row.size), 'number optional'],
      ],
    });
    return [
      found.length > 0 ? rows : empty('No matches on this page', 'The filter searches one page at a time.'),
      footer(hint(`Page ${pages.length} · ${search ? `${found.length} of ` : ''}${count(page.rows.length, 'entry', 'entries')}`), pager()),
    ];
  }

  /** @param {Row} row */
  function toggle(row) {
    if (!open.delete(row.id)) {
      open.add(row.id);
    }
    // New entries would push it out of sight.
    pause();
  }

  function pause() {
    following.abort();
    streamed = undefined;
    view.tell(follow, null);
    draw();
  }

  function resume() {
    following = new AbortController();
    pages = pages.slice(0, 1);
    open.clear();
    draw();
    follow(AbortSignal.any([view.signal, following.signal]));
  }

  function newer() {
    pages = pages.slice(0, -1);
    draw();
    scrollTo(0, 0);
  }

  async function older() {
    pause();
    const from = pages;
    const page = await read(view.signal, from.at(-1)?.rows.at(-1)?.id);
    if (pages === from) {
      pages = [...from, page];
      draw();
      scrollTo(0, 0);
    }
  }

  /** @param {Row} row */
  function add(row) {
    const page = streamed ?? {...pages[0], rows: [...pages[0].rows]};
    // Entries arrive in causal order, but paging needs log order and no gap.
    const at = page.rows.findIndex(other => isBefore(other, row));
    if (at >= 0 || !page.more) {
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
          const page = await read(signal);
          pages = [page];
          draw();
          view.tell(follow, null);
          if (page.feed.length < LONGEST_CURSOR) {
            for await (const data of events(`log/events?after=${page.feed}`, signal)) {
              add(rowOf(exact(data)));
            }
          }
        }
      } catch (failure) {
        if (!signal.aborted) {
          view.tell(follow, failure);
        }
      }
      attempt.abort();
      await new Promise(resolve => setTimeout(resolve, 1000));
    }
  }

  resume();
}

/** @type {(signal: AbortSignal, before?: string) => Promise<Page & {feed: string}>} */
async function read(signal, before) {
  const query = new URLSearchParams({limit: String(PAGE_SIZE), ...(before && {before})});
  const {items, more, feed} = exact(await (await call('GET', `log/latest?${query}`, {signal})).text());
  return {rows: items.map(rowOf), more, feed};
}

/** @type {(entry: Entry) => Row} */
function rowOf(entry) {
  const line = entry.json === undefined ? entry.text : JSON.stringify(entry.json);
  return {...entry, id: `${entry.origin}/${entry.sequence}`, line: line?.slice(0, MAX_CHARACTERS)};
}

/** @type {(one: Row, other: Row) => boolean} */
function isBefore(one, other) {
  // A blank sorts a node id before the longer ids that start with it.
  const position = (/** @type {Row} */ row) => row.timestamp + row.origin.replace('~', ' ');
  return position(one) < position(other);
}

/** @type {(view: View, row: Row) => HTMLElement} */
function details(view, row) {
  const whole = row.json === undefined ? (row.text ?? '') : JSON.stringify(row.json, null, 2);
  const shown = whole.slice(0, MAX_CHARACTERS);
  return el(
    'div',
    {class: 'stack'},
    shown && el('pre', {tabindex: 0}, row.json === undefined ? shown : highlighted(shown)),
    shown !== whole && hint('Truncated. Download the entry to see all of it.'),
    facts({Origin: el('code', {}, row.origin), Sequence: number(row.sequence), Timestamp: row.timestamp, Type: row.mediaType, Size: size(row.size)}),
    toolbar(download(view, 'Download', `log/entries/${row.id}`, `${row.origin}-${row.sequence}`)),
  );
}

/** @param {View} view */
function append(view) {
  const content = field('Payload', el('textarea', {name: 'text', rows: 6, required: true}), 'JSON or plain text. Entries cannot be deleted.');
  view.dialog({title: 'Append entry', verb: 'Append', content}, async form => {
    const body = String(form.get('text'));
    await call('POST', 'log/entries', {body, headers: {'Content-Type': mediaTypeOf(body)}});
    return 'Entry appended.';
  });
}
