/** The Storage tab: the size and retention of each stream, the archive, and the progress of erasures. */

import {get, path, send} from '../client.js';
import {el} from '../dom.js';
import {List} from '../list.js';
import {table} from '../table.js';
import {count, number, size} from '../text.js';
import {badge, button, empty, facts, filter, footer, heading, hint, loading, notice, originName, panel, timestamp, toolbar} from '../ui.js';
import {archivePanel, totalsText, totalsWarning} from './archive.js';
import {confirmationPanel, erasurePanel, erasureState, incompletePanel} from './erasures.js';
import {holdPanel, keepsPayloads} from './holds.js';
import {erasureText, patternPanel} from './patterns.js';
import {editPolicy, limitsText, patternsIn, policyButton, policySource} from './retention.js';

/** @import {Column} from '../table.js' */
/** @import {View} from '../view.js' */
/** @import {Archive, Totals} from './archive.js' */
/** @import {Progress} from './erasures.js' */
/** @import {Hold} from './holds.js' */
/** @import {Policy} from './retention.js' */
/** @typedef {Policy & Totals & {archived?: Totals, heldBy: {kind: string}[], warnings?: string[]}} Stream */
/** @typedef {{databaseBytes?: number, indexBytes: number}} Disk */
/** @typedef {{origin: string, firstSequence: number}} LogStart */
/** @typedef {{heldBy: Hold[], logs: LogStart[], pendingErasures: number, missingBodies: number, reconciling: boolean, wipePending: boolean}} Status */
/** @typedef {{time: string, reason: string, by?: string, origin?: string, sequence?: number, keyHash?: string, stream?: string, site?: string}} Erasure */

const PAGE_SIZE = 20;

/**
 * Storage and retention by stream, the archive, cut logs and erasures.
 * @param {View} view
 */
export function storage(view) {
  const isAdmin = view.user.may('parley-admin');
  /** @type {List<Erasure>} */
  const erasures = new List(view, 'log/erasures', draw, {pageSize: PAGE_SIZE});
  /** @type {Stream[]} */
  let streams = [];
  /** @type {Policy[]} */
  let patterns = [];
  /** @type {Status | undefined} */
  let status;
  /** @type {Archive | undefined} */
  let archive;
  /** @type {Disk | undefined} */
  let disk;
  /** @type {Progress | undefined} */
  let erasing;
  let search = '';
  let limit = PAGE_SIZE;

  function draw() {
    const head = heading('Storage', `What ${view.user.node} keeps, and for how long`, isAdmin && policyButton(view, () => poll()));
    if (!status) {
      view.show(head, loading());
      return;
    }
    const cut = status.logs.filter(log => log.firstSequence > 0);
    view.show(
      head,
      progress(status),
      erasing && erasurePanel(erasing),
      erasing?.incomplete && incompletePanel(erasing.incomplete),
      erasing?.sites && confirmationPanel(erasing.sites),
      disk && diskPanel(disk),
      archive && archivePanel(archive),
      streamPanel(),
      patterns.length > 0 && patternPanel(view, patterns, poll),
      status.heldBy.length > 0 && holdPanel(status.heldBy),
      cut.length > 0 && panel({title: 'Cut logs', description: `Earlier entries are ${archive ? 'archived or ' : ''}gone; the rest remains provable`}, logTable(cut)),
      isAdmin && panel({title: 'Erasures'}, erasures.content(erasureTable(erasures.items, erasing), empty('No erasures', 'Erase an entry or a key under Streams.'))),
    );
  }

  function streamPanel() {
    const total = streams.reduce((sum, one) => sum + one.bytes, 0);
    const found = streams.filter(one => one.name.toLowerCase().includes(search));
    const columns = streamColumns(total);
    if (isAdmin) {
      /** @param {Stream} one */
      const actions = one => toolbar(button('Edit', () => editPolicy(view, one, poll), {'aria-label': `Edit ${one.name}`}), removeButton(view, one, poll));
      columns.push(['Actions', actions, 'actions unbroken']);
    }
    const tools = filter('Part of a name', text => {
      search = text.trim().toLowerCase();
      draw();
    });
    const more = button('Show more', () => {
      limit += PAGE_SIZE;
      draw();
    });
    const rows = table(found.slice(0, limit), {label: 'Streams', key: one => one.name, stacked: true, columns});
    return panel(
      {title: 'Storage by stream', description: `${size(total)} of payloads in ${count(streams.length, 'stream')}, largest first`, tools},
      found.length > 0 ? rows : search ? empty('No matches') : empty('No streams yet', 'A stream that you may read appears here with its first entry.'),
      found.length > limit && footer(hint(`${number(limit)} of ${count(found.length, 'stream')}`), more),
    );
  }

  draw();
  const poll = view.every(2000, async () => {
    const {signal} = view;
    // The status is read after the list, so that it covers every listed erasure.
    const covering = Promise.resolve(isAdmin && erasures.load()).then(() => get('status', {signal}));
    [{streams, patterns}, status, {archive, disk, erasures: erasing}] = await Promise.all([streamsBySize(signal), get('retention', {signal}), covering]);
    draw();
  });
}

