/** Applies a view's definition to an entry, as the server's EntryReader does. */

import {Mismatch} from '../proof.js';
import {withoutZeros} from './decimal.js';
import {measuresOf, requireKnown} from './definition.js';
import {firstWrite} from './identity.js';
import {isScalar, shown} from './json.js';
import {Rules, SecondRules} from './rules.js';
import {sourceOf} from './source.js';
import {parseEventTime, zoneOf} from './time.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Measure, Signed} from './definition.js' */
/** @import {Source} from './source.js' */
/** @typedef {{time?: bigint, key: string | null, values: string[][], event: string}} Reading without a time if the page cannot read its spelling */

export const STATEMENT_WRITER = 'parley:statements';

/**
 * @param {Signed} definition
 * @param {number} version of the rules of reading: 1 to 4
 * @returns {(entry: ProvedEntry) => Reading} the reader fails for an entry that the view does not count
 */
export function readerOf(definition, version) {
  requireKnown(definition, version);
  const {streams = [], where = {}, time, periodStart, key, fields = {}} = definition;
  const rules = version === 1 ? new Rules() : new SecondRules();
  const open = sourceOf(definition, version);
  const measures = measuresOf(definition);
  const zone = zoneOf(definition.zone ?? 'UTC');
  const patterns = streams.map(text => new RegExp(`^${text.replace(/\.|\*\*?/g, part => (part === '.' ? '\\.' : part === '*' ? '[^.]+' : '.+'))}$`));
  return entry => {
    if (entry.writer === STATEMENT_WRITER || !patterns.some(pattern => pattern.test(entry.stream))) {
      throw new Mismatch('stream', shown(entry.stream), `one that the view counts (${streams.join(' ')})`);
    }
    const {at, filter} = open(entry.payload ?? '');
    for (const [path, anyOf] of Object.entries(where)) {
      const value = at(path);
      if (![value].flat().some(one => isScalar(one) && anyOf.some(wanted => rules.matches(String(one), wanted)))) {
        throw new Mismatch(`where at ${path}`, shown(value), anyOf.map(shown).join(' or '));
      }
    }
    const met = filter();
    if (met !== true) {
      throw new Mismatch('filter', shown(met), 'true');
    }
    const groups = Object.entries(fields).map(([name, path]) => rules.texts(`fields.${name} at ${path}`, at(path)));
    const values = measures.map(measure => measured(measure, at, rules));
    rules.requireSmall(groups, values);
    const reading = {
      time: time === undefined ? appended(entry) : parseEventTime(`time at ${time}`, at(time), zone, periodStart?.time),
      key: (key === undefined ? entry.key : rules.single(`key at ${key}`, at(key))[0]) ?? null,
      values,
    };
    // As in the server's Sighting, events with one id are told apart by their time. If the view reads no time, they are told
    // apart by their key, fields and values.
    const all = [...groups, ...values.map((one, i) => (measures[i].aggregate.numeric ? one.map(withoutZeros) : one))];
    const event = time === undefined ? [reading.key, all.map(one => [...one].sort())] : String(reading.time ?? at(time));
    return {...reading, event: JSON.stringify(event)};
  };
}

/**
 * An entry that was written again, or came from a site, counts at the time of its original.
 * @param {ProvedEntry} entry
 */
export const appended = entry => entry.siteMicros ?? firstWrite(entry).micros;

/** @type {(measure: Measure, at: Source['at'], rules: Rules) => string[]} */
function measured({name, aggregate, path, optional}, at, rules) {
  if (path === undefined) {
    return [];
  }
  const what = `values.${name} at ${path}`;
  const value = at(path);
  const texts = rules.isAbsent(value) ? undefined : aggregate.read(what, value, rules);
  if (!texts && !optional) {
    throw new Mismatch(what, 'nothing', 'a value');
  }
  return texts ?? [];
}
