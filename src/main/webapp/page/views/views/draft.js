/** A definition as the editor's form holds it, and its JSON. */

import {exact} from '../../client.js';

/** @typedef {Partial<Record<string, string | boolean | number>> & {unit?: string, decimals?: number}} Measure such as {sum: '/amount', optional: true} */

/**
 * @typedef {object} Definition
 * @property {string[]} [streams]
 * @property {Record<string, string[]>} [where]
 * @property {Record<string, string>} [computed] formulas by their names
 * @property {string} [filter]
 * @property {string} [time]
 * @property {string} [zone]
 * @property {string} [period]
 * @property {{day?: number | string, time?: string}} [periodStart]
 * @property {string} [since]
 * @property {string} [grace]
 * @property {string} [key]
 * @property {Record<string, string>} [fields]
 * @property {string[]} [text]
 * @property {Record<string, Measure>} [values]
 */

/** @typedef {{path: string, value: string}} Condition conditions with one path are alternatives */
/** @typedef {{name: string, path: string}} Field */
/** @typedef {Field & {kind: string, optional: boolean}} Value */
/** @typedef {{streams: string, zone: string, period: string, grace: string, time: string, key: string, where: Condition[], fields: Field[], values: Value[]}} Draft */

export const KINDS = {count: 'Count', sum: 'Sum', min: 'Minimum', max: 'Maximum', unique: 'Unique', latest: 'Latest'};

export const PERIODS = {'': 'None', day: 'Day', month: 'Month'};

const MEMBERS = ['streams', 'where', 'time', 'zone', 'period', 'grace', 'key', 'fields', 'values'];

/** The node refuses these as names of fields and values. */
const RESERVED = ['key', 'stream', 'site', 'start', 'end', 'time', 'origin', 'sequence', 'payload'];

/** @returns {Draft} */
export const newDraft = () => ({
  streams: '',
  zone: Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC',
  period: '',
  grace: '',
  time: '',
  key: '',
  where: [],
  fields: [],
  values: [{name: 'count', kind: 'count', path: '', optional: false}],
});

/** @param {Draft} draft */
export const patternsOf = draft => draft.streams.split(/[\s,]+/).filter(Boolean);

/** @param {Draft} draft */
export function jsonOf(draft) {
  const {where, time, zone, period, grace, key, fields, values} = draft;
  const alternatives = where.map(({path}) => [path, where.filter(one => one.path === path).map(one => one.value)]);
  const definition = {
    streams: patternsOf(draft),
    where: where.length > 0 ? Object.fromEntries(alternatives) : undefined,
    time: time || undefined,
    zone: zone.trim() || undefined,
    period: period || undefined,
    grace: (period && grace.trim()) || undefined,
    key: key || undefined,
    fields: Object.fromEntries(fields.map(({name, path}) => [name, path])),
    values: Object.fromEntries(values.map(({name, kind, path, optional}) => [name, kind === 'count' ? {count: true} : {[kind]: path, optional: optional || undefined}])),
  };
  return JSON.stringify(definition, null, 2);
}

/**
 * A name that is used twice. JSON would keep only the last use.
 * @param {Draft} draft
 */
export const repeatedName = draft => namesOf(draft).find((name, i, all) => all.indexOf(name) < i);

/** @param {Draft} draft */
const namesOf = ({fields, values}) => [...fields, ...values].map(one => one.name);

/**
 * An unused, valid name after the last part of a path.
 * @type {(draft: Draft, path: string) => string}
 */
export function nameFor(draft, path) {
  const words = path.split('/').map(part => part.normalize('NFKD').replace(/\p{M}/gu, '').replace(/~[01]|[^\w-]+/g, '_').replace(/^[^A-Za-z]+|_+$/g, ''));
  const base = (words.filter(Boolean).at(-1) ?? 'value').slice(0, 60);
  const taken = [...RESERVED, ...namesOf(draft)];
  let name = base;
  for (let i = 2; taken.includes(name); i++) {
    name = base + i;
  }
  return name;
}

/**
 * A string, a boolean or a number as a view reads it.
 * @param {unknown} value from `exact`, whose unusual numbers are objects
 * @returns {string | undefined} undefined for any other value
 */
export function scalarText(value) {
  if (typeof value === 'object') {
    return value && Object.getPrototypeOf(value) === null ? JSON.stringify(value) : undefined;
  }
  return value === undefined ? undefined : String(value);
}

/**
 * @param {string} json
 * @returns {Draft | undefined} undefined if the form cannot hold all that the text says
 */
export function draftOf(json) {
  try {
    const all = Object.fromEntries(members(exact(json)));
    ensure(Object.keys(all).every(name => MEMBERS.includes(name)) && all.time !== '' && all.key !== '');
    const streams = [all.streams ?? []].flat().map(text);
    ensure(streams.every(pattern => /^[^\s,]+$/.test(pattern)));
    const [period, grace] = [text(all.period ?? ''), text(all.grace ?? '')];
    ensure(Object.hasOwn(PERIODS, period) && (period !== '' || grace === ''));
    return {
      streams: streams.join(' '),
      zone: text(all.zone ?? ''),
      period,
      grace,
      time: text(all.time ?? ''),
      key: text(all.key ?? ''),
      where: members(all.where).flatMap(([path, anyOf]) => conditionsOf(path, [anyOf].flat())),
      fields: members(all.fields).map(([name, path]) => ({name, path: text(path)})),
      values: members(all.values).map(([name, how]) => valueOf(name, how)),
    };
  } catch {
    return undefined;
  }
}

/** @type {(path: string, anyOf: unknown[]) => Condition[]} */
function conditionsOf(path, anyOf) {
  ensure(anyOf.length > 0);
  return anyOf.map(value => ({path: text(path), value: text(value)}));
}

/** @type {(name: string, how: unknown) => Value} */
function valueOf(name, how) {
  const {optional = false, ...kinds} = Object.fromEntries(members(how));
  const [[kind, path], ...others] = Object.entries(kinds);
  ensure(others.length === 0 && Object.hasOwn(KINDS, kind) && typeof optional === 'boolean' && (kind !== 'count' || path === true));
  return {name, kind, path: kind === 'count' ? '' : text(path), optional: optional === true};
}

/** @type {(value: unknown) => [string, unknown][]} */
function members(value) {
  ensure(scalarText(value) === undefined && !Array.isArray(value));
  return Object.entries(value ?? {});
}

/** @param {unknown} value */
function text(value) {
  const scalar = scalarText(value);
  // A text field drops line breaks.
  ensure(scalar !== undefined && !/[\r\n]/.test(scalar));
  return scalar ?? '';
}

/** @param {boolean} fits */
function ensure(fits) {
  if (!fits) {
    throw new Error('The form cannot hold this definition.');
  }
}
