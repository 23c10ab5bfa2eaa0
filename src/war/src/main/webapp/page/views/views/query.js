/**
 * Translates the address of a view's screen into requests. The page keeps the user's query, also called the "question", in the
 * address, so that it can be bookmarked.
 *
 * The address has the API's parameters, and these of its own: `view`, `show` (the section), `range` (such as last-month), `chart`
 * (the charted value), `compare`, `plain` (without stored formulas), `order` (the `sort` of entries), `period` and `number` (of a
 * statement). A query is "resolved" once its named range has become dates and its defaults are filled in.
 */

import {path} from '../../client.js';
import {numericValues} from './figures.js';
import {COMPARISONS, allOf} from './formulas.js';
import {RANGES, boundsOf} from './question/ranges.js';
import {compared, parseTime, timed} from './times.js';

/** @import {Definition} from './draft.js' */
/** @typedef {{start?: string, end?: string, key?: string | null, stream?: string, site?: string | null, fields: Record<string, string | null>, values: Record<string, string | null>}} Total */

/** The window that stands for none. */
export const ALL_TIME = 'all';

/** @param {URLSearchParams | Record<string, string>} query */
export const addressOf = query => `#views?${new URLSearchParams(query)}`;

/** @type {(query: URLSearchParams, changes: Record<string, string | undefined>) => URLSearchParams} undefined removes a parameter */
export function changed(query, changes) {
  const copy = new URLSearchParams(query);
  Object.entries(changes).forEach(([name, value]) => (value === undefined ? copy.delete(name) : copy.set(name, value)));
  return copy;
}

const BILLING = ['periods', 'unbilled', 'statement', 'thresholds'];

/** @param {URLSearchParams} query */
export const sectionOf = query => ['entries', 'rejected', ...BILLING].find(one => one === query.get('show')) ?? 'totals';

/**
 * Whether the section is about periods, statements or thresholds, to which no search applies.
 * @param {URLSearchParams} query
 */
export const isBilling = query => BILLING.includes(sectionOf(query));

/**
 * The path of the request for the section shown.
 * @param {URLSearchParams} query
 */
export function routeOf(query) {
  const section = sectionOf(query);
  const period = ['periods', query.get('period')];
  const parts = section === 'statement' ? [...period, 'statements', query.get('number')] : section === 'unbilled' ? [...period, section] : [section];
  return path('views', query.get('view'), ...parts);
}

/** @param {URLSearchParams} query */
export const windowOf = query => query.get('window') || (RANGES.get(query.get('range') ?? '')?.window ?? 'month');

/** @type {(query: URLSearchParams, name: string) => string[]} */
export const listOf = (query, name) => [...new Set(query.getAll(name).flatMap(text => text.split(',').map(one => one.trim())))].filter(Boolean);

/** @param {string} name */
export const isSelection = name => ['stream', 'site', 'key', 'range', 'from', 'to', 'missing', 'filter', 'q'].includes(name) || name.startsWith('field.');

/** @type {(query: URLSearchParams, definition: Definition) => string | undefined} */
export function chartedValue(query, definition) {
  const numeric = numericValues(definition);
  return numeric.find(name => name === query.get('chart')) ?? numeric[0];
}

/**
 * The question with the present bounds of its named range, and with the page's defaults.
 * @type {(query: URLSearchParams, definition: Definition) => URLSearchParams}
 */
export function resolved(query, definition) {
  const window = windowOf(query);
  const bounds = boundsOf(query.get('range') ?? '', definition);
  const ranked = window === ALL_TIME && listOf(query, 'by').length > 0 && !query.get('sort') && chartedValue(query, definition);
  return changed(query, {window, ...(bounds && {range: undefined, from: bounds[0], to: bounds[1]}), ...(ranked && {sort: `-${ranked}`})});
}

/**
 * An address may have several formulas, but the API takes one.
 * @param {URLSearchParams} query
 */
const selectionOf = query => [...changed(query, {filter: allOf(query.getAll('filter').filter(Boolean))})].filter(([name, value]) => value && isSelection(name));

/**
 * The request for other totals of the entries that a resolved question selects.
 * @type {(query: URLSearchParams, shape: Record<string, string | undefined>) => string}
 */
export const totalsAddress = (query, shape) => `${path('views', query.get('view'), 'totals')}?${changed(new URLSearchParams(selectionOf(query)), shape)}`;

