/** Names, dates and columns for readers who do not know the view's definition. */

import {el} from '../dom.js';
import {capitalised} from '../text.js';
import {aligned, alignmentOf, figure, headOf} from '../views/views/figures.js';
import {groupValue} from '../views/views/query.js';
import {rangeName, unusualDays, wallTime} from '../views/views/times.js';
import {address} from './address.js';

/** @import {Column} from '../table.js' */
/** @import {Definition} from '../views/views/draft.js' */
/** @import {Total} from '../views/views/query.js' */
/** @import {Scope} from './main.js' */

const MONTHS = new Intl.DateTimeFormat('en-GB', {month: 'long', year: 'numeric', timeZone: 'UTC'});
const DAYS = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeZone: 'UTC'});
const MAX_NAMES = 5;

/** @param {string} name such as input_tokens or inputTokens */
export const wordsOf = name =>
  name === 'key' ? 'Account' : capitalised(name.replace(/[_-]+/g, ' ').replace(/([a-z])([A-Z][a-z])/g, (all, end, start) => `${end} ${start.toLowerCase()}`));

/** @param {string} name of a field or a value; the node hides the view's paths from a link, so the address carries the labels */
export const labelOf = name => address().get(`label.${name}`) || wordsOf(name);

/** @param {string} name of a field */
export const byTitle = name => `By ${address().get(`label.${name}`) || wordsOf(name).toLowerCase()}`;

/** @param {string} view */
export const pageTitle = view => address().get('title') || wordsOf(view);

/** @type {(time: string, zone?: string) => string} */
export function dayOf(time, zone = 'UTC') {
  const day = Date.parse(wallTime(time, zone).slice(0, 10));
  return Number.isNaN(day) ? time : DAYS.format(day);
}

/** @type {(time: string, zone?: string) => string} */
export const moment = (time, zone = 'UTC') => `${dayOf(time, zone)}, ${wallTime(time, zone).slice(11, 16)}`;

/** @param {string} window a day or an hour, within a period that is named elsewhere */
export const shortName = window => window.slice(11) || dayOf(window).replace(/ \d+$/, '');

/** @param {Definition} definition a view without periods is shown by month */
export const lengthOf = definition => definition.period ?? 'month';

/** @type {(period: {start: string, end: string}, definition: Definition) => string} */
export const periodTitle = ({start, end}, definition) =>
  lengthOf(definition) === 'month' && !unusualDays('month', start, end) ? MONTHS.format(Date.parse(start.slice(0, 10))) : rangeName(start, end, definition);

/** @type {(names: string[], plural: string) => string} */
const listed = (names, plural) => (names.length > MAX_NAMES ? `${names.length} ${plural}` : names.join(', '));

/** @param {Scope} scope */
export function holderOf({keys, sites, customerName}) {
  const accounts = [listed(keys, 'accounts'), listed(sites, 'sites')].filter(Boolean).join(' at ');
  // A statement is signed for its key, so a name does not replace that.
  return customerName && customerName !== accounts ? `${customerName} (${accounts})` : accounts;
}

/** @param {Scope} scope */
export const showsPayloads = ({shows}) => shows === 'everything';

/**
 * The names by which entries can be grouped: the view's fields, and the key and the site unless the link has only one.
 * @type {(definition: Definition, scope: Scope) => string[]}
 */
export const dimensionsOf = ({fields = {}}, {keys, sites}) => [...Object.keys(fields), ...(keys.length === 1 ? [] : ['key']), ...(sites.length === 1 ? [] : ['site'])];

/** @type {(name: string) => Column<Total>} */
export const groupColumn = name => [labelOf(name), total => groupValue(total, name) ?? el('em', {class: 'muted'}, 'None'), 'text'];

/** @type {(definition: Definition, rows: Pick<Total, 'values'>[]) => Column<Pick<Total, 'values'>>[]} */
export const valueColumns = ({values}, rows) => Object.entries(aligned(values, rows)).map(([name, how]) => [headOf(labelOf(name), how), one => figure(one.values[name], how), alignmentOf(how)]);

/**
 * The value to ask for if a query's figures do not matter. Unique values would be counted from all entries.
 * @param {Definition} definition
 */
export const cheapValue = ({values = {}}) => Object.entries(values).find(([, how]) => how.unique === undefined)?.[0];
