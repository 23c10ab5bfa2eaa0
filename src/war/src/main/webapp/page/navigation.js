/** The page's tabs, who may see them, and their addresses. */

import {get} from './client.js';
import {el} from './dom.js';
import {icon, loading} from './ui.js';
import {administration} from './views/administration.js';
import {checkpoints} from './views/checkpoints.js';
import {cluster} from './views/cluster.js';
import {maps, sets} from './views/collections/tabs.js';
import {counters} from './views/counters.js';
import {adminActions, events} from './views/events.js';
import {groups} from './views/groups.js';
import {registers} from './views/registers.js';
import {sinks} from './views/sinks/list.js';
import {sites} from './views/sites/tab.js';
import {split} from './views/split.js';
import {storage} from './views/storage.js';
import {streams} from './views/streams.js';
import {signedLogs} from './views/tlog.js';
import {tokens} from './views/tokens.js';
import {views} from './views/views/list.js';
import {addressOf} from './views/views/query.js';

/** @import {User, View} from './view.js' */

/**
 * @typedef {object} Tab
 * @property {string} id
 * @property {string} title
 * @property {(view: View) => void} open
 * @property {string} outline
 * @property {(user: User) => boolean} [allowed] by default, readers may open it
 * @property {(user: User) => boolean} [listed] whether it is in the menu; its address opens it either way
 */

/** @param {User} user */
const isAdmin = user => user.may('parley-admin');

/** @param {User} user */
const readsAll = user => !user.hasReadLimits;

/** @type {(user: User, list: string) => boolean} */
const hasAny = (user, list) => !user.rights || user.rights[list].length > 0;

/** @param {User} user */
const readsStreams = user => hasAny(user, 'readStreams');

/** @param {User} user */
const readsAllStreams = user => user.rights?.readStreams.includes('**') ?? true;

/** @param {User} user */
const usesStreams = user => readsStreams(user) || (user.may('parley-writer') && hasAny(user, 'appendStreams'));

/** @param {User} user */
const usesNames = user => hasAny(user, 'readNames') || (user.may('parley-writer') && hasAny(user, 'writeNames'));

/** @type {Record<string, Tab[]>} by group; saved links contain the ids, so an id outlasts its title */
const TABS = {
  Data: [
    {id: 'streams', title: 'Streams', open: streams, listed: usesStreams, outline: 'M3 5c5-4 9 4 14 0M3 10c5-4 9 4 14 0M3 15c5-4 9 4 14 0'},
    {id: 'views', title: 'Views', open: views, listed: readsStreams, outline: 'M3 17h14M5.5 14V9M10 14V3M14.5 14V6.5'},
    {id: 'groups', title: 'Groups', open: groups, listed: user => readsStreams(user) && usesNames(user), outline: 'M2 10h12M14 4H8v12h6M14 2.5h3v3h-3zM14 8.5h3v3h-3zM14 14.5h3v3h-3z'},
    {id: 'sinks', title: 'Sinks', open: sinks, listed: readsAllStreams, outline: 'M9 4H3v12h6M7 10h10M13.5 6.5 17 10l-3.5 3.5'},
    {id: 'counters', title: 'Counters', open: counters, listed: usesNames, outline: 'M8 3 6 17M14 3l-2 14M3.5 7.5h14M2.5 12.5h14'},
    {id: 'registers', title: 'Registers', open: registers, listed: usesNames, outline: 'M3 4h14v12H3zM8 4v12M3 10h14'},
    {id: 'sets', title: 'Sets', open: sets, listed: usesNames, outline: 'M12 10a5 5 0 1 0-10 0 5 5 0 0 0 10 0M18 10a5 5 0 1 0-10 0 5 5 0 0 0 10 0'},
    {id: 'maps', title: 'Maps', open: maps, listed: usesNames, outline: 'M3 5h3M9 5h8M3 10h3M9 10h8M3 15h3M9 15h8'},
  ],
  Cluster: [
    {id: 'cluster', title: 'Overview', open: cluster, listed: readsAll, outline: 'M3 3h5.5v7H3zM11.5 3H17v4h-5.5zM3 13h5.5v4H3zM11.5 10H17v7h-5.5z'},
    {id: 'sites', title: 'Sites', open: sites, listed: readsAll, outline: 'M2.5 8 4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5'},
    {id: 'storage', title: 'Storage', open: storage, listed: readsAllStreams, outline: 'M3 5c0-3 14-3 14 0S3 8 3 5v10c0 3 14 3 14 0V5M3 10c0 3 14 3 14 0'},
    {id: 'checkpoints', title: 'Checkpoints', open: checkpoints, listed: readsAll, outline: 'M4 17V3h12l-3 4 3 4H4'},
    {id: 'tlog', title: 'Signed logs', open: signedLogs, listed: readsAllStreams, outline: 'M3 17h14M4 14l1-4 7-7 3 3-7 7z', allowed: user => user.may('parley-auditor')},
    {id: 'events', title: 'Events', open: events, listed: readsAll, outline: 'M2 10h4l2-6 4 12 2-6h4'},
  ],
  Access: [{id: 'tokens', title: 'Tokens', open: tokens, outline: 'M9 10a3.5 3.5 0 1 0-7 0 3.5 3.5 0 0 0 7 0h9v3M14.5 10v2.5'}],
  Administration: [
    {id: 'administration', title: 'Settings', open: administration, outline: 'M3 6h14M3 14h14M7 3v6M13 11v6', allowed: isAdmin},
    {id: 'audit', title: 'Admin actions', open: adminActions, outline: 'M10 2l7 3c0 7-2 10-7 13-5-3-7-6-7-13zM7 10l2 2 4-4', allowed: isAdmin},
    {
      id: 'split',
      title: 'Partition demo',
      open: split,
      outline: 'M2 8h4v4H2zM14 8h4v4h-4zM11 3 9 17',
      allowed: user => isAdmin(user) && user.playground.length > 1,
    },
  ],
};

