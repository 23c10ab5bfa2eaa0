/** A site's own view of its link to headquarters. */

import {get, send} from '../../client.js';
import {el} from '../../dom.js';
import {capitalised, count, number} from '../../text.js';
import {button, empty, facts, heading, keyed, panel, timestamp} from '../../ui.js';
import {contactStat, contactText, entryStat, failureNote, gapNotes, isRefusal, lagStat, lagText, note, omissionNote, ruleFacts, skewNote, stateOf} from './status.js';

/** @import {User, View} from '../../view.js' */
/** @import {Failure, Gap, Lag, Omission, Rules} from './status.js' */

/**
 * @typedef {object} Link
 * @property {string} url
 * @property {string} [site] absent, as are the rules, until headquarters has been reached
 * @property {Rules} [rules]
 * @property {string} state
 * @property {string} [node]
 * @property {string} [lastContact]
 * @property {Lag} lag
 * @property {number} [skewSeconds]
 * @property {Failure} [error]
 * @property {Gap} [lostAtSite]
 * @property {Omission[]} [omissions]
 * @property {{count: number, latest?: string, since: string}} [hqCorrections] absent unless headquarters reports them
 * @property {string[]} [warnings]
 * @property {{entries: number, conflicts: number, gap?: Gap}} sent
 * @property {{entries: number, gap?: Gap}} received
 */

/**
 * The logins for which the node has refused or not found a link. It is not requested again for them, because browsers log each refusal as an error.
 * @type {WeakSet<User>}
 */
const unlinked = new WeakSet();

/**
 * @param {View} view
 * @returns {Promise<Link | undefined>} undefined unless the node is part of a site, and the user may see that
 */
export async function readLink({user, signal}) {
  try {
    return unlinked.has(user) || user.hasReadLimits ? undefined : await get('link', {signal});
  } catch (failure) {
    if (!isRefusal(failure, 403, 404)) {
      throw failure;
    }
    unlinked.add(user);
    return undefined;
  }
}

/**
 * @param {View} view
 * @param {Link} link as it was just read
 */
export function linkPage(view, link) {
  let changes = 0;

  /** @type {(where: string, message: string) => (event: Event) => unknown} */
  const post = (where, message) =>
    view.action(async () => {
      link = await send('POST', where);
      changes++;
      draw();
      return message;
    });

  function draw() {
    const {url, site, state, error, rules, sent, received, hqCorrections, warnings = []} = link;
    const isPaused = state === 'paused';
    const toggle = isPaused
      ? button('Go online', post('link/resume', 'Resumed the link.'), {class: 'primary'})
      : button('Go offline', post('link/pause', 'Paused the link.'), {title: 'Pauses the link. The site keeps working.'});
    view.show(
      heading(
        'Link to headquarters',
        `${site ? `The site ${site}` : 'This site'} connects to ${url}`,
        keyed('/state', el('div', {}, stateOf(link))),
        view.user.may('parley-admin') && keyed('/pause', toggle),
      ),
      isPaused
        ? note('/paused', 'info', 'The link is paused', 'The site keeps working. New entries wait in its log until an administrator presses Go online.')
        : error && failureNote(error),
      gapNotes(sent.gap, received.gap, link.lostAtSite),
      omissionNote(link.omissions),
      warnings.length > 0 && note('/warnings', 'warning', 'The totals here may differ from those at headquarters', ...warnings.map(capitalised)),
      skewNote(link.skewSeconds),
      el(
        'div',
        {class: 'stats', 'data-key': '/stats'},
        lagStat('Waiting', link.lag),
        contactStat(link),
        entryStat('Sent', sent.entries, sent.conflicts > 0 ? count(sent.conflicts, 'conflict') : 'Stored at headquarters'),
        entryStat('Received', received.entries, 'From headquarters'),
      ),
      panel(
        {title: 'Corrections at headquarters', description: 'Voids and replacements of the entries that this site has sent'},
        hqCorrections
          ? el('div', {class: 'form'}, facts({Corrections: number(hqCorrections.count), 'Counted since': timestamp(hqCorrections.since)}))
          : empty('Unknown', 'Headquarters has not reported them.'),
      ),
      panel(
        {title: 'Rules', description: 'Set by headquarters'},
        rules ? el('div', {class: 'form'}, facts(ruleFacts(rules))) : empty('No rules yet', 'They arrive with the first contact.'),
      ),
    );
  }

  draw();
  view.every(1000, async () => {
    const before = changes;
    const read = await get('link', {signal: view.signal});
    // A response from before a pause would turn the button back.
    if (before === changes) {
      link = read;
      draw();
    }
  });
}

/**
 * The link in short, for the overview.
 * @param {Link} link
 */
export const linkPanel = link =>
  panel(
    {title: 'Link to headquarters', description: link.url, tools: el('a', {href: '#sites'}, 'View link')},
    el('div', {class: 'form'}, facts({Site: link.site, State: stateOf(link), Waiting: lagText(link.lag), 'Last contact': contactText(link.lastContact)})),
  );