/** @param {Disk} disk */
function diskPanel({databaseBytes, indexBytes}) {
  const sizes = facts({Database: databaseBytes === undefined ? 'Unknown' : size(databaseBytes), 'Of which indexes': size(indexBytes)});
  return panel({title: 'On disk', description: 'The whole database, with the indexes of views, ids and keys'}, el('div', {class: 'form'}, sizes));
}

/** @type {(view: View, stream: Stream, onRemoved: () => void) => HTMLElement | false} */
function removeButton(view, {name, entries, erasable}, onRemoved) {
  const content = el('p', {}, 'The stream has no entries left. Its policy is removed too, and the next append creates it again.');
  const open = () =>
    view.dialog({title: `Remove ${name}`, verb: 'Remove', danger: true, content}, async () => {
      await send('DELETE', path('streams', name));
      onRemoved();
      return `Removed ${name}.`;
    });
  return entries === 0 && erasable && name !== 'default' && button('Remove', open, {class: 'danger', 'aria-label': `Remove ${name}`});
}

/**
 * Reads all pages, because the API sorts by name.
 * @type {(signal: AbortSignal) => Promise<{streams: Stream[], patterns: Policy[]}>}
 */
async function streamsBySize(signal) {
  const all = [];
  let patterns;
  let after = '';
  do {
    const page = await get(`streams?${new URLSearchParams({limit: '1000', ...(after && {after})})}`, {signal});
    all.push(...page.items);
    patterns = patternsIn(page);
    after = page.next;
  } while (after);
  return {streams: all.sort((one, other) => other.bytes - one.bytes), patterns};
}

/** @type {(total: number) => Column<Stream>[]} */
const streamColumns = total => [
  ['Name', one => [el('a', {href: `#streams?${new URLSearchParams({stream: one.name})}`}, one.name), policySource(one)], 'stream-name wide'],
  ['Entries', one => [number(one.entries), totalsWarning(one)], 'number'],
  ['Size', one => size(one.bytes), 'number'],
  ['Share', one => share(one, total), 'share'],
  ['Retention', one => [limitsText(one.retention) || (one.hardLimit ? '–' : 'For ever'), one.heldBy.some(keepsPayloads) && [' ', badge('warning', 'Held up')]]],
  ['Hard limit', one => limitsText(one.hardLimit) || '–'],
  ['Archive after', one => [limitsText(one.archive) || '–', one.archived && hint(`${totalsText(one.archived)} archived`)]],
  ['Erasure', erasureText],
];

/** @type {(stream: Stream, total: number) => HTMLElement} */
function share({name, bytes}, total) {
  const percent = bytes === 0 ? 0 : Math.round((100 * bytes) / total) || '<1';
  return el('div', {class: 'gauge'}, el('progress', {value: bytes, max: total || 1, 'aria-label': `Share of ${name}`}), el('span', {}, `${percent}%`));
}

/** @param {Status} status */
function progress({pendingErasures, wipePending, missingBodies, reconciling}) {
  const work = [
    pendingErasures > 0 && `Applying ${count(pendingErasures, 'erasure')}.`,
    wipePending && 'Erased bytes may still be in this node’s files.',
    missingBodies > 0 && `Fetching ${count(missingBodies, 'missing payload')} from peers.`,
    reconciling && 'Checking with peers for deletions that this node has missed.',
  ].filter(Boolean);
  return work.length > 0 && notice('info', el('strong', {}, 'In progress'), work.map(text => el('p', {}, text)));
}

/** @param {LogStart[]} logs */
const logTable = logs =>
  table(logs, {
    label: 'Cut logs',
    columns: [
      ['Origin', log => originName(log.origin)],
      ['First sequence', log => number(log.firstSequence), 'number'],
    ],
  });

/** @param {Erasure} erasure */
const subjectOf = ({origin, sequence, keyHash, stream, site}) =>
  origin
    ? [sequence === undefined ? 'A cut entry of ' : `Entry ${number(sequence)} of `, originName(origin)]
    : [
        ...(keyHash ? ['Key with SHA-256 ', el('code', {title: keyHash}, `${keyHash.slice(0, 8)}…`)] : ['An entry']),
        `${site ? ` from ${site}` : ''} in ${stream ?? 'all streams'}`,
      ];

/** @type {(erasures: Erasure[], erasing?: Progress) => HTMLElement} */
const erasureTable = (erasures, erasing) =>
  table(erasures, {
    label: 'Erasures',
    stacked: true,
    columns: [
      ['Erased', subjectOf],
      ['Time', one => timestamp(one.time)],
      ['State', one => erasing && erasureState(erasing, one.time)],
      ['User', one => one.by],
      ['Reason', one => one.reason, 'fill wide'],
    ],
  });
