/** The chart and the table of a view's totals. */

import {Chart} from '../../chart.js';
import {el, own} from '../../dom.js';
import {table} from '../../table.js';
import {number} from '../../text.js';
import {keyed, panel, select} from '../../ui.js';
import {csvTools} from './csv.js';
import {ALL_TIME, addressOf, entriesBehind, groupValue, listOf, windowOf} from './query.js';
import {Results} from './results.js';
import {readable, windowScale} from './times.js';

/** @import {Series} from '../../chart.js' */
/** @import {Column} from '../../table.js' */
/** @import {Context, Section} from './detail.js' */
/** @import {Total} from './query.js' */
/** @typedef {{description: string, positions: number[], series: Series[], label: (position: number) => string}} Bars */

const PAGE_SIZE = 500;

/** The theme has this many colours. */
const MAX_SERIES = 4;

/** Without windows, each group gets a bar. */
const MAX_BARS = 12;

const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 3});

/** How much of a window's start names it. */
const NAME_LENGTHS = new Map(Object.entries({year: 4, month: 7, day: 10}));

let charts = 0;

/** @type {(context: Context) => Section} */
export function totals({tab, query, definition, isReady, draw, signal}) {
  /** @type {Results<Total>} */
  const results = new Results(tab, query, {pageSize: PAGE_SIZE, isReady, draw});
  const window = windowOf(query);
  const by = listOf(query, 'by');
  const zone = definition.zone ?? 'UTC';
  const names = Object.keys(definition.values ?? {});
  // A latest value may be any text.
  const numeric = names.filter(name => definition.values?.[name].latest === undefined);
  const charted = () => numeric.find(name => name === query.get('chart')) ?? numeric[0];

  /** @type {Bars | undefined} */
  let bars;

  /** @type {{chart: Chart, key: string, ending: AbortController} | undefined} */
  let shown;

  /** @param {Total} total */
  function windowName({start = ''}) {
    // The offset tells the two hours apart that a clock repeats.
    return window === 'hour' ? `${readable(start).slice(0, 16)} ${start.slice(19).replace('Z', 'UTC')}` : start.slice(0, NAME_LENGTHS.get(window));
  }

  /** @type {(name: string, i: number) => Column<Total>} */
  const valueColumn = (name, i) => [
    name,
    // One link in each row is enough for the keyboard.
    total => el('a', {href: addressOf(entriesBehind(query, total)), tabindex: i > 0 && -1, title: 'Show the entries'}, total.values[name] ?? '–'),
    numeric.includes(name) ? 'number' : 'text',
  ];

  /** @type {Column<Total>[]} */
  const columns = [
    ['Window', total => (total.start ? windowName(total) : 'All time')],
    ...by.map(name => /** @type {Column<Total>} */ ([name, total => groupValue(total, name) ?? el('em', {class: 'muted'}, 'None'), 'text'])),
    ...names.map(valueColumn),
  ];

  function figure() {
    const name = charted();
    const worthwhile = name && results.items.length > 0 && (window !== ALL_TIME || by.length > 0);
    bars = worthwhile ? (window === ALL_TIME ? byGroup(results.items, by, name) : overTime(results.items, by, name, window, zone)) : undefined;
    if (!bars) {
      return undefined;
    }
    const key = `${name} ${bars.description}`;
    if (shown?.key !== key) {
      shown?.ending.abort();
      const ending = new AbortController();
      const about = {title: name, description: bars.description, format: COMPACT.format, bars: (/** @type {number} */ at) => bars?.label(at) ?? ''};
      shown = {key, ending, chart: new Chart(about, AbortSignal.any([signal, ending.signal]))};
      // A key that is new to the page replaces the chart of the search before.
      keyed(`/chart-${++charts}`, shown.chart.element).toggleAttribute('data-own');
    }
    return own(shown.chart.element);
  }

  /** @param {{target: HTMLSelectElement}} event */
  function onchange(event) {
    query.set('chart', event.target.value);
    history.replaceState(null, '', addressOf(query));
    draw();
  }

  function render() {
    const chart = figure();
    const chooser = chart && numeric.length > 1 && el('label', {class: 'filter', 'data-key': '/value'}, 'Chart', select(numeric.map(name => [name, name]), charted(), {onchange}));
    const key = (/** @type {Total} */ total) => JSON.stringify([total.start, groupOf(total, by)]);
    const rows = table(results.items, {label: 'Totals by window and group', key, columns});
    rows.classList.add('history');
    return panel(
      {title: 'Totals', description: 'Select a value to see the entries behind it', tools: [results.mark(), chooser, csvTools(tab, query, isReady())]},
      chart,
      results.content(rows, 'No totals', 'No entry that you may read is in the view and matches the search.'),
    );
  }

  return {render, poll: () => results.poll(), drawn: () => bars && shown?.chart.draw(bars.positions, bars.series)};
}

/** @type {(total: Total, by: string[]) => (string | null)[]} */
const groupOf = (total, by) => by.map(name => groupValue(total, name));

/** @type {(total: Total, by: string[]) => string} */
const groupName = (total, by) => groupOf(total, by).map((value, i) => value ?? `No ${by[i]}`).join(' · ');

/** @type {(label: string, texts: (string | null)[]) => Series} only the bars' heights are rounded */
const seriesOf = (label, texts) => ({label, texts, values: texts.map(text => (text === null ? null : Number(text)))});

/** @type {(shown: number, all: number) => string} */
const scope = (shown, all) => (shown < all ? `The ${shown} largest of the ${number(all)} groups in the table below` : 'The totals in the table below');

/** @type {(all: Total[], by: string[], name: string) => Bars} */
function byGroup(all, by, name) {
  const magnitude = (/** @type {Total} */ total) => Math.abs(Number(total.values[name]));
  const largest = [...all].sort((one, other) => magnitude(other) - magnitude(one)).slice(0, MAX_BARS);
  return {
    description: scope(largest.length, all.length),
    positions: largest.map((total, i) => i),
    series: [seriesOf(name, largest.map(total => total.values[name]))],
    label: at => (largest[at] ? groupName(largest[at], by) : ''),
  };
}

/** @type {(all: Total[], by: string[], name: string, window: string, zone: string) => Bars} */
function overTime(all, by, name, window, zone) {
  const starts = [...new Set(all.map(total => total.start ?? ''))];
  /** @type {Map<string, {label: string, magnitude: number, texts: Map<string | undefined, string | null>}>} */
  const groups = new Map();
  for (const total of all) {
    const key = JSON.stringify(groupOf(total, by));
    const group = groups.get(key) ?? {label: groupName(total, by) || name, magnitude: 0, texts: new Map()};
    group.magnitude += Math.abs(Number(total.values[name]));
    group.texts.set(total.start, total.values[name]);
    groups.set(key, group);
  }
  const largest = [...groups.values()].sort((one, other) => other.magnitude - one.magnitude).slice(0, MAX_SERIES);
  // By name, so that a group keeps its colour when another overtakes it.
  largest.sort((one, other) => one.label.localeCompare(other.label));
  const {position, label} = windowScale(window, starts[0], zone);
  return {
    description: scope(largest.length, groups.size),
    positions: starts.map(position),
    series: largest.map(group => seriesOf(group.label, starts.map(start => group.texts.get(start) ?? null))),
    label,
  };
}
