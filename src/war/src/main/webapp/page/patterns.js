/** Stream patterns, in which `*` is one token between dots, and a final `**` one or more. */

/** @type {(pattern: string, stream: string) => boolean} */
export function matches(pattern, stream) {
  const [wanted, tokens] = [pattern.split('.'), stream.split('.')];
  const fits = wanted.at(-1) === '**' ? tokens.length >= wanted.length : tokens.length === wanted.length;
  return fits && wanted.every((token, i) => token.startsWith('*') || token === tokens[i]);
}
