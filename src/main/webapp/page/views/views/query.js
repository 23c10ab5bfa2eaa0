/** What the address says about one view. Apart from `view`, `show`, `chart`, `period` and `number`, it has the API's parameters. */

import {path} from '../../client.js';
import {isBefore, parseTime} from './times.js';

/** @typedef {{start?: string, end?: string, key?: string | null, stream?: string, site?: string | null, fields: Record<string, string | null>, values: Record<string, string | null>}} Total */

/** The window that stands for none. */
export const ALL_TIME = 'all';

/** @param {URLSearchParams | Record<string, string>} query */
export const addressOf = query => `#views?${new URLSearchParams(query)}`;

/** @type {(query: URLSearchParams, changes: Record<string, string>) => URLSearchParams} */
export function changed(query, changes) {
  const copy = new URLSearchParams(query);
  Object.entries(changes).forEach(([name, value]) => copy.set(name, value));
  return copy;
}

const BILLING = ['periods', 'unbilled', 'statement'];

/** @param {URLSearchParams} query */
export const sectionOf = query => ['entries', 'rejected', ...BILLING].find(one => one === query.get('show')) ?? 'totals';

/**
 * Whether the section is about periods and statements, to which no search applies.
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
export const windowOf = query => query.get('window') || 'month';

/** @type {(query: URLSearchParams, name: string) => string[]} */
export const listOf = (query, name) => [...new Set(query.getAll(name).flatMap(text => text.split(',').map(one => one.trim())))].filter(Boolean);

/** @param {string} name */
export const isSelection = name => ['stream', 'site', 'key', 'from', 'to', 'missing'].includes(name) || name.startsWith('field.');

/**
 * The parameters of the request for the section shown.
 * @param {URLSearchParams} query
 * @returns {string[][]}
 */
export function parametersOf(query) {
  const section = sectionOf(query);
  if (isBilling(query)) {
    const by = section === 'periods' ? [] : listOf(query, 'by').filter(name => name !== 'key');
    // An empty key is sent too, so that a customer's faulty link gets an error and not all keys.
    const key = section === 'statement' ? query.get('key') : null;
    return [...(key === null ? [] : [['key', key]]), ...(by.length > 0 ? [['by', ['key', ...by].join(',')]] : [])];
  }
  const parameters = [...query].filter(([name]) => (section === 'rejected' ? name === 'stream' : isSelection(name)));
  if (section === 'totals') {
    parameters.push(['window', windowOf(query) === ALL_TIME ? '' : windowOf(query)], ['by', listOf(query, 'by').join(',')]);
  }
  return parameters.filter(([, value]) => value);
}

/**
 * The API reads more spellings of a time, but the page could not compare them with a window.
 * @param {URLSearchParams} query
 */
export function timeProblem(query) {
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

/**
 * The search for the entries behind a total.
 * @type {(query: URLSearchParams, total: Total) => URLSearchParams}
 */
export function entriesBehind(query, total) {
  const search = changed(query, {show: 'entries'});
  const [from, to] = [query.get('from'), query.get('to')];
  if (total.start && (!from || isBefore(from, total.start))) {
    search.set('from', total.start);
  }
  if (total.end && !(to && isBefore(to, total.end))) {
    search.set('to', total.end);
  }
  for (const name of listOf(query, 'by')) {
    const value = groupValue(total, name);
    if (value === null) {
      search.append('missing', name);
    } else {
      search.set(isBuiltIn(name) ? name : `field.${name}`, value);
    }
  }
  return search;
}
