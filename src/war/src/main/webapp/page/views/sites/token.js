/** The dialog that shows the token with which a new site enrols at headquarters. */

import {el} from '../../dom.js';
import {button, copyTools, hint, notice, toolbar} from '../../ui.js';

/** @import {View} from '../../view.js' */
/** @import {Site} from './status.js' */

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

/**
 * Shows a token that was just issued, and how a shop uses it.
 * @type {(view: View, site: Site) => void}
 */
export function showToken(view, {name, token, url: publicUrl}) {
  if (!token) {
    throw new Error(`The site ${name} exists, but someone else has just created it or replaced its token. Open it to check its rules.`);
  }
  const url = new URL(publicUrl ?? '.', document.baseURI);
  if (!LOOPBACK.test(url.hostname)) {
    // A site refuses plain HTTP to another machine.
    url.protocol = 'https:';
  }
  const settings = [`parley.link.url=${url.href.replace(/\/$/, '')}`, 'parley.link.token-file=/etc/parley/link.token'];
  const shown = el('code', {class: 'vkey', 'data-key': '/token'}, token);
  const title = `Token for ${name}`;
  const dialog = view.modal(
    title,
    el(
      'div',
      {class: 'form site'},
      el('h2', {}, title),
      notice('warning', 'Copy the token now, because it is not shown again. It enrols one shop, once.'),
      shown,
      el('p', {}, 'At the shop, save it in a file that only the server’s user can read (mode 0600), and give each node these settings:'),
      el('pre', {}, settings.join('\n')),
      hint('Change the URL if the shop reaches this cluster at another address. It needs HTTPS, except on the same machine.'),
      toolbar(copyTools('Copy token', shown), button('Done', () => dialog.close())),
    ),
  );
}
