/** The screen of one site at headquarters: the state of its link, its rules and its keys. */

import {get, path} from '../../client.js';
import {el} from '../../dom.js';
import {download} from '../../payload.js';
import {table} from '../../table.js';
import {count, number, size} from '../../text.js';
import {empty, facts, heading, hint, keyed, loading, notice, panel, stat, timestamp} from '../../ui.js';
import {adminTools} from './actions.js';
import {contactStat, entryStat, failureNote, gapNotes, isRefusal, lagStat, note, omissionNote, ruleFacts, skewNote, stateOf} from './status.js';

/** @import {View} from '../../view.js' */
/** @import {Site} from './status.js' */

/** @typedef {{signer: string, key: string, since: string}} Key */

/** @type {Record<string, [title: string, text: string]>} the states that come without an error */
const EXPLANATIONS = {
  invited: ['The site has not used its token yet', 'It needs the settings parley.link.url and parley.link.token-file. If the token is lost, issue a new one.'],
  offline: ['The site is offline', 'It keeps its entries, and sends them when it returns. The lag is what it last reported.'],
  paused: ['The site has paused its link', 'Its entries wait until an administrator presses Go online on the site’s own page.'],
  revoked: ['The site is revoked', 'It can neither send nor receive. A new token gives it access again.'],
};

/**
 * One site, with its keys.
 * @param {View} view
 * @param {string} name
 */
export function detail(view, name) {
  const base = path('sites', name);
  /** @type {Site | undefined} */
  let site;
  /** @type {Key[] | undefined} */
  let keys;
  /** @type {string | undefined} */
  let refusal;

  function draw() {
    const {node} = view.user;
    const tools = site && view.user.may('parley-admin') && adminTools(view, site, () => void poll());
    view.show(
      heading(name, `Site, as seen from ${node}`, site && keyed('/state', el('div', {}, stateOf(site))), el('a', {href: '#sites'}, 'All sites'), tools),
      site ? [notices(site, node), stats(site), rulePanel(site), historyPanel(site)] : refusal ? notice('bad', refusal) : loading(),
      keys && keyPanel(view, name, keys),
    );
  }

  /**
   * A deleted or forbidden site is no outage, so it gets no banner.
   * @param {unknown} failure
   */
  function refused(failure) {
    if (!isRefusal(failure, 400, 403, 404)) {
      throw failure;
    }
    refusal = failure.message;
    return undefined;
  }

  draw();
  const poll = view.every(2000, async () => {
    const {signal} = view;
    // The keys outlast the site, because its receipts need them.
    keys = (await get(`${base}/keys`, {signal}).catch(refused))?.items;
    site = await get(base, {signal}).catch(refused);
    draw();
  });
}

/** @type {(site: Site, self: string) => unknown[]} */
const notices = ({state, error, problem, gap, downGap, lostAtSite, omissions, skewSeconds}, self) => [
  EXPLANATIONS[state] && note('/explanation', state === 'offline' ? 'warning' : 'info', ...EXPLANATIONS[state]),
  error && failureNote(error),
  problem && note('/problem', 'bad', `Node ${self} cannot serve this site`, problem),
  gapNotes(gap, downGap, lostAtSite),
  omissionNote(omissions),
  skewNote(skewSeconds),
];

/** @param {Site} site */
function stats(site) {
  const {lag, lastContact, received, erasures} = site;
  const unconfirmed = erasures?.unconfirmed ?? 0;
  const oldest = erasures?.since ? el('p', {class: 'hint'}, 'Since ', timestamp(erasures.since)) : hint('None is waiting');
  return el(
    'div',
    {class: 'stats', 'data-key': '/stats'},
    contactStat(site),
    lag && lastContact && lagStat('Lag', lag),
    entryStat('Received', received?.entries ?? 0, `${size(received?.bytesToday ?? 0)} today`),
    stat('Unconfirmed erasures', number(unconfirmed), '', oldest),
  );
}

/** @param {Site} site */
const rulePanel = ({definition, rules}) =>
  rules && panel({title: 'Rules', description: definition?.template && `From the template ${definition.template}`}, el('div', {class: 'form'}, facts(ruleFacts(rules))));

/** @param {Site} site */
function historyPanel({defined, enrolled, complete, listedUntil, received, erasures, undelivered}) {
  const values = {
    Defined: timestamp(defined),
    Enrolled: enrolled ? timestamp(enrolled) : 'Not yet',
    'Has sent everything before': complete && timestamp(complete),
    'Its manifests reach': listedUntil && timestamp(listedUntil),
    Conflicts: number(received?.conflicts ?? 0),
    'Unverified entries': number(received?.unverified ?? 0),
    'Erased before they arrived': undelivered && count(undelivered.erased, 'entry', 'entries'),
    'Lost before they arrived': undelivered && `${count(undelivered.lost, 'entry', 'entries')}${undelivered.uncounted ? ', and an unknown number more' : ''}`,
    'Copies erased by the site': erasures?.bySite ? count(erasures.bySite, 'entry', 'entries') : undefined,
    'Kept from erasure': count(erasures?.spared ?? 0, 'entry', 'entries'),
  };
  return panel({title: 'History'}, el('div', {class: 'form'}, facts(values)));
}

/** @type {(view: View, name: string, keys: Key[]) => HTMLElement} */
const keyPanel = (view, name, keys) =>
  panel(
    {
      title: 'Keys',
      description: 'They verify the receipts of the site’s entries',
      tools: keys.length > 0 && download(view, 'Download policy', path('sites', name, 'policy'), `${name}-policy.txt`),
    },
    keys.length === 0
      ? empty('No keys yet', 'They appear once the site has sent signed entries.')
      : table(keys, {
          label: 'Keys',
          stacked: true,
          columns: [
            ['Node', one => one.signer],
            ['Since', one => timestamp(one.since)],
            ['Key', one => el('code', {class: 'vkey'}, one.key), 'fill wide'],
          ],
        }),
  );
