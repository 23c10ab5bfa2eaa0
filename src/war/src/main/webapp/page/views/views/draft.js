/** Converts a view's definition between JSON and a "draft", which is what the editor's form holds. */

import {exact} from '../../client.js';
import {WEEKDAYS} from './times.js';

/** @typedef {Partial<Record<string, string | boolean | number>> & {unit?: string, decimals?: number, places?: number}} Measure such as {sum: '/amount', optional: true}; only `aligned` sets `places` */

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
/** @typedef {Field & {kind: string, optional: boolean, unit: string, decimals: string}} Value */
/** @typedef {{name: string, formula: string}} Computed */
/** @typedef {Record<'streams' | 'zone' | 'filter' | 'time' | 'key' | 'period' | 'startDay' | 'startTime' | 'since' | 'grace' | 'rules', string>} Settings */
/** @typedef {Settings & {where: Condition[], computed: Computed[], fields: Field[], text: {path: string}[], values: Value[]}} Draft */

export const KINDS = {count: 'Count', sum: 'Sum', avg: 'Average', min: 'Minimum', max: 'Maximum', unique: 'Unique', latest: 'Latest'};

export const PERIODS = {'': 'None', day: 'Day', week: 'Week', month: 'Month', quarter: 'Quarter'};

export const DAYS_OF_MONTH = Array.from({length: 31}, (_, i) => String(i + 1));

const MEMBERS = ['streams', 'where', 'computed', 'filter', 'time', 'zone', 'period', 'periodStart', 'since', 'grace', 'key', 'fields', 'text', 'values', 'rules'];

/** The node refuses these as names of fields and values. */
const RESERVED = ['key', 'stream', 'site', 'start', 'end', 'time', 'origin', 'sequence', 'payload'];

export const newJson = () => JSON.stringify({streams: [], zone: Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC', values: {count: {count: true}}}, null, 2);

/** @type {(name: string, kind: string, path: string) => Value} */
export const newValue = (name, kind, path) => ({name, kind, path, optional: false, unit: '', decimals: ''});

/** @param {Draft} draft */
export const patternsOf = draft => draft.streams.split(/[\s,]+/).filter(Boolean);

/** @param {Draft} draft */
export function jsonOf(draft) {
  const {where, filter, time, zone, period, startDay, startTime, since, grace, key, fields, text, values, rules} = draft;
  const alternatives = where.map(({path}) => [path, where.filter(one => one.path === path).map(one => one.value)]);
  // A formula that is not written yet would keep the others from being previewed.
  const computed = draft.computed.filter(one => one.formula.trim());
  const definition = {
    streams: patternsOf(draft),
    where: where.length > 0 ? Object.fromEntries(alternatives) : undefined,
    computed: computed.length > 0 ? Object.fromEntries(computed.map(({name, formula}) => [name, formula])) : undefined,
    filter: filter.trim() ? filter : undefined,
    time: time || undefined,
    zone: zone.trim() || undefined,
    period: period || undefined,
    periodStart: startDay || startTime ? {day: numberOrText(startDay), time: startTime || undefined} : undefined,
    since: (period && since.trim()) || undefined,
    grace: (period && grace.trim()) || undefined,
    key: key || undefined,
    fields: Object.fromEntries(fields.map(({name, path}) => [name, path])),
    text: text.length > 0 ? text.map(one => one.path) : undefined,
    values: Object.fromEntries(values.map(value => [value.name, measureOf(value)])),
    rules: numberOrText(rules),
  };
  return JSON.stringify(definition, null, 2);
}

/** @param {Value} value */
const measureOf = ({kind, path, optional, unit, decimals}) => ({
  ...(kind === 'count' ? {count: true} : {[kind]: path, optional: optional || undefined}),
  unit: unit || undefined,
  decimals: numberOrText(decimals.trim()),
});

/**
 * Any other text is left for the node to read or refuse.
 * @param {string} typed
 */
const numberOrText = typed => (/^\d{1,9}$/.test(typed) ? Number(typed) : typed || undefined);

/**
 * A name that is used twice. JSON would keep only the last use.
 * @param {Draft} draft
 */
export const repeatedName = draft => [namesOf(draft), draft.computed.map(one => one.name)].flatMap(names => names.filter((name, i) => names.indexOf(name) < i)).at(0);

/** @param {Draft} draft */
const namesOf = ({fields, values}) => [...fields, ...values].map(one => one.name);

/**
 * Makes a valid name of a path's last part. `labelOf` repeats this to recognise a name that was made from a column.
 * @param {string} path
 */
export function baseName(path) {
  const words = path.split('/').map(part => part.normalize('NFKD').replace(/\p{M}/gu, '').replace(/~[01]|[^\w-]+/g, '_').replace(/^[^A-Za-z]+|_+$/g, ''));
  return (words.filter(Boolean).at(-1) ?? 'value').slice(0, 60);
}

/**
 * An unused, valid name after the last part of a path.
 * @type {(draft: Draft, path: string) => string}
 */
export function nameFor(draft, path) {
  const base = baseName(path);
  const taken = [...RESERVED, ...namesOf(draft), ...draft.computed.map(one => one.name)];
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
    const [period, since, grace] = [all.period, all.since, all.grace].map(one => text(one ?? ''));
    ensure(Object.hasOwn(PERIODS, period) && (period !== '' || since + grace === ''));
    return {
      streams: streams.join(' '),
      zone: text(all.zone ?? ''),
      period,
      ...startOf(all.periodStart, period),
      since,
      grace,
      rules: text(all.rules ?? ''),
      filter: all.filter === undefined ? '' : formulaOf(all.filter),
      computed: members(all.computed).map(([name, formula]) => ({name, formula: formulaOf(formula)})),
      text: [all.text ?? []].flat().map(path => ({path: text(path)})),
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

/** @type {(start: unknown, period: string) => Pick<Draft, 'startDay' | 'startTime'>} */
function startOf(start, period) {
  const {day = '', time = '', ...others} = Object.fromEntries(members(start));
  // With weeks, a number is a weekday.
  const startDay = (period === 'week' && WEEKDAYS[Number(day) - 1]) || text(day).toLowerCase();
  ensure(Object.keys(others).length === 0 && ['', ...WEEKDAYS, ...DAYS_OF_MONTH].includes(startDay) && /^(([01]\d|2[0-3]):[0-5]\d)?$/.test(text(time)));
  return {startDay, startTime: text(time)};
}

/** @param {unknown} value */
function formulaOf(value) {
  // A text area keeps line feeds, but not carriage returns.
  ensure(typeof value === 'string' && value.trim() !== '' && !value.includes('\r'));
  return String(value);
}

/** @type {(path: string, anyOf: unknown[]) => Condition[]} */
function conditionsOf(path, anyOf) {
  ensure(anyOf.length > 0);
  return anyOf.map(value => ({path: text(path), value: text(value)}));
}

/** @type {(name: string, how: unknown) => Value} */
function valueOf(name, how) {
  const {optional = false, unit = '', decimals = '', ...kinds} = Object.fromEntries(members(how));
  const [[kind, path], ...others] = Object.entries(kinds);
  ensure(others.length === 0 && Object.hasOwn(KINDS, kind) && typeof optional === 'boolean' && (kind !== 'count' || path === true));
  return {name, kind, path: kind === 'count' ? '' : text(path), optional: optional === true, unit: text(unit), decimals: text(decimals)};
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
