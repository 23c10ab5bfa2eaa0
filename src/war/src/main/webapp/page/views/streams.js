/** The Streams tab, which lists the streams, and searches and follows their entries. */

import {get} from '../client.js';
import {correctionList} from '../correction/list.js';
import {el} from '../dom.js';
import {entryPanel} from '../entries.js';
import {COLUMNS, appendButton} from '../entry.js';
import {eraseKeyButton} from '../erase.js';
import {List} from '../list.js';
import {columnsButton} from '../load/columns.js';
import {loadButton} from '../load/drop.js';
import {loadScreen} from '../load/screen.js';
import {table} from '../table.js';
import {count, number, size} from '../text.js';
import {button, empty, field, heading, input, notice, panel, submit, timestamp, toolbar} from '../ui.js';
import {isInvalid} from '../view.js';
import {totalsWarning} from './archive.js';
import {policySource} from './retention.js';

/** @import {View} from '../view.js' */
/** @import {Inheritance} from './retention.js' */
/** @import {Status} from './storage.js' */
/** @typedef {Inheritance & {name: string, entries: number, bytes: number, lastWrite?: string, warnings?: string[]}} Stream */

/** The address has the same parameters as the API. */
const PARAMETERS = ['stream', 'key', 'from', 'to'];

/** Few enough to keep the entries in sight. */
const PAGE_SIZE = 8;

/**
 * The entries, or the other screen that the address names.
 * @param {View} view
 */
export function streams(view) {
  const address = new URLSearchParams(location.hash.replace(/^[^?]*/, ''));
  if (address.get('show') === 'load' && view.user.may('parley-writer')) {
    loadScreen(view, address.get('stream') ?? '');
  } else if (address.get('show') === 'corrections') {
    correctionList(view, queryOf([...address]));
  } else {
    browse(view, queryOf([...address]));
  }
}

/**
 * The streams and their entries: the whole log, or what a search finds in it.
 * @param {View} view
 * @param {URLSearchParams} query
 */
function browse(view, query) {
  /** @type {List<Stream> | undefined} undefined if a pattern is invalid */
  let list = newList();
  let cut = 0;

  const entries = entryPanel(view, {
    columns: [COLUMNS.time, COLUMNS.origin, COLUMNS.stream, COLUMNS.key, COLUMNS.payload, COLUMNS.writer, COLUMNS.size],
    none: () =>
      query.size > 0
        ? empty('No matching entries', 'A key must match exactly. The search covers the streams that you may read.')
        : empty(cut > 0 ? 'No entries left' : 'No entries yet', 'Entries that you may read appear here as soon as any node accepts them.'),
    draw,
  });

  function newList() {
    return new List(view, 'streams', draw, {pageSize: PAGE_SIZE, parameters: [...query].filter(([name]) => name === 'stream')});
  }

  function draw() {
    const stream = query.getAll('stream').find(pattern => !pattern.includes('*'));
    const key = query.get('key') ?? undefined;
    const corrections = el('a', {href: addressOf(new URLSearchParams([['show', 'corrections'], ...query]))}, 'Corrections');
    const propose = () => (location.hash = `#views?${new URLSearchParams({show: 'proposal', stream: stream ?? ''})}`);
    const own = stream && [columnsButton(view, stream), view.user.may('parley-admin') && button('Propose a view', propose)];
    const tools = [corrections, own, eraseKeyButton(view, {stream, key}, entries.onErased), loadButton(view, stream), appendButton(view, {stream, key})];
    view.show(
      heading('Streams', 'Follow new entries, or find them by stream, key and time', tools),
      searchForm(query, search),
      list && streamPanel(list, query),
      cut > 0 && query.size === 0 && cutNotice(cut),
      entries.render(),
    );
  }

  /** @param {URLSearchParams} wanted */
  function search(wanted) {
    if (String(wanted) !== String(query)) {
      // Setting the hash would open the view again, and take the focus from the form.
      history.pushState(null, '', addressOf(wanted));
    }
    query = wanted;
    list = newList();
    entries.select(query);
    poll();
  }

  const poll = view.every(2000, async () => {
    const polled = list;
    try {
      await polled?.load();
    } catch (failure) {
      if (!isInvalid(failure)) {
        throw failure;
      }
      // The entries have the same patterns, and show the error.
      if (list === polled) {
        list = undefined;
        draw();
      }
    }
  });
  entries.select(query);
  view.every(5000, async () => {
    /** @type {Status} */
    const {logs} = await get('retention', {signal: view.signal});
    cut = logs.reduce((sum, one) => sum + one.firstSequence, 0);
    draw();
  });
}

