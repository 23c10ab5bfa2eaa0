/**
 * Checks that this page understands the view's definition in a statement. A definition from a later release may have unknown
 * members, and the page then refuses to add the entries up.
 */

import {Unsupported} from '../proof.js';
import {AGGREGATES} from './aggregates.js';
import {isPointer} from './source.js';

/** @import {Aggregate} from './aggregates.js' */
/** @typedef {{optional?: boolean, unit?: string, decimals?: number} & Record<string, unknown>} SignedValue such as {sum: '/amount', unit: 'EUR'} */
/** @typedef {{name: string, kind: string, aggregate: typeof Aggregate, path?: string, optional: boolean}} Measure */

/**
 * @typedef {object} Signed
 * @property {string[]} [streams]
 * @property {Record<string, string>} [computed]
 * @property {Record<string, string[]>} [where]
 * @property {string} [filter]
 * @property {string} [time]
 * @property {string} [zone]
 * @property {{day?: number | string, time?: string}} [periodStart]
 * @property {string} [key]
 * @property {Record<string, string>} [fields]
 * @property {Record<string, SignedValue>} [values]
 */

/** The member of a signed definition that names its rules, as in the server's Heading. */
export const RULES = 'rules of a later release';

const MEMBERS = ['streams', 'computed', 'where', 'filter', 'time', 'zone', 'period', 'periodStart', 'since', 'key', 'fields', 'values', 'text', RULES];
const OPTIONS = ['optional', 'unit', 'decimals'];

const unknownDefinition = () => new Unsupported('The statement’s definition is from a later release than this page, which cannot add its entries up. Check the file with parley verify of that release.');

/** @type {(definition: Signed) => Measure[]} */
export const measuresOf = ({values = {}}) =>
  Object.entries(values).map(([name, how]) => {
    const [kind, ...others] = Object.keys(how).filter(member => !OPTIONS.includes(member));
    const aggregate = AGGREGATES.get(kind);
    const path = how[kind];
    if (!aggregate || others.length > 0 || (kind === 'count' ? path !== true : typeof path !== 'string')) {
      throw unknownDefinition();
    }
    return {name, kind, aggregate, path: typeof path === 'string' ? path : undefined, optional: how.optional === true};
  });

/** @type {(definition: Signed, reading: number) => void} */
export function requireKnown(definition, reading) {
  const {computed = {}, where = {}, filter, time = '', periodStart = {}, key = '', fields = {}} = definition;
  const formulas = [...Object.values(computed), ...(filter === undefined ? [] : [filter])];
  const paths = [time, key, ...Object.keys(where), ...Object.values(fields), ...measuresOf(definition).map(({path = ''}) => path)];
  const known =
    Object.keys(definition).every(name => MEMBERS.includes(name)) &&
    Object.keys(periodStart).every(name => name === 'day' || name === 'time') &&
    /^([01]\d|2[0-3]):[0-5]\d$/.test(periodStart.time ?? '00:00') &&
    formulas.every(formula => typeof formula === 'string' && reading > 1) &&
    Object.values(where).every(anyOf => Array.isArray(anyOf) && anyOf.every(text => typeof text === 'string')) &&
    paths.every(path => typeof path === 'string' && (isPointer(path) || Object.hasOwn(computed, path)));
  if (!known) {
    throw unknownDefinition();
  }
}