/**
 * The parameters of the request for the section shown.
 * @param {URLSearchParams} query resolved
 * @returns {string[][]}
 */
export function parametersOf(query) {
  const section = sectionOf(query);
  if (section === 'periods') {
    return query.getAll('state').map(state => ['state', state]);
  }
  if (isBilling(query)) {
    const by = listOf(query, 'by').filter(name => name !== 'key');
    // An empty key is sent too, so that a customer's faulty link gets an error and not all keys.
    const key = section === 'statement' ? query.get('key') : null;
    return [...(key === null ? [] : [['key', key]]), ...(by.length > 0 ? [['by', ['key', ...by].join(',')]] : [])];
  }
  const parameters = selectionOf(query).filter(([name]) => section !== 'rejected' || name === 'stream');
  if (section === 'totals') {
    parameters.push(['window', windowOf(query) === ALL_TIME ? '' : windowOf(query)], ['by', listOf(query, 'by').join(',')], ['sort', listOf(query, 'sort').join(',')]);
    parameters.push(...[...query].filter(([name]) => ['values', 'derive', 'having'].includes(name)));
  }
  if (section === 'entries') {
    parameters.push(['sort', query.get('order') ?? '']);
  }
  return parameters.filter(([, value]) => value);
}

/**
 * The API reads more spellings of a time, but the page could not compare them with a window.
 * @param {URLSearchParams} query
 */
export function timeProblem(query) {
  const range = parametersOf(query).find(([name]) => name === 'range');
  if (range) {
    return `range: got "${range[1]}", want one of ${[...RANGES.keys()].join(', ')}`;
  }
  const wrong = parametersOf(query).find(([name, value]) => (name === 'from' || name === 'to') && !parseTime(value));
  return wrong && `${wrong[0]}: got "${wrong[1]}", want a time such as 2027-01-31 or 2027-01-31T09:30`;
}

/**
 * @param {string} name
 * @returns {name is 'key' | 'stream' | 'site'}
 */
const isBuiltIn = name => name === 'key' || name === 'stream' || name === 'site';

/** @type {(total: Total, name: string) => string | null} */
export const groupValue = (total, name) => (isBuiltIn(name) ? total[name] : total.fields[name]) ?? null;

/** @param {string} name of a field, or `key`, `stream` or `site` */
export const parameterOf = name => (isBuiltIn(name) ? name : `field.${name}`);

/**
 * What totals can be grouped by, and entries found by.
 * @param {Definition} definition
 */
export const dimensionsOf = ({fields = {}}) => [...Object.keys(fields), 'key', 'stream', 'site'];

/**
 * The question for only the group of this total.
 * @type {(query: URLSearchParams, total: Total) => URLSearchParams}
 */
export function narrowed(query, total) {
  const search = new URLSearchParams(query);
  for (const name of listOf(query, 'by')) {
    const value = groupValue(total, name);
    const parameter = parameterOf(name);
    if (value === null) {
      search.append('missing', name);
    } else if (value === '' || (!isBuiltIn(name) && (query.get(parameter) || value) !== value)) {
      // The parameter cannot be empty, and cannot ask for a second element of an array.
      search.append('filter', COMPARISONS.is(name, value));
    } else {
      search.set(parameter, value);
    }
  }
  return search;
}

/**
 * The part of a window that lies within the range of a resolved question.
 * @type {(asked: URLSearchParams, definition: Definition, start: string, end: string) => {from: string, to: string, isCut: boolean}}
 */
export function covered(asked, definition, start, end) {
  const [from, to] = [asked.get('from'), asked.get('to')];
  const later = from && compared(timed(from, definition), start) > 0 && from;
  const earlier = to && compared(timed(to, definition), end) < 0 && to;
  return {from: later || start, to: earlier || end, isCut: Boolean(later || earlier)};
}

/**
 * The search for the entries behind a total.
 * @type {(query: URLSearchParams, definition: Definition, total: Total) => URLSearchParams}
 */
export function entriesBehind(query, definition, total) {
  const search = changed(narrowed(query, total), {show: 'entries'});
  if (!total.start || !total.end) {
    return search;
  }
  const {from, to} = covered(resolved(query, definition), definition, total.start, total.end);
  return changed(search, {range: undefined, from, to});
}
