/** The chart of one value: a ranking of groups, or bars over time. It asks the node itself, because the table has only one page. */

import {Chart} from '../../chart.js';
import {el, own} from '../../dom.js';
import {count} from '../../text.js';
import {hint, keyed, notice} from '../../ui.js';
import {isInvalid, messageOf} from '../../view.js';
import {aligned, figure, headOf, isDuration, rounded, withUnit} from './figures.js';
import {labelOf} from './labels.js';
import {ALL_TIME, addressOf, entriesBehind, groupValue, listOf, narrowed, totalsAddress, windowOf} from './query.js';
import {readSoFar} from './requests.js';
import {windowScale} from './times.js';

/** @import {Series} from '../../chart.js' */
/** @import {Context} from './detail.js' */
/** @import {Measure} from './draft.js' */
/** @import {Total} from './query.js' */
/** @typedef {{items: Total[], more: boolean, partial?: boolean}} Page */
/** @typedef {{description: string, positions: number[], series: Series[], label: (position: number) => string}} Bars */

/** The theme has this many colours. */
const MAX_SERIES = 4;
const MAX_RANKS = 10;
const MAX_WINDOWS = 1000;
const HOUR = 3600;

const MISSING = 'Some entries are missing from this chart';
const COMPACT = new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 3});

let charts = 0;

/**
 * @param {Pick<Context, 'query' | 'asked' | 'definition' | 'isReady' | 'signal'>} context
 * @param {string} name the value to show
 * @param {{title?: string, how?: Measure, tick?: (window: string) => string}} [options] what the chart calls that value, how it writes it, and what it calls each window
 */
