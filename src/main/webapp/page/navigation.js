/** The page's tabs, who may see them, and their addresses. */

import {el} from './dom.js';
import {icon} from './ui.js';
import {administration} from './views/administration.js';
import {checkpoints} from './views/checkpoints.js';
import {cluster} from './views/cluster.js';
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
import {views} from './views/views/list.js';

/** @import {User, View} from './view.js' */
/** @typedef {{id: string, title: string, open(view: View): void, outline: string, allowed?(user: User): boolean}} Tab */

const HOME = 'cluster';

/** @param {User} user */
const isAdmin = user => user.may('parley-admin');

/** @type {Record<string, Tab[]>} by group; saved links contain the ids, so an id outlasts its title */
const TABS = {
  Data: [
    {id: 'streams', title: 'Streams', open: streams, outline: 'M3 5c5-4 9 4 14 0M3 10c5-4 9 4 14 0M3 15c5-4 9 4 14 0'},
    {id: 'views', title: 'Views', open: views, outline: 'M3 17h14M5.5 14V9M10 14V3M14.5 14V6.5'},
    {id: 'groups', title: 'Groups', open: groups, outline: 'M2 10h12M14 4H8v12h6M14 2.5h3v3h-3zM14 8.5h3v3h-3zM14 14.5h3v3h-3z'},
    {id: 'sinks', title: 'Sinks', open: sinks, outline: 'M9 4H3v12h6M7 10h10M13.5 6.5 17 10l-3.5 3.5'},
    {id: 'counters', title: 'Counters', open: counters, outline: 'M8 3 6 17M14 3l-2 14M3.5 7.5h14M2.5 12.5h14'},
    {id: 'registers', title: 'Registers', open: registers, outline: 'M3 4h14v12H3zM8 4v12M3 10h14'},
  ],
  Cluster: [
    {id: 'cluster', title: 'Overview', open: cluster, outline: 'M3 3h5.5v7H3zM11.5 3H17v4h-5.5zM3 13h5.5v4H3zM11.5 10H17v7h-5.5z'},
    {id: 'sites', title: 'Sites', open: sites, outline: 'M2.5 8 4 3h12l1.5 5zM4 8v9h12V8M8 17v-5h4v5'},
    {id: 'storage', title: 'Storage', open: storage, outline: 'M3 5c0-3 14-3 14 0S3 8 3 5v10c0 3 14 3 14 0V5M3 10c0 3 14 3 14 0'},
    {id: 'checkpoints', title: 'Checkpoints', open: checkpoints, outline: 'M4 17V3h12l-3 4 3 4H4'},
    {id: 'tlog', title: 'Signed logs', open: signedLogs, outline: 'M3 17h14M4 14l1-4 7-7 3 3-7 7z', allowed: user => user.may('parley-auditor')},
    {id: 'events', title: 'Events', open: events, outline: 'M2 10h4l2-6 4 12 2-6h4'},
  ],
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
  return tabs.find(tab => `#${tab.id}` === address.split('?')[0]) ?? tabs.find(tab => tab.id === HOME) ?? tabs[0];
}

/** @type {(user: User, current: Tab) => HTMLElement} */
export function navigation(user, current) {
  /** @param {Tab} tab */
  const link = tab => el('a', {href: `#${tab.id}`, 'aria-current': tab === current && 'page'}, icon(tab.outline), tab.title);
  const sections = Object.entries(TABS).map(([name, tabs]) => {
    const links = visible(tabs, user).map(link);
    const id = `nav-${name}`;
    return links.length > 0 && el('div', {role: 'group', 'aria-labelledby': id}, el('span', {id}, name), el('div', {class: 'tabs'}, links));
  });
  return el('nav', {'aria-label': 'Main'}, sections);
}
