/** The Settings tab: users, peers, gossip, the checkpoint policy, backups and the check of the database. */

import {get, path, send} from '../client.js';
import {confirming} from '../confirming.js';
import {el} from '../dom.js';
import {savingEdits} from '../edits.js';
import {table} from '../table.js';
import {count, number, seconds} from '../text.js';
import {badge, button, empty, field, footer, heading, input, loading, panel, submit, toolbar} from '../ui.js';
import {backups, readBackups} from './backups.js';
import {reachability} from './health.js';
import {users} from './users.js';

/** @import {View} from '../view.js' */
/** @import {Change} from './users.js' */
/** @typedef {{node: string, state: string, address?: string, protocol?: number}} Peer */

const SOURCES = ['users?limit=1000', 'peers?limit=1000', 'gossip', 'checkpoints/policy', 'replica/verification'];

/** @param {View} view */
export function administration(view) {
  const title = () => heading('Settings', 'Users, peers, backups and runtime settings');
  let changing = 0;

  /** @type {Change} */
  async function change(request) {
    changing++;
    try {
      return await request();
    } finally {
      changing--;
      refresh();
    }
  }

  view.show(title(), loading());
  const refresh = view.every(2000, async () => {
    // A poll with a password that has just been replaced would end the session.
    if (changing > 0) {
      return;
    }
    const {signal} = view;
    const [copies, accounts, nodes, settings, rules, progress] = await Promise.all([readBackups(signal), ...SOURCES.map(where => get(where, {signal}))]);
    view.show(
      title(),
      users(view, accounts.items, change),
      peers(view, nodes.items, change),
      el('div', {class: 'columns'}, gossip(view, settings, change), policy(view, rules, change)),
      backups(view, copies, change),
      verification(view, progress),
    );
  });
}

/** @type {(where: string, patch: object) => Promise<unknown>} */
const merge = (where, patch) => send('PATCH', where, patch, 'application/merge-patch+json');

/** @type {(name: string, duration?: string, attributes?: object) => HTMLElement} */
const secondsInput = (name, duration, attributes) =>
  input(name, {type: 'number', step: 0.001, value: duration && seconds(duration), ...attributes});

/** @type {(form: FormData, name: string) => string | null | undefined} undefined if the field was not edited */
const durationOf = (form, name) => (form.get(name) ? `PT${Number(form.get(name))}S` : form.has(name) ? null : undefined);

/** @type {(form: FormData, name: string) => number | undefined} */
const numberOf = (form, name) => (form.has(name) ? Number(form.get(name)) : undefined);

/** @type {(view: View, settings: {interval: string, fanout: number, paused: boolean, statistics: {rounds: number}}, change: Change) => HTMLElement} */
function gossip(view, settings, change) {
  const listeners = savingEdits(view, async form => {
    await change(() => merge('gossip', {interval: durationOf(form, 'interval'), fanout: numberOf(form, 'fanout')}));
    return 'Gossip settings saved.';
  });
  const setPaused = async (/** @type {boolean} */ paused) => {
    await change(() => merge('gossip', {paused}));
    return paused ? 'Gossip paused.' : 'Gossip resumed.';
  };
  const pause = () => {
    const content = el('p', {}, `${view.user.node} will stop replicating until you resume. It still accepts writes.`);
    view.dialog({title: 'Pause gossip', verb: 'Pause', danger: true, content}, () => setPaused(true));
  };
  return panel(
    {
      title: 'Gossip',
      description: `Applies to ${view.user.node} · ${count(settings.statistics.rounds, 'round')} since startup`,
      tools: settings.paused ? badge('warning', 'Paused') : badge('good', 'Running'),
    },
    el(
      'form',
      {class: 'form', ...listeners},
      el(
        'div',
        {class: 'fields'},
        field('Interval (seconds)', secondsInput('interval', settings.interval, {min: 0.05, max: 3600}), 'Time between rounds.'),
        field('Fanout', input('fanout', {type: 'number', min: 1, max: 64, value: settings.fanout}), 'Peers contacted per round.'),
      ),
      toolbar(
        submit('Save'),
        button('Run a round', view.action(() => send('POST', 'gossip/rounds').then(() => 'Gossip round started.'))),
        settings.paused ? button('Resume', view.action(() => setPaused(false))) : button('Pause', pause),
      ),
    ),
  );
}