export function plot({query, asked, definition, isReady, signal}, name, {title = labelOf(definition, name), how = definition.values?.[name] ?? {}, tick = label => label} = {}) {
  // Bars are in hours, so that the axis has round times.
  const scale = isDuration(how) ? HOUR : 1;
  const by = listOf(asked, 'by');
  const window = windowOf(asked);
  // The chart follows a table that begins with the smallest.
  const sort = listOf(asked, 'sort')[0] === name ? name : `-${name}`;

  /** @type {Page | undefined} */
  let ranking;
  /** @type {Bars | undefined} */
  let bars;
  /** @type {string | undefined} */
  let problem;
  /** @type {{chart: Chart, description: string, ending: AbortController} | undefined} */
  let shown;

  /** @type {(selection: URLSearchParams, shape: Record<string, string>) => Promise<Page>} */
  const read = async (selection, shape) => (await readSoFar(totalsAddress(selection, {values: name, ...shape}), isReady(), signal)).page;

  /** @param {Total[]} totals */
  const howAmong = totals => aligned({[name]: how}, totals)[name];

  /** @param {Total} total */
  const groupName = total => by.map(one => groupValue(total, one) ?? `No ${labelOf(definition, one)}`).join(' · ');

  /** @param {Page} groups */
  const scope = ({items, more}) => (more ? `The ${items.length} ${sort === name ? 'smallest' : 'largest'} of all groups` : 'All groups');

  async function load() {
    try {
      const groups = by.length > 0 ? await read(asked, {by: by.join(','), sort, limit: String(window === ALL_TIME ? MAX_RANKS : MAX_SERIES)}) : undefined;
      if (window === ALL_TIME) {
        ranking = groups;
      } else {
        bars = await overTime(groups);
      }
    } catch (failure) {
      if (!isInvalid(failure)) {
        throw failure;
      }
      problem = messageOf(failure);
    }
  }

  /**
   * Sorting makes the node add up the whole range at once, so it is asked for only if there are too many windows.
   * @param {URLSearchParams} selection
   */
  async function latestWindows(selection) {
    const shape = {window, limit: String(MAX_WINDOWS)};
    const page = await read(selection, shape);
    return page.more ? read(selection, {...shape, sort: '-start'}) : page;
  }

  /** @type {(groups?: Page) => Promise<Bars | undefined>} */
  async function overTime(groups) {
    const wanted = groups?.items.map(total => ({label: groupName(total), selection: narrowed(asked, total)})) ?? [{label: title, selection: asked}];
    // A group keeps its colour when another overtakes it.
    const order = [...(bars?.series ?? []), ...wanted].map(one => one.label);
    wanted.sort((one, other) => order.indexOf(one.label) - order.indexOf(other.label));
    const pages = await Promise.all(wanted.map(({selection}) => latestWindows(selection)));
    // Before the start of a series that was cut short, the others would stand alone.
    const first = Math.max(...pages.map(({items, more}) => (more ? Date.parse(items.at(-1)?.start ?? '') : -Infinity)));
    const starts = [...new Set(pages.flatMap(page => page.items.map(total => total.start ?? '')))].filter(start => Date.parse(start) >= first);
    starts.sort((one, other) => Date.parse(one) - Date.parse(other));
    if (starts.length === 0) {
      return undefined;
    }
    const {position, label} = windowScale(window, starts[0], definition.zone ?? 'UTC');
    const cut = first > -Infinity && `Only the latest ${count(starts.length, window)} with entries`;
    return {
      description: [groups && scope(groups), cut, pages.some(page => page.partial) && MISSING].filter(Boolean).join(' · '),
      positions: starts.map(position),
      series: pages.map((page, i) => seriesOf(wanted[i].label, page, starts)),
      label,
    };
  }

  /** @type {(label: string, page: Page, starts: string[]) => Series} only the bars' heights are doubles */
  function seriesOf(label, page, starts) {
    const figures = new Map(page.items.map(total => [total.start, total.values[name]]));
    const exact = starts.map(start => figures.get(start) ?? null);
    const padded = howAmong(page.items);
    return {label, values: exact.map(one => (one === null ? null : Number(one) / scale)), texts: exact.map(one => one && withUnit(rounded(one, padded), how))};
  }

  /** @param {Page} groups */
  function ranks(groups) {
    const amounts = groups.items.map(total => Number(total.values[name]));
    const padded = howAmong(groups.items);
    const [low, high] = [Math.min(0, ...amounts), Math.max(0, ...amounts)];
    const at = (/** @type {number} */ amount) => (100 * (amount - low)) / (high - low || 1);
    /** @type {(total: Total, i: number) => HTMLElement} */
    function rank(total, i) {
      const bar = el('svg', {viewBox: '0 0 100 1', preserveAspectRatio: 'none', 'aria-hidden': 'true'}, el('path', {d: `M${at(0)} 0H${at(amounts[i])}V1H${at(0)}z`}));
      const parts = [el('span', {title: groupName(total)}, groupName(total)), bar, el('span', {class: 'number'}, figure(total.values[name], padded))];
      return el('li', {class: amounts[i] < 0 && 'negative'}, el('a', {href: addressOf(entriesBehind(query, definition, total))}, parts));
    }
    const caption = el('figcaption', {}, el('h2', {}, `${headOf(title, how)} by ${by.map(one => labelOf(definition, one)).join(', ')}`), hint([scope(groups), groups.partial && MISSING].filter(Boolean).join(' · ')));
    return el('figure', {class: 'panel', 'data-key': '/ranking'}, caption, el('ol', {class: 'ranking'}, groups.items.map(rank)));
  }

  /** @param {Bars} bars */
  function canvas({description}) {
    if (shown?.description !== description) {
      shown?.ending.abort();
      const ending = new AbortController();
      const about = {
        title: `${headOf(title, how)} per ${window}`,
        description,
        format: isDuration(how) ? (/** @type {number} */ hours) => rounded((hours * HOUR).toFixed(3), {unit: how.unit}) : COMPACT.format,
        bars: (/** @type {number} */ at) => (bars ? tick(bars.label(at)) : ''),
        stacked: Boolean(how.count) || how.sum !== undefined,
      };
      shown = {description, ending, chart: new Chart(about, AbortSignal.any([signal, ending.signal]))};
      // A key that is new to the page replaces the chart of the question before.
      keyed(`/chart-${++charts}`, shown.chart.element).toggleAttribute('data-own');
    }
    return own(shown.chart.element);
  }

  function render() {
    if (problem) {
      return keyed('/no-chart', notice('warning', el('strong', {}, 'No chart'), el('p', {}, problem)));
    }
    return bars ? canvas(bars) : Boolean(ranking?.items.length) && ranking && ranks(ranking);
  }

  return {load: async () => problem ?? load(), render, drawn: () => bars && shown?.chart.draw(bars.positions, bars.series)};
}
