/** Applies a view's definition to an entry, as the server's EntryReader does. */

import {Mismatch} from '../proof.js';
import {parseDecimal, plain} from './decimal.js';
import {isScalar, parseJson, shown, valueAt} from './json.js';
import {parseEventTime, zoneOf} from './time.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Definition} from '../views/views/draft.js' */
/** @typedef {{name: string, kind: string, path?: string, optional: boolean}} Measure */
/** @typedef {{time?: bigint, key: string | null, values: string[][], event: string}} Reading without a time if the page cannot read its spelling */

export const STATEMENT_WRITER = 'parley:statements';

/** The member of a signed definition that names its rules, as in the server's Heading. */
export const RULES = 'rules of a later release';

/** As in the server's ViewLimits. */
const LIMITS = {textChars: 512, rowChars: 8192, elements: 256, combinations: 4096};
const NUMERIC = ['sum', 'min', 'max'];
const KINDS = ['count', ...NUMERIC, 'unique', 'latest'];

/** @type {(definition: Definition) => Measure[]} */
export const measuresOf = ({values = {}}) =>
  Object.entries(values).map(([name, {optional, ...how}]) => {
    const [[kind, path]] = Object.entries(how);
    return {name, kind, path: typeof path === 'string' ? path : undefined, optional: optional === true};
  });

/**
 * Whether this page knows all that a definition says. One from a later release may say more.
 * @param {Definition} definition
 */
export const isKnown = definition =>
  Object.keys(definition).every(name => ['streams', 'where', 'time', 'zone', 'period', 'key', 'fields', 'values', RULES].includes(name)) &&
  measuresOf(definition).every(({kind}) => KINDS.includes(kind));

/** @type {(definition: Definition) => (entry: ProvedEntry) => Reading} the reader fails for an entry that the view does not count */
export function readerOf(definition) {
  const {streams = [], where = {}, time, key, fields = {}} = definition;
  const measures = measuresOf(definition);
  const zone = zoneOf(definition.zone ?? 'UTC');
  const patterns = streams.map(text => new RegExp(`^${text.replace(/\.|\*\*?/g, part => (part === '.' ? '\\.' : part === '*' ? '[^.]+' : '.+'))}$`));
  const readsPayload = [time, key, ...Object.keys(where), ...Object.values(fields), ...measures.map(one => one.path)].some(path => path !== undefined);
  return entry => {
    if (entry.writer === STATEMENT_WRITER || !patterns.some(pattern => pattern.test(entry.stream))) {
      throw new Mismatch('stream', shown(entry.stream), `one that the view counts (${streams.join(' ')})`);
    }
    const tree = readsPayload ? parseJson('payload', entry.payload ?? '') : null;
    for (const [path, anyOf] of Object.entries(where)) {
      const value = valueAt(tree, path);
      if (![value].flat().some(one => isScalar(one) && anyOf.includes(String(one)))) {
        throw new Mismatch(`where at ${path}`, shown(value), anyOf.map(shown).join(' or '));
      }
    }
    const groups = Object.entries(fields).map(([name, path]) => texts(`fields.${name} at ${path}`, valueAt(tree, path)));
    const values = measures.map(measure => measured(measure, tree));
    if (groups.reduce((all, one) => all * Math.max(1, one.length), 1) > LIMITS.combinations || [groups, values].flat(2).join('').length > LIMITS.rowChars) {
      throw new Error('its fields and values exceed the limits of a view');
    }
    const reading = {
      time: time === undefined ? appended(entry) : parseEventTime(`time at ${time}`, valueAt(tree, time), zone),
      key: (key === undefined ? entry.key : single(`key at ${key}`, valueAt(tree, key))[0]) ?? null,
      values,
    };
    // As in the server's Sighting, an event is told by its time, or by all that a view without one reads.
    const all = [...groups, ...values.map((one, i) => (NUMERIC.includes(measures[i].kind) ? one.map(withoutZeros) : one))];
    const event = time === undefined ? [reading.key, all.map(one => [...one].sort())] : String(reading.time ?? valueAt(tree, time));
    return {...reading, event: JSON.stringify(event)};
  };
}

/** @param {string} number 1.50 and 1.5 are one number */
const withoutZeros = number => (number.includes('.') ? number.replace(/\.?0*$/, '') : number);

/**
 * An entry that was written again, or came from a site, counts at the time of its original.
 * @param {ProvedEntry} entry
 */
function appended({copyOf = '', siteMicros, micros}) {
  if (siteMicros !== undefined) {
    return siteMicros;
  }
  const [, original] = /^\S+\/\d+ at (\d{4}-\S+Z)$/.exec(copyOf) ?? [];
  return original ? parseEventTime('time of the original', original) : micros;
}

/** @param {unknown} value */
const isAbsent = value => value === null || value === '';

/** @type {(measure: Measure, tree: unknown) => string[]} */
function measured({name, kind, path, optional}, tree) {
  if (path === undefined) {
    return [];
  }
  const what = `values.${name} at ${path}`;
  const value = valueAt(tree, path);
  if (isAbsent(value)) {
    if (optional) {
      return [];
    }
    throw new Mismatch(what, 'nothing', 'a value');
  }
  if (kind === 'unique') {
    return texts(what, value);
  }
  return kind === 'latest' ? single(what, value) : [plain(parseDecimal(what, value))];
}

/** @type {(what: string, value: unknown) => string[]} */
function single(what, value) {
  if (isAbsent(value)) {
    return [];
  }
  const text = String(value);
  if (!isScalar(value) || [...text].length > LIMITS.textChars || /\p{Surrogate}/u.test(text)) {
    throw new Mismatch(what, shown(value), `a number, a boolean or well-formed text of at most ${LIMITS.textChars} characters`);
  }
  return [text];
}

/** @type {(what: string, value: unknown) => string[]} */
function texts(what, value) {
  const all = new Set([value].flat().flatMap(item => single(what, item)));
  if (all.size > LIMITS.elements) {
    throw new Mismatch(what, `${all.size} elements`, `at most ${LIMITS.elements}`);
  }
  return [...all];
}
