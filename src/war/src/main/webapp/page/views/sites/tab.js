/** The entry point of the Sites tab. A site is a separate cluster, such as a shop, that exchanges chosen data with its headquarters. */

import {heading, loading} from '../../ui.js';
import {detail} from './detail.js';
import {linkPage, readLink} from './link.js';
import {list} from './list.js';

/** @import {View} from '../../view.js' */

/**
 * At a site, its link. Elsewhere the sites, or the one that the address names.
 * @param {View} view
 */
export function sites(view) {
  const query = new URLSearchParams(location.hash.replace(/^[^?]*/, ''));
  const name = query.get('site');
  let isOpen = false;
  view.show(heading('Sites', `As seen from ${view.user.node}`), loading());
  // A poll, so that it tries again until the node responds.
  view.every(2000, async () => {
    if (isOpen) {
      return;
    }
    const link = await readLink(view);
    view.signal.throwIfAborted();
    isOpen = true;
    if (link) {
      linkPage(view, link);
    } else if (name) {
      detail(view, name);
    } else {
      list(view, query);
    }
  });
}
