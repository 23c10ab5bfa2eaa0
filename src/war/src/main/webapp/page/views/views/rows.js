/** The tables of a view's entries: those that a search finds, and those that the view leaves out. */

import {eventSummary} from '../../cloudevent.js';
import {correctionBadge} from '../../correction/changes.js';
import {el} from '../../dom.js';
import {COLUMNS, abbreviated, details, headerOf, rowOf} from '../../entry.js';
import {table} from '../../table.js';
import {capitalised} from '../../text.js';
import {badge, panel} from '../../ui.js';
import {csvTools} from './csv.js';
import {aligned, figure, headOf} from './figures.js';
import {labelOf} from './labels.js';
import {changed, sectionOf} from './query.js';
import {Results} from './results.js';
import {compared, readable, timed} from './times.js';

/** @import {Entry, Row} from '../../entry.js' */
/** @import {OnErased} from '../../erase.js' */
/** @import {Column, Order} from '../../table.js' */
/** @import {Tone} from '../../ui.js' */
/** @import {Context, Section} from './detail.js' */
/** @import {Definition, Measure} from './draft.js' */
/** @typedef {Record<string, string | string[] | null>} Texts */
/** @typedef {{eventTime?: string, viewKey?: string, fields?: Texts, values?: Texts, outcome?: string, reason?: string, computed?: Record<string, unknown>, errors?: Record<string, string>}} Reading */
/** @typedef {Row & Reading} ViewRow */

const PAGE_SIZE = 100;

/** @type {Record<string, Tone>} */
const TONES = {counted: 'good', skipped: 'neutral', rejected: 'bad', conflict: 'warning'};

/** @type {Column<ViewRow>} */
export const OUTCOME = ['Outcome', ({outcome}) => outcome && badge(TONES[outcome] ?? 'neutral', capitalised(outcome))];

/** @type {Column<ViewRow>} */
export const REASON = ['Reason', row => row.reason, 'reason'];

/** @type {Column<ViewRow>} many other columns would leave it no room */
export const PAYLOAD = ['Payload', COLUMNS.payload[1], 'fill clip wide'];

/** @type {Column<ViewRow>} a CloudEvent's time, in the browser's zone, would contradict the event time beside it */
const UNDATED = [PAYLOAD[0], row => eventSummary(row, false) ?? PAYLOAD[1](row), PAYLOAD[2]];

/** @type {Column<ViewRow>} */
const CORRECTED = ['Correction', ({correction}) => correction && correctionBadge(correction)];

/** @type {Column<ViewRow>[]} */
const REJECTED = [COLUMNS.time, OUTCOME, REASON, COLUMNS.stream, PAYLOAD];

/**
 * What a definition reads from an entry.
 * @param {Definition} definition
 * @param {(value?: string) => Order} [orderBy] without a value, it gives the order by time
 * @returns {Column<ViewRow>[]}
 */
export function readingColumns(definition, orderBy) {
  const {fields, values} = definition;
  /** @type {(part: 'fields' | 'values', name: string) => Column<ViewRow>} */
  const column = (part, name) => [labelOf(definition, name), row => abbreviated(textOf(row[part]?.[name]))];
  /** @type {(name: string, how: Measure) => Column<ViewRow>} */
  const amount = (name, how) => [headOf(labelOf(definition, name), how), row => row.values?.[name] && figure(textOf(row.values[name]), how), 'number', orderBy?.(name)];
  const measures = Object.entries(values ?? {}).filter(([, how]) => !how.count);
  return [
    ['Event time', ({eventTime}) => eventTime && el('time', {datetime: eventTime, title: eventTime}, readable(eventTime)), undefined, orderBy?.()],
    ['Key', row => abbreviated(row.viewKey)],
    ...measures.map(([name, how]) => ((how.unique ?? how.latest) === undefined ? amount(name, how) : column('values', name))),
    ...Object.keys(fields ?? {}).map(name => column('fields', name)),
  ];
}

/** @param {string | string[] | null} [texts] */
const textOf = texts => [texts ?? []].flat().join(', ');

/** @type {(context: Context) => Section} */
export function rows({tab, query: address, asked: query, ask, definition, isReady, draw}) {
  /** @type {Results<Entry & Reading>} */
  const results = new Results(tab, query, {pageSize: PAGE_SIZE, isReady, draw});
  const isSearch = sectionOf(query) === 'entries';
  const order = query.get('order') || undefined;
  const open = new Set();

  /** @type {(value?: string) => Order} */
  function orderBy(value) {
    const largest = value && `-${value}`;
    const direction = order === largest ? 'descending' : order === value ? 'ascending' : undefined;
    return {direction, sort: () => ask(changed(address, {order: order === largest ? value : largest}))};
  }

  /** @param {ViewRow} row */
  function toggle(row) {
    if (!open.delete(row.path)) {
      open.add(row.path);
    }
    // Freeze the range while a row is expanded, or new entries would push the row out of sight.
    const newest = results.items[0].eventTime;
    results.until = isSearch && !order && newest && open.size > 0 ? (results.until ?? endAfter(newest, query.get('to'), definition)) : undefined;
    draw();
  }

  /** @type {OnErased} */
  function onErased(covers, erased) {
    results.items.forEach((item, i, items) => {
      const row = rowOf(item);
      items[i] = covers(row) ? Object.assign(headerOf(row), {erased}) : item;
    });
    draw();
  }

  function render() {
    /** @type {ViewRow[]} */
    const found = results.items.map(rowOf);
    if (!found.some(row => open.has(row.path))) {
      open.clear();
      results.until = undefined;
    }
    /** @type {Column<ViewRow>[]} */
    const usual = isSearch ? [...readingColumns({...definition, values: aligned(definition.values, found)}, orderBy), COLUMNS.stream, UNDATED] : REJECTED;
    const site = found.some(row => row.from) ? [COLUMNS.site] : [];
    const corrected = found.some(row => row.correction) ? [CORRECTED] : [];
    const columns = [usual[0], ...corrected, ...usual.slice(1, -1), ...site, ...usual.slice(-1)];
    const title = isSearch ? 'Entries' : 'Rejected entries and conflicts';
    const first = order ? `${order.startsWith('-') ? 'Largest' : 'Smallest'} ${labelOf(definition, order.replace(/^-/, ''))}` : 'Newest';
    const description = isSearch ? `${first} first, with times in ${definition.zone}` : 'A conflict has the identity of a counted entry, and other content';
    const list = table(found, {label: title, key: row => row.path, details: {open, toggle, content: row => details(tab, row, onErased)}, columns, stacked: isSearch});
    const entries = panel(
      {title, description, tools: [results.mark(), csvTools(tab, query, isReady())]},
      isSearch
        ? results.content(list, 'No matching entries', 'No entry that you may read matches. Try a longer range, or fewer filters.')
        : results.content(list, 'Nothing was left out', 'An entry appears here if the view cannot read its time or one of its values.'),
    );
    return [results.notes(), entries];
  }

  return {render, poll: () => results.poll(), isLoading: () => results.isLoading, isPartial: () => results.isPartial};
}

/**
 * The end of a range that has nothing newer than this time, unless the query's own end comes first.
 * @type {(time: string, to: string | null, definition: Definition) => string}
 */
function endAfter(time, to, definition) {
  const offset = /(Z|[+-]\d\d:\d\d)$/.exec(time)?.[0] ?? 'Z';
  const end = new Date(Date.parse(`${time.slice(0, -offset.length)}Z`) + 1).toISOString().replace('Z', offset);
  return to && compared(timed(to, definition), end) < 0 ? to : end;
}
