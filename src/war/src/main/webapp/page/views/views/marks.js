/** The title of a statement, and its "marks": warnings such as Provisional or Partial, which a reader should see before billing it. */

import {el} from '../../dom.js';
import {count} from '../../text.js';
import {badge, keyed, notice} from '../../ui.js';
import {reworded} from './advice.js';
import {addressOf} from './query.js';

/** @import {Tone} from '../../ui.js' */
/** @import {Account} from './account.js' */

/**
 * @typedef {object} Statement
 * @property {string} view
 * @property {string} period
 * @property {number} number
 * @property {string} status
 * @property {string[]} [warnings]
 * @property {string[]} [warningCodes]
 * @property {string} id
 * @property {string} start
 * @property {string} end
 * @property {string} closed
 * @property {string} node
 * @property {string} [by]
 * @property {boolean} forced
 * @property {string[]} missing
 * @property {boolean} partial
 * @property {number} entries
 * @property {number} [credited]
 * @property {number} keys
 * @property {number} rejected
 * @property {Account} [account]
 * @property {Record<string, string | null>} values
 */

/** @typedef {{label: string, tone: Tone, text: string}} Mark */

/** @param {{number: number}} statement */
export const titleOf = ({number}) => `Statement ${number}`;

/** @type {(statement: Statement, more?: Record<string, string>) => string} */
export const statementAddress = ({view, period, number}, more) => addressOf({view, show: 'statement', period, number: String(number), ...more});

const SITE = 'site:';
const MAX_SITES = 10;

/** @param {string} name one of those that a period waits for */
export const isSite = name => name.startsWith(SITE);

/** @param {string[]} missing nodes and sites */
export function missingList(missing) {
  const nodes = missing.filter(name => !isSite(name)).map(name => (name === '*' ? 'nodes that have never connected' : name));
  const sites = missing.filter(isSite).map(name => `site ${name.slice(SITE.length)}`);
  const more = sites.length > MAX_SITES ? ` and ${count(sites.length - MAX_SITES, 'more site')}` : '';
  return [...nodes, ...sites.slice(0, MAX_SITES)].join(', ') + more;
}

/** The node's warnings that have a mark of their own. */
const MARKED = ['statement-provisional', 'statement-forced', 'statement-partial', 'statement-lines-gone'];

/** @type {(statement: Statement, erased?: number) => Mark[]} */
export function marksOf({status, forced, missing, partial, warnings: all = [], warningCodes = []}, erased = 0) {
  const warnings = all.filter((_, index) => !MARKED.includes(warningCodes[index])).map(reworded);
  const without = missing.length > 0 ? `It was closed without waiting for ${missingList(missing)}.` : 'It was closed without waiting for the period’s end or for other nodes.';
  /** @type {(Mark | false)[]} */
  const marks = [
    status === 'provisional' && {label: 'Provisional', tone: 'warning', text: 'Not all nodes have confirmed it. If another node has closed this period too, its statement may supersede this one.'},
    status === 'superseded' && {label: 'Superseded', tone: 'bad', text: 'Another statement has taken its place. Do not bill this one.'},
    forced && {label: 'Forced', tone: 'warning', text: `${without} Entries that arrive later go into a supplement.`},
    partial && {label: 'Partial', tone: 'warning', text: 'Entries may have expired, been lost or been set aside before it was made. They are not in its figures.'},
    warnings.length > 0 && {label: 'Check', tone: 'warning', text: `Note that ${warnings.join('. Also, ')}.`},
    erased > 0 && {label: 'Lines erased', tone: 'warning', text: `It lacks ${count(erased, 'erased or expired line')}. The totals of all keys still include those figures.`},
  ];
  return marks.filter(mark => mark !== false);
}

/** @type {(statement: Statement, marks: Mark[]) => unknown[]} */
export const badges = ({status}, marks) => [status === 'final' && badge('good', 'Final'), marks.map(({tone, label, text}) => badge(tone, label, text))];

/** @param {Mark[]} marks */
export const explained = marks => marks.map(({tone, label, text}) => keyed(`/${label}`, notice(tone, el('strong', {}, label), el('p', {}, text))));
