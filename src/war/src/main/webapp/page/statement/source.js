/** Gives the values that a definition names, from an entry's payload or from its computed values. */

import {filterFormula, valueFormula} from '../formula/formula.js';
import {unknownFormula} from '../formula/tokens.js';
import {Unsupported} from '../proof.js';
import {canonicalNumeral} from './decimal.js';
import {memberOf, parseJson} from './json.js';
import {follow} from './path.js';

/** @import {Formula} from '../formula/formula.js' */
/** @import {Scope} from '../formula/types.js' */
/** @import {Signed} from './definition.js' */

/**
 * @typedef {object} Source
 * @property {(path: string) => unknown} at takes a JSON Pointer or the name of a computed value, and gives null if the value is absent
 * @property {() => unknown} filter gives true if the entry meets the definition's filter
 */

/** @param {string} path */
export const isPointer = path => path === '' || path.startsWith('/');

/** @param {string} pointer */
const tokensOf = pointer =>
  pointer
    .split('/')
    .slice(1)
    .map(token => token.replaceAll('~1', '/').replaceAll('~0', '~'));

/** @type {(definition: Signed, reading: number) => (payload: string | Uint8Array) => Source} */
export function sourceOf({computed = {}, filter = 'true', zone = 'UTC'}, reading) {
  const numbers = reading >= 3 ? canonicalNumeral : undefined;
  const formulas = new Map(Object.entries(computed).map(([name, text]) => [name, valueFormula(text, reading, numbers)]));
  const condition = filterFormula(filter, reading);
  requireNoCycle(formulas);
  return payload => {
    /** @type {unknown} */
    let tree;
    // A view that reads no path also counts payloads that are not JSON.
    const root = () => (tree ??= parseJson('payload', payload, numbers));
    const results = new Map();

    /** @type {(what: string, formula: Formula | undefined, own?: string) => unknown} within its own formula, a name means the payload's member */
    function evaluate(what, formula, own) {
      /** @type {Scope} */
      const scope = ([name, ...rest]) => (name !== own && formulas.has(name) ? follow(resultOf(name), rest, numbers) : follow(root(), [name, ...rest], numbers));
      scope.zoneOf = reading >= 4 ? name => (name === undefined || name === own ? zone : (formulas.get(name)?.zone ?? zone)) : undefined;
      try {
        return formula?.run(scope);
      } catch (failure) {
        throw failure instanceof Unsupported ? failure : new Error(`${what}: ${/** @type {Error} */ (failure).message}`, {cause: failure});
      }
    }

    /** @param {string} name */
    function resultOf(name) {
      if (!results.has(name)) {
        results.set(name, evaluate(`computed.${name}`, formulas.get(name), name));
      }
      return results.get(name);
    }

    return {
      at(path) {
        if (!isPointer(path)) {
          return resultOf(path);
        }
        return reading === 1 ? tokensOf(path).reduce(memberOf, root()) : follow(root(), tokensOf(path), numbers);
      },
      filter: () => evaluate('filter', condition),
    };
  };
}

/** @param {Map<string, Formula>} formulas */
function requireNoCycle(formulas) {
  const open = new Map(formulas);
  while (open.size > 0) {
    const ready = [...open].find(([own, {names}]) => names.every(name => name === own || !open.has(name)));
    if (!ready) {
      throw unknownFormula();
    }
    open.delete(ready[0]);
  }
}