/** @param {number} cut */
const cutNotice = cut =>
  notice('info', `${count(cut, 'older entry has', 'older entries have')} expired or moved to the archive. See `, el('a', {href: '#storage'}, 'where each log starts'), '.');

/** @param {string[][]} pairs */
const queryOf = pairs => new URLSearchParams(pairs.filter(([name, value]) => value && PARAMETERS.includes(name)));

/** @param {URLSearchParams} query */
const addressOf = query => (query.size > 0 ? `#streams?${query}` : '#streams');

/** @type {(list: List<Stream>, query: URLSearchParams) => HTMLElement} */
function streamPanel(list, query) {
  /** @param {Stream} stream */
  function link({name}) {
    const narrowed = new URLSearchParams(query);
    narrowed.set('stream', name);
    return el('a', {href: addressOf(narrowed)}, name);
  }

  const rows = table(list.items, {
    label: 'Streams',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => [link(one), policySource(one)], 'stream-name'],
      ['Entries', one => [number(one.entries), totalsWarning(one)], 'number'],
      ['Size', one => size(one.bytes), 'number'],
      ['Last write', one => (one.lastWrite ? timestamp(one.lastWrite) : '–'), 'number'],
    ],
  });
  const none = query.has('stream')
    ? empty('No matching streams', `No stream that you may read matches “${query.getAll('stream').join(' ')}”.`)
    : empty('No streams yet', 'A stream that you may read appears here with its first entry. Writers add entries with Load a file, Append entry or parley append.');
  return panel({title: 'Streams', description: 'Totals for all keys and times'}, list.content(rows, none));
}

/** @type {(query: URLSearchParams, search: (query: URLSearchParams) => void) => HTMLElement} */
function searchForm(query, search) {
  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const patterns = String(form.get('stream')).split(/[\s,]+/).map(pattern => ['stream', pattern]);
    const times = ['from', 'to'].map(name => [name, utcTime(String(form.get(name)))]);
    search(queryOf([...patterns, ['key', String(form.get('key'))], ...times]));
  }

  /** @param {Event} event */
  function clear(event) {
    search(new URLSearchParams());
    /** @type {HTMLButtonElement} */ (event.target).form?.reset();
  }

  const text = {required: false, autocapitalize: 'off', spellcheck: 'false'};
  const time = {required: false, type: 'datetime-local', step: 1, max: '9999-01-01T00:00'};
  return el(
    'form',
    {class: 'panel form search', role: 'search', 'data-key': '/search', onsubmit},
    field('Streams', input('stream', {...text, value: query.getAll('stream').join(' ')}), 'Names or patterns, such as orders.*'),
    field('Key', input('key', {...text, value: query.get('key')}), 'Exact match'),
    field('From', input('from', {...time, value: localTime(query.get('from'))}), 'Local time, inclusive'),
    field('To', input('to', {...time, value: localTime(query.get('to'))}), 'Local time, exclusive'),
    toolbar(submit('Search'), button('Clear', clear)),
  );
}

/** @param {string} local the value of a time field */
const utcTime = local => local && new Date(local).toISOString().replace('.000', '');

/** @param {string | null} time RFC 3339; anything else leaves the field empty */
function localTime(time) {
  const date = new Date(time ?? NaN);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 19);
}
