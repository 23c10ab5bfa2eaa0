/** The panel in which a customer searches the entries of one period. */

import {el} from '../dom.js';
import {highlighted} from '../payload.js';
import {table} from '../table.js';
import {badge, button, empty, facts, input, panel, select, submit} from '../ui.js';
import {downloadCsv} from '../views/views/csv.js';
import {aligned, figure, headOf} from '../views/views/figures.js';
import {COMPARISONS} from '../views/views/formulas.js';
import {changed} from '../views/views/query.js';
import {addDays} from '../views/views/times.js';
import {Listing} from './listing.js';
import {dimensionsOf, labelOf, moment, periodTitle, showsPayloads} from './names.js';

/** @import {Entry} from '../entry.js' */
/** @import {Column} from '../table.js' */
/** @import {Reading} from '../views/views/rows.js' */
/** @import {Shown} from './overview.js' */
/** @typedef {Entry & Reading} Found */

const PAGE_SIZE = 10;
const MAX_CHARACTERS = 16_384;
const PLACES = Object.entries({columns: 'In the columns', text: 'In the details'});

/** @param {Found} entry */
const idOf = ({origin, sequence}) => `${origin}/${sequence}`;

/** @param {string | string[] | null} [texts] */
const joined = texts => [texts ?? []].flat().join(', ');

/** @type {(entry: Found, name: string) => string} */
const dimensionOf = (entry, name) => joined(name === 'key' ? entry.viewKey : name === 'site' ? entry.from?.site : entry.fields?.[name]);

/** @param {Shown} shown */
export function entries({tab, definition, scope, period, selection, draw}) {
  const dimensions = dimensionsOf(definition, scope);
  const hasText = Boolean(definition.text?.length);
  /** @type {Listing<Found>} */
  const found = new Listing(tab, changed(selection, {show: 'entries'}), PAGE_SIZE, draw);
  const open = new Set();

  /** @param {FormData} form */
  function search(form) {
    const [words, day] = ['words', 'day'].map(name => String(form.get(name) ?? '').trim());
    const isInText = hasText && form.get('place') !== 'columns';
    found.ask({
      q: isInText ? words : undefined,
      filter: words && !isInText ? dimensions.map(name => COMPARISONS.contains(name, words)).join(' or ') : undefined,
      from: day || period.start,
      to: day ? addDays(day, 1) : period.end,
    });
  }

  const searchForm = () =>
    el(
      'form',
      {class: 'finder', role: 'search', 'data-key': '/search', onsubmit: tab.action(search)},
      (hasText || dimensions.length > 0) && input('words', {type: 'search', required: false, placeholder: 'Search your entries', 'aria-label': 'Search for'}),
      hasText && dimensions.length > 0 && select(PLACES, 'columns', {name: 'place', 'aria-label': 'Where to search'}),
      input('day', {type: 'date', required: false, min: period.start.slice(0, 10), max: addDays(period.end.slice(0, 10), -1), 'aria-label': 'Only on this day'}),
      submit('Search'),
    );

  /** @returns {Column<Found>[]} */
  function columns() {
    /** @type {Column<Found>[]} */
    const texts = dimensions.filter(name => found.items.some(entry => dimensionOf(entry, name))).map(name => [labelOf(name), entry => dimensionOf(entry, name) || '–', 'text']);
    /** @type {Column<Found>[]} */
    const amounts = Object.entries(aligned(definition.values, found.items))
      .filter(([, how]) => !how.count)
      .map(([name, how]) =>
        (how.unique ?? how.latest) === undefined
          ? [headOf(labelOf(name), how), entry => figure(joined(entry.values?.[name]) || null, how), 'number']
          : [labelOf(name), entry => joined(entry.values?.[name]), 'text'],
      );
    return [['Time', entry => [moment(entry.eventTime ?? entry.timestamp, definition.zone), entry.correction && badge('info', 'Corrected')]], ...texts, ...amounts];
  }

  /** @param {Found} entry */
  function toggle(entry) {
    if (!open.delete(idOf(entry))) {
      open.add(idOf(entry));
    }
    draw();
  }

  /** @param {Found} entry */
  function content({json, text, id, from, timestamp}) {
    const whole = json === undefined ? (text ?? '') : JSON.stringify(json, null, 2);
    const shown = whole.slice(0, MAX_CHARACTERS);
    return el(
      'div',
      {class: 'stack'},
      facts({Reference: from ? from.id : id, Recorded: moment(from?.timestamp ?? timestamp, definition.zone)}),
      shown && el('pre', {tabindex: 0}, json === undefined ? shown : highlighted(shown), shown !== whole && '…'),
    );
  }

  function render() {
    const rows = table(found.items, {label: 'Entries found', key: idOf, stacked: true, details: showsPayloads(scope) ? {open, toggle, content} : undefined, columns: columns()});
    return panel(
      {title: 'Entries', description: `${periodTitle(period, definition)}, newest first`, tools: button('CSV', tab.action(() => downloadCsv(found.query)), {'aria-label': 'Entries as CSV'})},
      searchForm(),
      found.content('The entries', rows, empty('No entries found', 'Try other words or another day. Older entries may no longer be stored.')),
    );
  }

  return {render};
}
