/** A period's totals, how much of each threshold they use, and a chart. */

import {get, path} from '../client.js';
import {el} from '../dom.js';
import {count} from '../text.js';
import {badge, hint, loading, notice} from '../ui.js';
import {reworded} from '../views/views/advice.js';
import {aligned, figure, numericValues, rounded, tile, withUnit} from '../views/views/figures.js';
import {plot} from '../views/views/plot.js';
import {changed, totalsAddress} from '../views/views/query.js';
import {readSoFar} from '../views/views/requests.js';
import {labelOf, lengthOf, moment, periodTitle, shortName, wordsOf} from './names.js';
import {Part} from './part.js';

/** @import {Measure} from '../views/views/draft.js' */
/** @import {Total} from '../views/views/query.js' */
/** @import {Remarks} from '../views/views/requests.js' */
/** @import {Shown} from './overview.js' */
/** @typedef {{name: string, key: string, value: string, at: string, total: string | null, crossed: boolean, partial?: boolean}} Usage */

/**
 * @param {Shown} shown
 * @param {() => Total[]} others the totals of all periods
 */
export function summary({tab, view, definition, scope, period, isPresent, selection, draw}, others) {
  const {values = {}} = definition;
  const numeric = numericValues(definition);
  const asked = changed(selection, {window: lengthOf(definition) === 'day' ? 'hour' : 'day'});

  /** @type {{total?: Total, remarks: Remarks, time: string} | undefined} */
  let whole;
  /** @type {Usage[]} */
  let usages = [];
  let chart = numeric.length > 0 ? chartOf(numeric[0]) : undefined;

  const totals = new Part(tab, loadTotals, draw);
  const thresholds = definition.period && scope.sites.length === 0 ? new Part(tab, loadUsage, draw) : undefined;

  /** @param {string} name */
  function chartOf(name) {
    const ending = new AbortController();
    const signal = AbortSignal.any([tab.signal, ending.signal]);
    return {name, ending, ...plot({query: asked, asked, definition, isReady: () => true, signal}, name, {title: labelOf(name), tick: shortName})};
  }

  async function loadTotals() {
    const [{page, remarks}] = await Promise.all([readSoFar(totalsAddress(selection, {}), true, tab.signal), chart?.load()]);
    whole = {total: page.items[0], remarks, time: new Date().toISOString()};
    return remarks.isEarly;
  }

  async function loadUsage() {
    const query = changed(new URLSearchParams({period: period.name, partial: 'true'}), {key: selection.get('key') ?? undefined});
    usages = (await get(`${path('views', view, 'usage')}?${query}`, {signal: tab.signal})).items;
  }

  /** @param {[string, Measure]} value */
  function tileOf([name, how]) {
    function choose() {
      chart?.ending.abort();
      chart = chartOf(name);
      totals.reload();
    }
    return tile(labelOf(name), whole?.total?.values[name], how, numeric.length > 1 && numeric.includes(name) && {isCharted: name === chart?.name, choose}, whole?.remarks.isEarly);
  }

  /** @param {Usage} usage */
  function bar({name, key, value, at, total, crossed, partial}) {
    const how = values[value] ?? {};
    const title = scope.keys.length > 1 ? `${wordsOf(name)} · ${key}` : wordsOf(name);
    // It is rounded down, so that 100% means that the threshold is reached.
    const percent = Math.max(0, Math.floor((100 * Number(total)) / Number(at)));
    return el(
      'li',
      {class: crossed && 'warning'},
      el('div', {}, el('strong', {}, title), crossed ? badge('warning', `Reached · ${percent}%`) : el('span', {class: 'muted'}, `${percent}% used`)),
      el('progress', {value: Math.min(100, percent), max: 100, 'aria-label': title}),
      el('p', {class: 'hint'}, `${labelOf(value)}: `, figure(total ?? '0', how), ` of ${withUnit(rounded(at, how), how)}`, partial && ' (partial)'),
    );
  }

  /** @param {() => HTMLElement} nothing stands in for the totals of a period without entries */
  function figures(nothing) {
    if (!whole) {
      return loading();
    }
    const {total, remarks} = whole;
    return [
      caveats(remarks),
      total ? el('div', {class: 'tiles', 'data-key': '/figures'}, Object.entries(aligned(values, others())).map(tileOf)) : !remarks.isEarly && nothing(),
      thresholds?.problem('Your thresholds') ?? (usages.length > 0 && el('ul', {class: 'panel usages', 'aria-label': 'Thresholds', 'data-key': '/usage'}, usages.map(bar))),
      total && chart?.render(),
    ];
  }

  /** @param {() => HTMLElement} nothing */
  const render = nothing =>
    el(
      'section',
      {class: 'stack answer', 'data-key': '/summary'},
      el('div', {class: 'period'}, el('h2', {}, periodTitle(period, definition), isPresent && ' so far'), whole && hint(`As of ${moment(whole.time, definition.zone)}`)),
      totals.problem('The totals') ?? figures(nothing),
    );

  return {render, hasEntries: () => Boolean(whole?.total), drawn: () => chart?.drawn()};
}

/** @param {Remarks} remarks */
function caveats({isEarly, isExpired, omitted, includesErased, warnings = []}) {
  const unread = (omitted?.rejected ?? 0) + (omitted?.conflicts ?? 0);
  const texts = [
    isEarly && 'They are still being added up. This page updates by itself.',
    (isExpired || omitted?.expired) && 'Some older entries are no longer stored, and may be missing from them.',
    unread > 0 && `They leave out ${count(unread, 'entry', 'entries')} that could not be counted.`,
    omitted?.unknownKey && 'They may leave out entries whose customer is not known yet.',
    omitted?.deadLetters && 'Some entries may not have arrived yet.',
    omitted?.mayCountVoided && 'They may count entries that were taken back.',
    includesErased && 'They include billed entries that have since been deleted.',
    ...warnings.map(text => `${reworded(text)}.`),
  ].filter(Boolean);
  const title = includesErased && texts.length === 1 ? 'These figures differ from the entries' : 'These figures may be incomplete';
  return texts.length > 0 && notice('warning', el('strong', {}, title), el('p', {}, texts.join(' ')));
}
