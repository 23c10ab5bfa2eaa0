/** A definition that changes from a period on, and those that earlier periods keep. */

import {el} from '../../dom.js';
import {highlighted} from '../../payload.js';
import {button, field, hint, keyed, notice, toolbar} from '../../ui.js';
import {bound} from './parts.js';
import {dateOf, windowName} from './times.js';

/** @import {View} from '../../view.js' */
/** @import {Status} from './status.js' */

/** @type {(present: Status, target: {from: string}, onChanged: () => void) => HTMLElement} */
export function fromField({definition}, target, onChanged) {
  const example = windowName(definition.period ?? 'month', dateOf(Date.now()));
  const help = `Such as ${example}. Earlier periods keep their definition. If it is empty, the change is for all periods.`;
  return field('From period', bound(target, 'from', onChanged), help);
}

/** @type {(tab: View, status: Status) => HTMLElement | false} */
export function earlierNote(tab, {definition, earlier = []}) {
  const since = earlier.at(-1)?.until;
  function open() {
    /** @type {(title: string, one: object) => HTMLElement[]} */
    const version = (title, one) => [el('h3', {}, title), el('pre', {tabindex: 0}, highlighted(JSON.stringify(one, null, 2)))];
    const older = earlier.map((one, i) => version(i > 0 ? `From ${earlier[i - 1].until}, before ${one.until}` : `Before ${one.until}`, one.definition)).reverse();
    const content = [hint('Each period is counted by the definition that applies to it.'), version(`From ${since}`, definition), older];
    const dialog = tab.modal('Definitions', el('div', {class: 'form members'}, el('h2', {}, 'Definitions'), content, toolbar(button('Done', () => dialog.close()))));
  }
  return earlier.length > 0 && keyed('/earlier', notice('neutral', el('div', {class: 'heading'}, `The present definition applies from ${since}.`, button('Earlier definitions', open))));
}
