/** The Totals section of a view: tiles with the figures of the whole range, a chart, and a table. */

import {el} from '../../dom.js';
import {table} from '../../table.js';
import {capitalised} from '../../text.js';
import {keyed, panel} from '../../ui.js';
import {isInvalid} from '../../view.js';
import {csvTools} from './csv.js';
import {derived, storedColumns, valuesWith} from './derived.js';
import {aligned, alignmentOf, figure, headOf, numericValues, tile} from './figures.js';
import {labelOf} from './labels.js';
import {plot} from './plot.js';
import {ALL_TIME, addressOf, changed, chartedValue, covered, entriesBehind, groupValue, listOf, totalsAddress, windowOf} from './query.js';
import {Results} from './results.js';
import {rangeName, unusualDays, windowName} from './times.js';

/** @import {Column, Order} from '../../table.js' */
/** @import {DerivedColumn} from './derived.js' */
/** @import {Context, Section} from './detail.js' */
/** @import {Total} from './query.js' */

const PAGE_SIZE = 50;

/** @type {(context: Context) => Section} */
export function totals(context) {
  const {tab, query, asked, definition, isReady, draw, ask} = context;
  const formulas = asked.has('plain') ? [] : context.formulas;
  const window = windowOf(asked);
  const by = listOf(asked, 'by');
  const {request, columns: further} = derived(asked, definition, formulas);
  const furtherTiles = storedColumns(formulas, false);
  const charted = window === ALL_TIME && by.length === 0 ? undefined : (furtherTiles.find(one => one.name === asked.get('chart'))?.name ?? chartedValue(asked, definition));
  const stored = furtherTiles.find(one => one.name === charted);
  const chart = charted ? plot(context, charted, stored && {title: stored.label, how: stored.how}) : undefined;

  /** @type {Results<Total>} */
  const results = new Results(tab, request, {pageSize: PAGE_SIZE, isReady, draw, alongside: () => Promise.all([loadWhole(), chart?.load()])});

  /** @type {Total | undefined} The total of the whole range. It is read separately, because averages and the groups of an array do not add up. */
  let whole;

  async function loadWhole() {
    try {
      [whole] = (await results.readBeside(totalsAddress(asked, {values: valuesWith(definition, furtherTiles)}))).items;
    } catch (failure) {
      // The table says what is wrong with the question.
      if (!isInvalid(failure)) {
        throw failure;
      }
    }
  }

  /** @type {(column: DerivedColumn) => HTMLElement} */
  function tileOf({name, label, how}) {
    const choices = [...numericValues(definition), ...furtherTiles.map(one => one.name).filter(one => !Number.isNaN(Number(whole?.values[one])))];
    const choose = () => ask(changed(query, {chart: name, sort: undefined}));
    return tile(label, whole?.values[name], how, charted !== undefined && choices.length > 1 && choices.includes(name) && {isCharted: name === charted, choose}, results.hasGaps);
  }

  /** @type {(name: string, isLargestFirst?: boolean) => Order} */
  function orderBy(name, isLargestFirst = false) {
    const current = listOf(asked, 'sort')[0] ?? (window === ALL_TIME ? by[0] : 'start');
    const direction = current === name ? 'ascending' : current === `-${name}` ? 'descending' : undefined;
    const descends = direction ? direction === 'ascending' : isLargestFirst;
    const chart = numericValues(definition).includes(name) ? {chart: name} : {};
    return {direction, sort: () => ask(changed(query, {sort: descends ? `-${name}` : name, ...chart}))};
  }

  /** @param {Total} total */
  function windowCell({start = '', end = ''}) {
    const {from, to, isCut} = covered(asked, definition, start, end);
    const days = isCut ? `only ${rangeName(from, to, definition)}` : unusualDays(window, start, end);
    return [windowName(window, start), days && el('span', {class: isCut ? 'muted' : 'muted optional'}, ` ${days}`)];
  }

  /** @param {Total} total */
  const link = total => addressOf(entriesBehind(query, definition, total));

  /** @type {Column<Total>[]} */
  const groups = by.map(name => [labelOf(definition, name), total => groupValue(total, name) ?? el('em', {class: 'muted'}, 'None'), 'text', orderBy(name)]);
  if (window !== ALL_TIME) {
    groups.unshift([capitalised(window), windowCell, 'window', orderBy('start')]);
  }

  /** @type {(column: DerivedColumn) => Column<Total>} */
  const figureColumn = ({name, label, how}) => [headOf(label, how), total => figure(total.values[name], how), alignmentOf(how), groups.length > 0 ? orderBy(name, true) : undefined];

  function render() {
    const own = Object.entries(definition.values ?? {}).map(([name, how]) => ({name, label: labelOf(definition, name), how}));
    const hows = aligned(Object.fromEntries([...own, ...furtherTiles, ...further].map(one => [one.name, one.how])), [...results.items, whole ?? {}]);
    const shown = (/** @type {DerivedColumn[]} */ others) => [...own, ...others].map(one => ({...one, how: hows[one.name]}));
    /** @type {Column<Total>[]} */
    const columns = [...(groups.length > 0 ? groups : [/** @type {Column<Total>} */ (['Entries', () => 'All that match'])]), ...shown(further).map(figureColumn)];
    const key = (/** @type {Total} */ total) => JSON.stringify([total.start, by.map(name => groupValue(total, name))]);
    const rows = table(results.items, {label: 'Totals by window and group', key, link, columns});
    const description = asked.get('having') ? `Only the rows with ${asked.get('having')}. The figures and the chart above include all rows.` : 'Select a row to see its entries';
    const head = {title: 'Totals', description, tools: [results.mark(), csvTools(tab, request, isReady())]};
    return el(
      'div',
      {class: 'stack', 'data-key': 'Totals'},
      whole && el('div', {class: 'tiles', role: 'group', 'aria-label': 'Figures of the whole range', 'data-key': '/figures'}, shown(furtherTiles).map(tileOf)),
      results.notes(),
      !results.isRefused && chart?.render(),
      keyed('/table', panel(head, results.content(rows, 'No totals', 'No entry that you may read matches. Try a longer range, or fewer filters.'))),
    );
  }

  return {render, poll: () => results.poll(), isLoading: () => results.isLoading, isPartial: () => results.isPartial, drawn: () => chart?.drawn()};
}
