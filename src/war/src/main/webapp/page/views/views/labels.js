/**
 * What the page calls a view's fields and values.
 *
 * A name holds only A-Z, a-z, digits, _ and -, and nodes and verifiers refuse a definition with any other name or member. So the
 * column Категория gets a name such as value2. A name that the page has made from a column is shown as that column, which the path or the
 * formula still tells. Any other name was chosen by a person, and is shown as it is.
 */

import {baseName} from './draft.js';
import {isDuration} from './figures.js';
import {namesIn, quoted} from './formulas.js';

/** @import {Definition} from './draft.js' */

const BUILT_IN = ['key', 'stream', 'site'];

/** @type {WeakMap<Definition, Map<string, string>>} */
const known = new WeakMap();

/** @type {(definition: Definition, name: string) => string} any other name, such as `key`, is its own label */
export const labelOf = (definition, name) => labelsOf(definition).get(name) ?? name;

/** @type {(definition: Definition, name: string) => string} for help texts, because a formula has to use the name, and the unit as it is stored */
export function inFormulas(definition, name) {
  const notes = [labelsOf(definition).get(name), isDuration(definition.values?.[name] ?? {}) && 'in seconds'].filter(Boolean);
  return notes.length > 0 ? `${quoted(name)} (${notes.join(' ')})` : quoted(name);
}

/** @type {(definition: Definition, formula: string) => string} with a label for the name that it begins with, as the filters of the menus do */
export const labelled = (definition, formula) => formula.replace(/^(?:"([\w-]+)"|(\w+))(?= )/, (all, inQuotes, word) => labelsOf(definition).get(inQuotes ?? word) ?? all);

/**
 * The labels that differ from their names. No two fields or values are shown alike.
 * @type {(definition: Definition) => Map<string, string>}
 */
export function labelsOf(definition) {
  const labels = known.get(definition) ?? findLabels(definition);
  known.set(definition, labels);
  return labels;
}

/** @param {Definition} definition */
function findLabels({fields, values, computed}) {
  const members = [
    ...Object.entries(fields ?? {}).map(([name, path]) => ({name, path, unit: undefined})),
    ...Object.entries(values ?? {}).map(([name, how]) => ({name, path: how?.sum ?? how?.avg ?? how?.min ?? how?.max ?? how?.unique ?? how?.latest, unit: how?.unit})),
  ];
  const taken = [...BUILT_IN, ...members.map(one => one.name)];
  /** @type {Map<string, string>} */
  const labels = new Map();
  for (const {name, path, unit} of members) {
    const column = typeof path === 'string' ? columnOf(path, computed ?? {}) : undefined;
    // An amount in several currencies has a value for each.
    const label = column && (isMadeFrom(name, column, String(path)) ? column : [`${column} ${unit ?? 'without currency'}`].find(one => isMadeFrom(name, one, one)));
    if (label && label !== name && !BUILT_IN.includes(label)) {
      labels.set(name, taken.includes(label) ? `${label} (${name})` : label);
      taken.push(label);
    }
  }
  return labels;
}

/** @type {(path: string, computed: Record<string, string>) => string | undefined} undefined for a formula of several columns */
function columnOf(path, computed) {
  if (Object.hasOwn(computed, path)) {
    const columns = namesIn(String(computed[path])).filter(name => !Object.hasOwn(computed, name));
    return columns.length === 1 ? columns[0] : undefined;
  }
  const parts = path.split('/').slice(1).filter((part, i) => i === 0 || !/^(\*|\d+)$/.test(part));
  return parts.at(-1)?.replaceAll('~1', '/').replaceAll('~0', '~').trim();
}

/** @type {(name: string, column: string, path: string) => boolean} a name that is taken gets a number */
function isMadeFrom(name, column, path) {
  const words = column.replaceAll('/', ' ');
  const bases = [words, `amount/${words}`, `${words} (h:mm)`, `${words} (m:ss)`, ...(path.startsWith('/') ? [path] : [])].map(baseName);
  return bases.some(base => name.startsWith(base) && /^\d*$/.test(name.slice(base.length)));
}
