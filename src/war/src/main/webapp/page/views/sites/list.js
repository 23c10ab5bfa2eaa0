/** The list of all sites at headquarters, with those that need attention first. */

import {get} from '../../client.js';
import {el} from '../../dom.js';
import {table} from '../../table.js';
import {capitalised, count, number, time} from '../../text.js';
import {badge, button, empty, filter, footer, heading, hint, keyed, loading, notice, panel, select, stat, toolbar} from '../../ui.js';
import {create} from './form.js';
import {contactText, isRefusal, lagText, siteLink, stateOf} from './status.js';
import {templatePanel} from './templates.js';

/** @import {View} from '../../view.js' */
/** @import {Site, Template} from './status.js' */

const PAGE_SIZE = 50;

/** The API has only the whole list, so a longer one is read less often. */
const PAUSE_MILLIS_PER_SITE = 20;
const MAX_PAUSE_MILLIS = 60_000;

/** What each state means, the most urgent first. */
const STATES = {
  forked: 'Need a resync',
  failing: 'Cannot deliver',
  offline: 'Not heard lately',
  paused: 'Taken offline',
  invited: 'Token not used yet',
  connected: 'In contact',
  revoked: 'Have no access',
};

const ORDER = Object.keys(STATES);

/** @param {Site['omissions']} ranges an erasure is meant to last, so it is no problem */
const leavesOut = ranges => ranges?.some(one => one.cause !== 'erased');

/** @param {Site} site */
function rank({state, error, problem, gap, downGap, lostAtSite, omissions, skewSeconds, erasures}) {
  const isMarked = state !== 'revoked' && (error || problem || gap || downGap || lostAtSite || leavesOut(omissions) || skewSeconds || erasures?.unconfirmed);
  // A site with a problem comes before the others of its state, and before all that are merely paused or invited.
  return isMarked ? Math.min(ORDER.indexOf(state), ORDER.indexOf('paused')) - 0.5 : ORDER.indexOf(state);
}

/**
 * @param {View} view
 * @param {URLSearchParams} query keeps the filter while the user visits a site
 */
