/** JSON as a view reads it. JSON.parse alone would round numbers, and let a repeated name pass. */

/** A number as it was written. */
export class Numeral {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }

  toString() {
    return this.text;
  }
}

/** A number as views read it from version 3 of the rules on. Arithmetic keeps its decimal places, but as a text 1.50 is 1.5. */
export class CanonicalNumeral extends Numeral {
  /**
   * @param {string} text
   * @param {string} canonical
   */
  constructor(text, canonical) {
    super(text);
    this.canonical = canonical;
  }

  toString() {
    return this.canonical;
  }
}

/** @typedef {(text: string) => Numeral} Numbers makes the numbers of a tree */

/** @type {(value: unknown) => unknown} a number's own spelling, and otherwise the value itself */
export const asWritten = value => (value instanceof Numeral ? value.text : value);

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[^\s"[\]{},:]+/g;
const MAX_DEPTH = 128;
const SHOWN_CHARS = 100;

/**
 * @param {string} what begins each error
 * @param {string | Uint8Array} source
 * @param {Numbers} [numbers]
 * @returns {unknown} with a Map for each object, and a Numeral for each number
 */
export function parseJson(what, source, numbers = written => new Numeral(written)) {
  let text;
  try {
    text = typeof source === 'string' ? source : new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(source);
    JSON.parse(text);
  } catch {
    throw new Error(`${what}: got text that is not JSON, want one JSON value`);
  }
  const tokens = text.matchAll(TOKEN);
  const next = () => tokens.next().value?.[0] ?? '';

  /** @type {(token: string, depth: number) => unknown} */
  function value(token, depth) {
    if (depth > MAX_DEPTH) {
      throw new Error(`${what}: got more than ${MAX_DEPTH} levels of JSON, want fewer`);
    }
    if (token === '[') {
      const items = [];
      for (let item = next(); item !== ']'; item = next()) {
        items.push(value(item, depth + 1));
      }
      return items;
    }
    if (token === '{') {
      const members = new Map();
      for (let quoted = next(); quoted !== '}'; quoted = next()) {
        const name = JSON.parse(quoted);
        if (members.has(name)) {
          throw new Error(`${what}: got the name ${shown(name)} twice, want each once`);
        }
        members.set(name, value(next(), depth + 1));
      }
      return members;
    }
    return /^[-\d]/.test(token) ? numbers(token) : JSON.parse(token);
  }

  return value(next(), 0);
}

/** @type {(value: unknown, token: string) => unknown} takes one step of a path; null if the value is absent */
export function memberOf(value, token) {
  if (value instanceof Map) {
    return value.get(token) ?? null;
  }
  return Array.isArray(value) && /^(0|[1-9]\d*)$/.test(token) ? (value[Number(token)] ?? null) : null;
}

/** @param {unknown} value */
export const isScalar = value => typeof value === 'string' || typeof value === 'boolean' || value instanceof Numeral;

/** @type {(one: unknown, other: unknown) => boolean} never true of objects and arrays */
export const isSame = (one, other) => (one instanceof Numeral && other instanceof Numeral ? one.text === other.text : one === other);

/**
 * A value as a message shows it.
 * @param {unknown} value
 */
export function shown(value) {
  if (value instanceof Map || Array.isArray(value)) {
    return value instanceof Map ? 'an object' : 'an array';
  }
  const text = value === undefined ? 'nothing' : String(value);
  const short = text.length > SHOWN_CHARS ? `${text.slice(0, SHOWN_CHARS)}…` : text;
  return typeof value === 'string' ? `“${short}”` : short;
}

/** Java's white space, which differs from that of `trim`. */
const SPACES = '\t\n\v\f\r\x1c\x1d\x1e\x1f \u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2008\u2009\u200a\u2028\u2029\u205f\u3000';

/**
 * A string or number without the space around it; empty for other values.
 * @param {unknown} value
 */
export function stripped(value) {
  const text = typeof value === 'string' || value instanceof Numeral ? String(asWritten(value)) : '';
  let [from, to] = [0, text.length];
  while (from < to && SPACES.includes(text[from])) {
    from++;
  }
  while (from < to && SPACES.includes(text[to - 1])) {
    to--;
  }
  return text.slice(from, to);
}
