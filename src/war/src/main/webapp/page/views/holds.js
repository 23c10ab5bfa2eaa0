/**
 * The table of holds, with advice for each. A hold is a peer, a group or a view, for example, that still needs entries which
 * retention would otherwise drop.
 */

import {el} from '../dom.js';
import {table} from '../table.js';
import {panel, timestamp} from '../ui.js';

/** @typedef {{stream: string, kind: string, name?: string, since: string}} Hold without a name if the user may not read it */

/** @param {string} [name] */
const group = name => (name ? ['Group ', el('a', {href: `#groups?${new URLSearchParams({group: name})}`}, name)] : 'A group');

/** @type {Record<string, {holder(name?: string): unknown, advice: string, onlyHeaders?: boolean}>} */
const KINDS = {
  peer: {
    holder: name => (name && name !== '*' ? `Peer ${name}` : 'A configured node'),
    advice: 'It has not confirmed the entries. Bring it back, or remove it from the cluster if it is gone for good.',
  },
  group: {holder: group, advice: 'It has not processed the entries. Start its consumers, rewind it to now, or delete it.'},
  state: {holder: group, advice: 'Restoring an older checkpoint needs the entries. Request new checkpoints, or keep fewer.'},
  parked: {holder: group, advice: 'It has parked entries. Replay or discard them.'},
  statement: {
    holder: name => (name ? ['View ', el('a', {href: `#views?${new URLSearchParams({view: name, show: 'periods'})}`}, name)] : 'A view'),
    advice: 'The entries are in none of its statements yet. Close their periods, or give the view a grace so that they close by themselves.',
  },
  site: {
    holder: name => el('a', {href: '#sites'}, name === 'hq' ? 'Headquarters' : name ? `Site ${name}` : 'A site'),
    advice: 'It has not received the entries. Check that its link is connected, or revoke a site that is gone for good.',
  },
  stream: {
    holder: name => (name ? `Stream ${name}` : 'Another stream'),
    advice: 'It keeps an older entry, so the log cannot be cut. Give it a shorter retention.',
    onlyHeaders: true,
  },
  identity: {
    holder: name => `Entry IDs of ${name ?? 'another stream'}`,
    advice: 'They stay for parley.retention.identities. Wait until that time has passed.',
    onlyHeaders: true,
  },
};

/** A site's link holds entries through a group, which nobody should rewind or delete. */
const LINK = {
  holder: () => el('a', {href: '#sites'}, 'The link to headquarters'),
  advice: 'Headquarters does not have the entries yet, or has had them for less than parley.link.margin. Check that the link is connected.',
};

/** @param {Hold} hold */
const kindOf = ({kind, name}) => (name === 'link.hq' && KINDS[kind].holder === group ? LINK : KINDS[kind]);

/** @param {{kind: string}} hold */
export const keepsPayloads = hold => !KINDS[hold.kind].onlyHeaders;

/** @param {Hold[]} holds */
export const holdPanel = holds =>
  panel(
    {title: 'Retention is held up', description: 'A hard limit drops payloads even if they are still needed'},
    table(holds, {
      label: 'Holds',
      stacked: true,
      columns: [
        ['Stream', one => one.stream],
        ['Held by', one => kindOf(one).holder(one.name)],
        ['Keeps', one => (keepsPayloads(one) ? 'Payloads' : 'Only headers')],
        ['Oldest entry', one => timestamp(one.since)],
        ['What to do', one => kindOf(one).advice, 'fill wide'],
      ],
    }),
  );