/** @type {(tabs: Tab[], user: User) => Tab[]} */
const visible = (tabs, user) => tabs.filter(tab => tab.allowed?.(user) ?? user.may('parley-reader'));

/** @type {(tab: Tab, user: User) => boolean} */
const isListed = (tab, user) => tab.listed?.(user) ?? true;

/**
 * The tab that the address names, or else the user's first screen.
 * @param {User} user
 */
export function currentTab(user) {
  // Saved links may still name the Log tab, which is now a part of Streams.
  const address = location.hash.replace(/^#log(?=\?|$)/, '#streams');
  if (address !== location.hash) {
    history.replaceState(null, '', address);
  }
  const tabs = visible(Object.values(TABS).flat(), user);
  return tabs.find(tab => `#${tab.id}` === address.split('?')[0]) ?? homeOf(user, tabs);
}

/**
 * Administrators begin with the cluster's health, and others with the views that they can read, if there are any.
 * @type {(user: User, tabs: Tab[]) => Tab}
 */
function homeOf(user, tabs) {
  const listed = tabs.filter(tab => isListed(tab, user));
  const usual = listed.find(tab => tab.id === 'cluster') ?? listed[0] ?? tabs[0];
  if (isAdmin(user) || !listed.some(tab => tab.id === 'views')) {
    return usual;
  }
  /** @param {View} view */
  async function open(view) {
    const address = location.hash;
    view.show(loading());
    // The usual tab reports an outage.
    const {items} = await get('views', {signal: view.signal}).catch(() => ({items: []}));
    if (!view.signal.aborted && location.hash === address) {
      location.replace(items.length === 1 ? addressOf({view: items[0].name}) : `#${items.length > 0 ? 'views' : usual.id}`);
    }
  }
  return {...usual, open};
}

/** @type {(user: User, current: Tab) => HTMLElement} */
export function navigation(user, current) {
  /** @param {Tab} tab */
  const link = tab => el('a', {href: `#${tab.id}`, 'aria-current': tab === current && 'page'}, icon(tab.outline), tab.title);
  const sections = Object.entries(TABS).map(([name, tabs]) => {
    const links = visible(tabs, user).filter(tab => tab === current || isListed(tab, user)).map(link);
    const id = `nav-${name}`;
    return links.length > 0 && el('div', {role: 'group', 'aria-labelledby': id}, el('span', {id}, name), el('div', {class: 'tabs'}, links));
  });
  return el('nav', {'aria-label': 'Main'}, sections);
}
