/** Splits the text of a formula into tokens. */

import {Unsupported} from '../proof.js';

/**
 * @typedef {object} Token
 * @property {'symbol' | 'word' | 'quoted' | 'text' | 'number' | 'end'} kind
 * @property {string} text without quotes
 * @property {string} key what the parser matches: a symbol, or a word in lower case; otherwise empty
 */

const TOKEN = /[ \t\r\n]*(?:(?<word>[\p{L}_][\p{L}\p{Nd}_]*)|"(?<quoted>(?:[^"]|"")*)"|'(?<text>(?:[^']|'')*)'|(?<number>\d+(?:\.\d+)?|\.\d+)(?![\p{L}\d_])|(?<symbol><[=>]|[>!]=|\|\||-(?!-)|[+*/%=<>()[\],.])|(?<end>$))/uy;

/** A node has accepted the formula, so what this page cannot make sense of is from a later release. */
export const unknownFormula = () => new Unsupported('The statement has a formula from a later release than this page, which cannot add its entries up. Check the file with parley verify of that release.');

/** @type {(formula: string) => Token[]} the last one is the end */
export function tokensOf(formula) {
  /** @type {Token[]} */
  const tokens = [];
  TOKEN.lastIndex = 0;
  while (tokens.at(-1)?.kind !== 'end') {
    const [kind, written] = Object.entries(TOKEN.exec(formula)?.groups ?? {}).find(([, group]) => group !== undefined) ?? [];
    if (written === undefined) {
      throw unknownFormula();
    }
    const text = kind === 'quoted' ? written.replaceAll('""', '"') : kind === 'text' ? written.replaceAll("''", "'") : written;
    const key = kind === 'word' || kind === 'symbol' ? text.replace(/[A-Z]/g, letter => letter.toLowerCase()) : '';
    tokens.push({kind: /** @type {Token['kind']} */ (kind), text, key});
  }
  return tokens;
}
