/** What an administrator can do with a site. */

import {get, path, send} from '../../client.js';
import {el} from '../../dom.js';
import {button, keyed} from '../../ui.js';
import {edit} from './form.js';
import {showToken} from './token.js';

/** @import {Task, View} from '../../view.js' */
/** @import {Site} from './status.js' */

/** @type {(view: View, site: Site, onChanged: () => void) => unknown[]} */
export function adminTools(view, site, onChanged) {
  const {name, state} = site;
  const refused = site.error?.entry;
  const base = path('sites', name);

  /** @param {string} action */
  const post = action => send('POST', `${base}/${action}`).finally(onChanged);

  /** @type {(verb: string, title: string, paragraphs: string[], task: Task, danger?: boolean) => HTMLElement} each button has a key, so that a redraw cannot turn the focused one into another */
  function confirmed(verb, title, paragraphs, task, danger = true) {
    const open = () => view.dialog({title, verb, danger, content: paragraphs.map(text => el('p', {}, text))}, task);
    return keyed(verb, button(verb, open, {class: danger ? 'danger' : 'primary'}));
  }

  return [
    state === 'forked' &&
      confirmed(
        'Resync',
        `Resync ${name}`,
        ['The site sends its logs again, and entries that have already arrived are left out.', 'If nobody has restored the site from a backup, its credential may be stolen. In that case, revoke it.'],
        () => post('resync').then(() => `${name} will send its logs again.`),
        false,
      ),
    refused &&
      confirmed(
        'Set aside',
        `Set aside ${refused.origin}/${refused.sequence}`,
        ['The link passes this entry and delivers those that follow.', 'The entry is never delivered. If it is a sale of the site, its period counts it as lost.'],
        () => send('POST', `${base}/set-aside`, refused).finally(onChanged).then(() => 'The link will pass the entry.'),
      ),
    keyed('/edit', button('Change rules', view.action(async () => edit(view, site, (await get('site-templates')).items, onChanged)))),
    confirmed(
      'New token',
      `New token for ${name}`,
      ['The site’s present token and credential stop working at once. The new token enrols the same shop again, or its replacement under the same name.'],
      // A repetition after a lost response has no token, because the node does not store it.
      async () => showToken(view, await post('token').then(result => (result.token ? result : post('token')))),
    ),
    state !== 'revoked' &&
      confirmed(
        'Revoke',
        `Revoke ${name}`,
        ['The site loses its access at once. It keeps the data that it has, and erasures no longer reach it.', 'Periods no longer wait for its entries. A new token gives it access again.'],
        () => post('revoke').then(() => `Revoked ${name}.`),
      ),
    confirmed(
      'Delete',
      `Delete ${name}`,
      ['The site loses its access and its rules. It keeps the data that it has, and erasures no longer reach it.', 'The entries that it has sent stay here, and so do the keys that verify them.'],
      async () => {
        await send('DELETE', base);
        location.hash = '#sites';
      },
    ),
  ];
}
