/** Links to sinks, also from their consumer groups. */

import {get} from '../../client.js';
import {el} from '../../dom.js';

/** @import {View} from '../../view.js' */
/** @import {Sink} from './status.js' */

/** @param {string} name */
export const sinkAddress = name => `#sinks?${new URLSearchParams({sink: name})}`;

/** @type {(name: string, text?: string) => HTMLElement} */
export const sinkLink = (name, text = name) => el('a', {href: sinkAddress(name)}, text);

/**
 * The names of the sinks by their groups. A group's name alone does not tell, because a stored group that is no sink may have such a name.
 * @param {View} view
 * @param {string[]} groups
 * @returns {Promise<Map<string, string>>}
 */
export async function sinksOf(view, groups) {
  /** @type {Sink[]} */
  const all = groups.some(name => name.startsWith('sink.')) ? (await get('sinks', {signal: view.signal})).items : [];
  return new Map(all.map(sink => [sink.group, sink.name]));
}
