/** The policies that apply to all streams that match a pattern. */

import {el} from '../dom.js';
import {table} from '../table.js';
import {button, hint, panel, toolbar} from '../ui.js';
import {changePolicy, editPolicy, hasOwnLimits, limitsText, policySource} from './retention.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {Policy} from './retention.js' */

/** @param {Policy} policy */
export const erasureText = ({erasable, lockedBy, correctable}) => [
  erasable ? 'Allowed' : 'Forbidden',
  lockedBy && hint(`by ${lockedBy}`),
  correctable === false && hint('Corrections are forbidden'),
];

/** @type {(view: View, patterns: Policy[], onChanged: () => void) => HTMLElement} */
export function patternPanel(view, patterns, onChanged) {
  /** @type {Column<Policy>[]} */
  const columns = [
    ['Pattern', one => [el('a', {href: `#streams?${new URLSearchParams({stream: one.name})}`}, one.name), policySource(one)], 'stream-name wide'],
    ['Retention', one => limitsText(one.retention) || (one.hardLimit ? '–' : 'For ever')],
    ['Hard limit', one => limitsText(one.hardLimit) || '–'],
    ['Archive after', one => limitsText(one.archive) || '–'],
    ['Erasure', erasureText],
  ];
  if (view.user.may('parley-admin')) {
    /** @param {Policy} one */
    const actions = one =>
      toolbar(
        button('Edit', () => editPolicy(view, one, onChanged), {'aria-label': `Edit ${one.name}`}),
        hasOwnLimits(one) && button('Remove', () => remove(view, one, onChanged), {class: 'danger', 'aria-label': `Remove ${one.name}`}),
      );
    columns.push(['Actions', actions, 'actions unbroken']);
  }
  return panel(
    {title: 'Policies by pattern', description: 'A stream without limits of its own follows the first match that has some'},
    table(patterns, {label: 'Patterns', key: one => one.name, stacked: true, columns}),
  );
}

/** @type {(view: View, pattern: Policy, onRemoved: () => void) => void} */
function remove(view, {name, erasable}, onRemoved) {
  const content = el('p', {}, 'Its streams then follow the next matching pattern, or have no limits.', !erasable && ' Erasure stays forbidden.');
  view.dialog({title: `Remove the limits of ${name}`, verb: 'Remove', danger: true, content}, async () => {
    await changePolicy(view, 'DELETE', name);
    onRemoved();
    return `Removed the limits of ${name}.`;
  });
}