export function list(view, query) {
  const isAdmin = view.user.may('parley-admin');
  /** @type {Site[] | undefined} */
  let all;
  /** @type {Template[]} */
  let templates = [];
  /** @type {string | undefined} */
  let refusal;
  let page = 0;
  let readAt = 0;
  let isStale = true;

  function refresh() {
    isStale = true;
    poll();
  }

  /** @type {(name: string, value: string) => void} */
  function narrow(name, value) {
    if (value) {
      query.set(name, value);
    } else {
      query.delete(name);
    }
    history.replaceState(null, '', `#sites?${query}`.replace(/\?$/, ''));
    turn(0);
  }

  /** @param {number} to */
  function turn(to) {
    page = to;
    draw();
  }

  function draw() {
    const add = isAdmin && all && button('New site', () => create(view, templates, refresh), {class: 'primary'});
    const head = heading('Sites', 'Shops and branches that connect to this cluster', add);
    if (!all) {
      view.show(head, refusal ? notice('bad', refusal) : loading());
      return;
    }
    view.show(
      head,
      all.length > 0 ? [stats(all), sitePanel(all)] : panel({title: 'Sites', description: `As seen from ${view.user.node}`}, noSites(isAdmin)),
      (isAdmin || templates.length > 0) && templatePanel(view, templates, refresh),
    );
  }

  /** @param {Site[]} sites */
  function sitePanel(sites) {
    const search = query.get('search') ?? '';
    const state = ORDER.find(one => one === query.get('state')) ?? '';
    const part = search.trim().toLowerCase();
    const found = sites.filter(one => (!state || one.state === state) && one.name.toLowerCase().includes(part));
    const last = Math.max(0, Math.ceil(found.length / PAGE_SIZE) - 1);
    page = Math.min(page, last);
    const first = page * PAGE_SIZE;
    const rows = found.slice(first, first + PAGE_SIZE);

    const byName = filter('Part of a name', text => narrow('search', text));
    byName.querySelector('input')?.setAttribute('value', search);
    const onchange = (/** @type {{target: HTMLSelectElement}} */ event) => narrow('state', event.target.value);
    const byState = select([['', 'All states'], ...ORDER.map(one => [one, capitalised(one)])], state, {'aria-label': 'State', onchange});
    const description = `As seen from ${view.user.node} at ${time(readAt)}, problems first`;
    return panel(
      {title: 'Sites', description, tools: [byName, byState, button('Refresh', refresh)]},
      rows.length > 0 ? siteTable(rows) : empty('No matches'),
      last > 0 &&
        footer(
          hint(`${number(first + 1)}–${number(first + rows.length)} of ${count(found.length, 'site')}`),
          toolbar(button('Previous', () => turn(page - 1), {disabled: page === 0}), button('Next', () => turn(page + 1), {disabled: page === last})),
        ),
    );
  }

  draw();
  const poll = view.every(2000, async () => {
    const pause = Math.min((all?.length ?? 0) * PAUSE_MILLIS_PER_SITE, MAX_PAUSE_MILLIS);
    if (refusal || (!isStale && Date.now() - readAt < pause)) {
      return;
    }
    // Cleared first, so that a change during the request leads to another.
    isStale = false;
    try {
      /** @type {[{items: Site[]}, {items: Template[]}]} */
      const read = await Promise.all([get('sites', {signal: view.signal}), get('site-templates', {signal: view.signal})]);
      // The sort is stable, and the API lists by name.
      all = read[0].items.sort((one, other) => rank(one) - rank(other));
      templates = read[1].items;
      readAt = Date.now();
    } catch (failure) {
      isStale = true;
      if (!isRefusal(failure, 403)) {
        throw failure;
      }
      all = undefined;
      refusal = failure.message;
    }
    draw();
  });
}

/** @param {Site[]} all */
function stats(all) {
  const cards = Object.entries(STATES).map(([state, meaning]) => {
    const sites = all.filter(one => one.state === state).length;
    return (sites > 0 || state === 'connected') && stat(capitalised(state), number(sites), `of ${number(all.length)}`, hint(meaning));
  });
  return keyed('/stats', el('div', {class: 'stats'}, cards));
}

/** @param {Site[]} sites */
const siteTable = sites =>
  table(sites, {
    label: 'Sites',
    key: one => one.name,
    stacked: true,
    columns: [
      ['Name', one => siteLink(one.name)],
      ['State', stateOf],
      ['Last contact', one => contactText(one.lastContact), 'number'],
      ['Lag', one => (one.lag && one.lastContact ? lagText(one.lag) : '–'), 'number'],
      ['Unconfirmed erasures', one => (one.erasures?.unconfirmed ? badge('warning', number(one.erasures.unconfirmed)) : '0'), 'number'],
      ['Error', errorText, 'fill wide'],
    ],
  });

/** @param {Site} site */
function errorText({error, problem, gap, downGap, lostAtSite, omissions, skewSeconds}) {
  const text = problem ?? error?.message;
  const marks = [(gap || downGap || lostAtSite) && 'Entries missed', leavesOut(omissions) && 'Entries left out', skewSeconds && 'Wrong clock'].flatMap(mark => (mark ? [badge('warning', mark), ' '] : []));
  return text || marks.length > 0 ? el('span', {class: 'excerpt', title: text}, marks, text) : '–';
}

/** @param {boolean} isAdmin */
function noSites(isAdmin) {
  const advice = empty('No sites yet', 'A site is a Parley node or cluster in a shop or branch. It works alone, connects to this cluster, and exchanges only the data that you choose.');
  advice.append(hint(isAdmin ? 'Press New site to get the token that a shop needs. If many shops have the same rules, create a template first.' : 'Ask an administrator to create one.'));
  return advice;
}
