/** The keys or policy that the user trusts. They stay in this browser. */

import {call} from './client.js';
import {el} from './dom.js';
import {Policy} from './tlog/policy.js';
import {button, field, hint} from './ui.js';

/** @import {View} from './view.js' */

const KEY = 'parley.trust';

/** Null until the user has saved some. */
export const trusted = () => localStorage.getItem(KEY);

/** The policy that the node suggests. */
export const nodePolicy = async () => (await call('GET', 'tlog/policy')).text();

/** @type {(view: View, saved: () => void) => HTMLElement} */
export function trustButton(view, saved) {
  function open() {
    const text = el('textarea', {name: 'trust', rows: 10, wrap: 'off', spellcheck: 'false', placeholder: 'parley/n1+…'}, trusted());
    const content = [
      field('Keys or policy', text, 'Keys of nodes or logs, one per line, or a policy, which can also require witnesses. Empty forgets them.'),
      hint(
        'Get them from a source that you trust, such as each node’s operator. Keys copied from this page reveal only later changes. ' +
          `This browser remembers them for ${location.host}.`,
      ),
    ];
    view.dialog({title: 'Trusted keys', verb: 'Save', content}, async () => {
      if (text.value.trim()) {
        await Policy.parse(text.value);
        localStorage.setItem(KEY, text.value);
      } else {
        localStorage.removeItem(KEY);
      }
      saved();
    });
  }
  return button('Trusted keys', open);
}
