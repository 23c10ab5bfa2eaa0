/** The customer's first screen: the totals, the breakdown and the entries of one period, and the list of statements. */

import {el} from '../dom.js';
import {button, empty, heading, loading, select} from '../ui.js';
import {changed, totalsAddress} from '../views/views/query.js';
import {boundsOf} from '../views/views/question/ranges.js';
import {readSoFar} from '../views/views/requests.js';
import {windowName} from '../views/views/times.js';
import {address, addressWith, go} from './address.js';
import {breakdown} from './breakdown.js';
import {entries} from './entries.js';
import {cheapValue, holderOf, lengthOf, pageTitle, periodTitle, wordsOf} from './names.js';
import {Part} from './part.js';
import {statements} from './statements.js';
import {summary} from './summary.js';

/** @import {Total} from '../views/views/query.js' */
/** @import {Portal} from './main.js' */
/** @typedef {{name: string, start: string, end: string}} Period */
/** @typedef {Portal & {period: Period, isPresent: boolean, selection: URLSearchParams, draw: () => void}} Shown its scope has only the chosen key and site */

const MAX_PERIODS = 1000;

/** @param {Portal} portal */
export function overview(portal) {
  const {tab, scope, view, definition} = portal;
  const length = lengthOf(definition);
  /** @type {(start: string, end: string) => Period} */
  const periodOf = (start, end) => ({name: windowName(length, start), start, end});
  const present = periodOf(...(boundsOf(length === 'day' ? 'today' : `this-${length}`, definition) ?? ['', '']));
  let wanted = address().get('period') || present.name;
  let isChosen = Boolean(address().get('period'));
  const key = scope.keys.find(one => one === address().get('key'));
  const site = scope.sites.find(one => one === address().get('site'));
  const chosen = {...scope, keys: key ? [key] : scope.keys, sites: site ? [site] : scope.sites};
  const everything = changed(new URLSearchParams({view}), {key, site});

  /** @type {Period[] | undefined} those with entries, the latest first */
  let periods;
  /** @type {Total[]} The totals of all periods. They decide with how many decimals the main value is shown. */
  let totals = [];
  let parts = isChosen && wanted === present.name ? partsOf(present) : undefined;
  const issued = definition.period ? statements(portal, draw) : undefined;
  const calendar = new Part(tab, loadPeriods, draw);

  /** @param {Period} period */
  function partsOf(period) {
    const shown = {...portal, scope: chosen, period, isPresent: period.name === present.name, selection: changed(everything, {from: period.start, to: period.end}), draw};
    return {summary: summary(shown, () => totals), breakdown: breakdown(shown), entries: scope.shows === 'totals' ? undefined : entries(shown)};
  }

  async function loadPeriods() {
    const {page, remarks} = await readSoFar(totalsAddress(everything, {window: length, sort: '-start', values: cheapValue(definition), limit: String(MAX_PERIODS)}), true, tab.signal);
    totals = page.items;
    periods = page.items.map((/** @type {Period} */ {start, end}) => periodOf(start, end));
    if (!isChosen) {
      // An entry with a mistyped year must not take the page into the future.
      const {name} = periods?.find(one => one.name <= present.name) ?? periods?.at(-1) ?? present;
      parts = name === wanted ? parts : undefined;
      wanted = name;
      isChosen = !remarks.isEarly;
    }
    const period = [present, ...(periods ?? [])].find(one => one.name === wanted);
    parts ??= period && partsOf(period);
    return remarks.isEarly;
  }

  /** @type {(name: string, choices: string[][], value?: string) => HTMLElement} */
  function chooser(name, choices, value = '') {
    const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => go({[name]: event.target.value || undefined});
    return select(choices, value, {id: name, 'aria-label': wordsOf(name), onchange});
  }

  function tools() {
    const titles = new Map([[wanted, wanted]]);
    [present, ...(periods ?? [])].forEach(one => titles.set(one.name, periodTitle(one, definition)));
    return [
      scope.keys.length > 1 && chooser('key', [['', 'All accounts'], ...scope.keys.map(one => [one, one])], key),
      scope.sites.length > 1 && chooser('site', [['', 'All sites'], ...scope.sites.map(one => [one, one])], site),
      chooser('period', [...titles].sort(([one], [other]) => other.localeCompare(one)), wanted),
      button('Print', () => print()),
    ];
  }

  function nothing() {
    const latest = periods?.find(one => one.name !== wanted);
    const message = wanted === present.name ? empty('No entries yet', 'New entries appear here shortly after they are recorded.') : empty('No entries in this period');
    return el('div', {class: 'panel nothing', 'data-key': '/nothing'}, message, latest && el('a', {href: addressWith({period: latest.name}), class: 'screen-only'}, `Show ${periodTitle(latest, definition)}`));
  }

  function draw() {
    const details = parts?.summary.hasEntries() ? parts : undefined;
    tab.show(
      heading(pageTitle(view), `For ${holderOf(chosen)}`, tools()),
      calendar.problem(parts ? 'Earlier periods' : 'Your figures'),
      parts?.summary.render(nothing) ?? (periods ? nothing() : loading()),
      details?.breakdown.render(),
      issued?.render(),
      details?.entries?.render(),
    );
    parts?.summary.drawn();
  }

  draw();
}
