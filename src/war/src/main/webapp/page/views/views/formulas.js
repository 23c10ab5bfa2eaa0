/** Writing formulas, and showing where one is wrong. */

import {el} from '../../dom.js';

const KEYWORD = /^(and|or|not|in|between|i?like|is|null|true|false|case|when|then|else|end|distinct|from)$/i;

/** @param {string} name */
export const quoted = name => (/^[A-Za-z_]\w*$/.test(name) && !KEYWORD.test(name) ? name : `"${name.replaceAll('"', '""')}"`);

/**
 * The names that a formula reads, without those of functions. Of a nested member, it gives the last part.
 * @param {string} formula
 */
export function namesIn(formula) {
  const tokens = [...formula.matchAll(/'(?:[^']|'')*'|(?:"((?:[^"]|"")*)"|([\p{L}_][\p{L}\p{Nd}_]*))(\s*[(.[])?/gu)];
  return [...new Set(tokens.flatMap(([, inQuotes, word, next]) => (next ? [] : (inQuotes?.replaceAll('""', '"') ?? (word && !KEYWORD.test(word) ? word : [])))))];
}

/** @param {string} text */
export const literal = text => `'${text.replaceAll("'", "''")}'`;

/** @param {string} text */
const escaped = text => text.replace(/[\\%_]/g, '\\$&');

/** @satisfies {Record<string, (name: string, text: string) => string>} */
export const COMPARISONS = {
  is: (name, text) => `${quoted(name)} = ${literal(text)}`,
  // Unlike <>, this keeps the entries without a value.
  'is not': (name, text) => `${quoted(name)} is distinct from ${literal(text)}`,
  contains: (name, text) => `${quoted(name)} ilike ${literal(`%${escaped(text)}%`)}`,
  'begins with': (name, text) => `${quoted(name)} ilike ${literal(`${escaped(text)}%`)}`,
};

/** @param {string} name */
export const hasValue = name => `${quoted(name)} is not null`;

/** @param {string[]} formulas */
export const allOf = formulas => (formulas.length > 1 ? formulas.map(one => `(${one})`).join(' and ') : (formulas[0] ?? ''));

/**
 * The formula with a mark at the position that the node's error names, if it names one.
 * @type {(formula: string, error: string) => HTMLElement | false}
 */
export function marked(formula, error) {
  const position = Number(/at position (\d+)/.exec(error)?.[1]);
  // Positions count code points from 1.
  const characters = [...formula];
  const [, token = '', rest = ''] = /^([\p{L}\p{Nd}_]+|.?)(.*)$/su.exec(characters.slice(position - 1).join('')) ?? [];
  return position > 0 && el('code', {class: 'marked'}, characters.slice(0, position - 1).join(''), el('mark', {}, token || ' '), rest);
}
