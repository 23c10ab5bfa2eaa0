/** The grammar of formulas. Operators bind as in PostgreSQL. */

import {tokensOf, unknownFormula} from './tokens.js';

/** @import {Token} from './tokens.js' */

/**
 * @typedef {object} Node
 * @property {string} op an operator, a function's name followed by (), or one of number, text, null, true, false, path and case
 * @property {Node[]} args
 * @property {string} [text] of a literal, the field of `extract`, or the zone of `at`
 * @property {boolean} [fractions] whether `extract` keeps the fractions of a second
 * @property {number} [reading] the rules by which `extract` or `at` reads a time
 * @property {string[]} [path]
 */

const KEYWORDS = 'and or not in between like ilike is null true false case when then else end distinct from'.split(' ');

/** @type {(op: string, ...args: Node[]) => Node} */
const node = (op, ...args) => ({op, args});

/** @type {(negated: unknown, test: Node) => Node} */
const negatedIf = (negated, test) => (negated ? node('not', test) : test);

/** @type {(formula: string, reading: number) => Node} */
export function parse(formula, reading) {
  const tokens = tokensOf(formula);
  let at = 0;

  /** @type {(...keys: string[]) => string | undefined} takes the next token if it is one of these */
  const take = (...keys) => (keys.includes(tokens[at].key) ? tokens[at++].key : undefined);

  /** @param {string} key */
  function expect(key) {
    if (!take(key)) {
      throw unknownFormula();
    }
  }

  /** @type {(...kinds: Token['kind'][]) => Token} */
  function next(...kinds) {
    if (!kinds.includes(tokens[at].kind)) {
      throw unknownFormula();
    }
    return tokens[at++];
  }

  /** @type {(operand: () => Node, ...operators: string[]) => () => Node} */
  const leftToRight =
    (operand, ...operators) =>
    () => {
      let left = operand();
      for (let op = take(...operators); op; op = take(...operators)) {
        left = node(op, left, operand());
      }
      return left;
    };

  const joined = leftToRight(leftToRight(leftToRight(zoned, '*', '/', '%'), '+', '-'), '||');
  const expression = leftToRight(leftToRight(negation, 'and'), 'or');

  /** @returns {Node} */
  function negation() {
    if (take('not')) {
      return node('not', negation());
    }
    let left = comparison();
    while (take('is')) {
      const negated = take('not');
      if (take('distinct')) {
        expect('from');
        left = negatedIf(negated, node('is distinct from', left, comparison()));
      } else {
        expect('null');
        left = negatedIf(negated, node('is null', left));
      }
    }
    return left;
  }

  function comparison() {
    const left = membership();
    const op = take('=', '<>', '!=', '<', '<=', '>', '>=');
    if (op === '<>' || op === '!=') {
      return node('not', node('=', left, membership()));
    }
    return op ? node(op, left, membership()) : left;
  }

  function membership() {
    const left = joined();
    const negated = take('not');
    const op = take('between', 'in', 'like', 'ilike');
    if (!op) {
      if (negated) {
        throw unknownFormula();
      }
      return left;
    }
    const right = op === 'in' ? list() : [joined()];
    if (op === 'between') {
      expect('and');
      right.push(joined());
    }
    return negatedIf(negated, node(op, left, ...right));
  }

  function list() {
    expect('(');
    const items = [expression()];
    while (take(',')) {
      items.push(expression());
    }
    expect(')');
    return items;
  }

  function zoned() {
    let time = signed();
    while (take('at')) {
      expect('time');
      expect('zone');
      time = {...node('at', time), text: next('text').text, reading};
    }
    return time;
  }

  /** @returns {Node} */
  function signed() {
    const sign = take('-', '+');
    return sign ? node(`sign ${sign}`, signed()) : primary();
  }

  /** @returns {Node} */
  function primary() {
    if (take('(')) {
      const inner = expression();
      expect(')');
      return inner;
    }
    const keyword = take('null', 'true', 'false', 'case');
    if (keyword) {
      return keyword === 'case' ? choice() : node(keyword);
    }
    const {kind, text, key} = next('number', 'text', 'word', 'quoted');
    if (kind === 'number' || kind === 'text') {
      return {...node(kind), text};
    }
    if (KEYWORDS.includes(key)) {
      throw unknownFormula();
    }
    if (kind === 'word' && tokens[at].key === '(') {
      return key === 'extract' ? extraction() : node(`${key}()`, ...list());
    }
    return path(text);
  }

  /** Parses CASE. The node's arguments are the subject if there is one, each condition with its result, and the result of ELSE. */
  function choice() {
    const subject = tokens[at].key === 'when' ? [] : [expression()];
    const branches = [];
    do {
      expect('when');
      branches.push(expression());
      expect('then');
      branches.push(expression());
    } while (tokens[at].key === 'when');
    const otherwise = take('else') ? expression() : node('null');
    expect('end');
    return node('case', ...subject, ...branches, otherwise);
  }

  function extraction() {
    expect('(');
    const field = next('word').key;
    expect('from');
    const date = expression();
    expect(')');
    return {...node('extract()', date), text: field, reading, fractions: field === 'second' || (field === 'epoch' && reading >= 3)};
  }

  /** @param {string} first */
  function path(first) {
    const steps = [first];
    for (let mark = take('.', '['); mark; mark = take('.', '[')) {
      if (mark === '.') {
        steps.push(next('word', 'quoted').text);
        continue;
      }
      const index = take('*') ?? next('number').text;
      if (!/^(\*|0|[1-9]\d*)$/.test(index)) {
        throw unknownFormula();
      }
      steps.push(index);
      expect(']');
    }
    return {...node('path'), path: steps};
  }

  const whole = expression();
  next('end');
  return whole;
}