/** @type {(view: View, rules: {interval?: string, timeout: string, retain: number}, change: Change) => HTMLElement} */
function policy(view, rules, change) {
  const listeners = savingEdits(view, async form => {
    const patch = {interval: durationOf(form, 'interval'), timeout: durationOf(form, 'timeout'), retain: numberOf(form, 'retain')};
    await confirming(view, 'Remove checkpoints', 'checkpoints/policy', where => change(() => merge(where, patch)));
    return 'Checkpoint policy saved.';
  });
  return panel(
    {title: 'Checkpoint policy', description: 'Applies to all nodes'},
    el(
      'form',
      {class: 'form', ...listeners},
      el(
        'div',
        {class: 'fields'},
        field('Interval (seconds)', secondsInput('interval', rules.interval, {min: 1, required: false, placeholder: 'Off'}), 'Leave empty to turn off.'),
        field('Timeout (seconds)', secondsInput('timeout', rules.timeout, {min: 0.1}), 'Time to wait for all nodes.'),
        field('Retention', input('retain', {type: 'number', min: 1, max: 100, value: rules.retain}), 'Checkpoints to keep.'),
      ),
      toolbar(submit('Save')),
    ),
  );
}

/** @type {(view: View, nodes: Peer[], change: Change) => HTMLElement} */
function peers(view, nodes, change) {
  /** @param {Peer} peer */
  function action({node, state}) {
    const where = path('peers', node);
    if (state === 'removed') {
      const register = async () => {
        await change(() => send('PUT', where));
        return `Registered ${node}.`;
      };
      return button('Register', view.action(register));
    }
    const content = el('p', {}, `${view.user.node} will reject all messages from ${node} until you register it again.`);
    const remove = async () => {
      await confirming(view, 'Remove anyway', where, to => change(() => send('DELETE', to)));
      return `Removed ${node}.`;
    };
    return button('Remove', () => view.dialog({title: 'Remove peer', verb: 'Remove', danger: true, content}, remove), {class: 'danger'});
  }

  const rows = table(nodes, {
    label: 'Peers',
    key: one => one.node,
    stacked: true,
    columns: [
      ['Node', one => el('strong', {}, one.node)],
      ['Status', reachability],
      ['Address', one => one.address ?? '–'],
      ['Protocol', one => one.protocol ?? '–'],
      ['Actions', one => toolbar(action(one)), 'actions'],
    ],
  });
  return panel(
    {title: 'Peers', description: `Nodes that ${view.user.node} replicates with`},
    nodes.length > 0 ? rows : empty('No peers', 'This node runs on its own.'),
  );
}

/** @type {(view: View, progress: {running: boolean, read: number, entries: number}) => HTMLElement} */
function verification(view, {running, read, entries: total}) {
  const verify = view.action(async () => {
    /** @type {{entries: number, cells: number, mismatches: {part: string, origin: string}[]}} */
    const {entries, cells, mismatches} = await send('POST', 'replica/verification');
    if (mismatches.length > 0) {
      throw new Error(`Verification failed: ${mismatches.map(one => `${one.part} of ${one.origin}`).join(', ')}. That data on ${view.user.node} does not match its hashes. See “Damaged data” in the manual.`);
    }
    return `Verified ${count(entries, 'entry', 'entries')} and ${count(cells, 'cell')}. No damage found.`;
  });
  const bar = el('progress', {value: read, max: total, 'aria-label': 'Verification'});
  return panel(
    {title: 'Data integrity', description: `Checks all data on ${view.user.node} against its hashes`, tools: button('Verify database', verify)},
    running && footer(el('div', {class: 'gauge'}, bar, `${number(read)} of ${count(total, 'entry', 'entries')}`)),
  );
}
