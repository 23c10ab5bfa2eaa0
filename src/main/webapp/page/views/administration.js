import {call, get, path, send} from '../client.js';
import {el} from '../dom.js';
import {count, number, time} from '../text.js';

const ROLES = ['parley-monitor', 'parley-reader', 'parley-writer', 'parley-admin'];

/** What an administrator changes, each with what will happen. */
export function administration(view) {
  let now;

  const draw = () =>
    view.show(
      el('h1', {}, 'Administration'),
      el('p', {class: 'hint'}, `Of ${view.user.node} alone, but for the policy of checkpoints, which is one for all nodes.`),
      now && [gossip(view, now.gossip), peers(view, now.peers.items), policy(view, now.policy), verification(view, now.progress), users(view, now.users.items), audit(now.audit.items)],
    );

  draw();
  view.every(2000, async () => {
    const {signal} = view;
    const [settings, nodes, rules, accounts, done, progress] = await Promise.all([
      get('gossip', {signal}),
      get('peers?limit=1000', {signal}),
      get('checkpoints/policy', {signal}),
      get('users?limit=1000', {signal}),
      get('audit?limit=20', {signal}),
      get('replica/verification', {signal}),
    ]);
    now = {gossip: settings, peers: nodes, policy: rules, users: accounts, audit: done, progress};
    draw();
  });
}

const section = (title, ...children) => el('section', {'data-key': title}, el('h2', {}, title), ...children);
const merge = (where, change) => send('PATCH', where, change, 'application/merge-patch+json');

function gossip(view, settings) {
  const change = async event => {
    const form = new FormData(event.currentTarget);
    await merge('gossip', {interval: form.get('interval'), fanout: Number(form.get('fanout'))});
    return 'In force now, and after a restart.';
  };
  const pause = async () => {
    if (!settings.paused && !confirm(`${view.user.node} will send nothing by itself, and learn nothing from others, until it goes on. It still takes writes. Pause it?`)) {
      return 'Nothing was changed.';
    }
    await merge('gossip', {paused: !settings.paused});
    return settings.paused ? 'It goes on.' : 'Paused.';
  };
  return section(
    'Gossip',
    el(
      'form',
      {class: 'line', onsubmit: view.action(change)},
      el('label', {}, 'A round every ', el('input', {name: 'interval', value: settings.interval, size: 8, title: 'An ISO 8601 duration, such as PT0.5S'})),
      el('label', {}, 'to ', el('input', {name: 'fanout', type: 'number', min: 1, max: 64, value: settings.fanout}), ' nodes'),
      el('button', {}, 'Change'),
    ),
    el(
      'p',
      {class: 'actions'},
      el('button', {type: 'button', onclick: view.action(() => send('POST', 'gossip/rounds'), 'A round was made.')}, 'A round now'),
      ' ',
      el('button', {type: 'button', onclick: view.action(pause)}, settings.paused ? 'Go on' : 'Pause …'),
      el('span', {class: 'hint'}, ` ${count(settings.statistics.rounds, 'round')} since the start`),
    ),
  );
}

function peers(view, nodes) {
  const remove = node => async () => {
    if (!confirm(`${view.user.node} will refuse everything from ${node} until you register it again. Remove it?`)) {
      return 'Nothing was changed.';
    }
    const {warning} = await send('DELETE', path('peers', node));
    return warning ? `Removed. Warning: ${warning}.` : 'Removed.';
  };
  return section(
    'Peers',
    nodes.length === 0 && el('p', {}, 'This node knows no other one.'),
    el(
      'ul',
      {},
      nodes.map(one =>
        el(
          'li',
          {class: 'actions', 'data-key': one.node},
          el('strong', {}, one.node),
          ` ${one.state}${one.address ? `, ${one.address}` : ''}${one.protocol ? `, protocol ${one.protocol}` : ''} `,
          one.state === 'removed'
            ? el('button', {type: 'button', onclick: view.action(() => send('PUT', path('peers', one.node)), 'Registered.')}, 'Register again')
            : el('button', {type: 'button', class: 'danger', onclick: view.action(remove(one.node))}, 'Remove …'),
        ),
      ),
    ),
  );
}

function policy(view, rules) {
  const change = async event => {
    const form = new FormData(event.currentTarget);
    await merge('checkpoints/policy', {interval: form.get('interval') || null, timeout: form.get('timeout'), retain: Number(form.get('retain'))});
    return 'Changed on all nodes.';
  };
  return section(
    'Policy of checkpoints',
    el(
      'form',
      {class: 'line', onsubmit: view.action(change)},
      el('label', {}, 'One every ', el('input', {name: 'interval', value: rules.interval ?? '', placeholder: 'never', size: 8, title: 'An ISO 8601 duration; empty: only when asked'})),
      el('label', {}, 'open for ', el('input', {name: 'timeout', value: rules.timeout, size: 8})),
      el('label', {}, 'keep ', el('input', {name: 'retain', type: 'number', min: 1, value: rules.retain})),
      el('button', {}, 'Change'),
    ),
  );
}

function verification(view, progress) {
  const verify = async () => {
    const {entries, cells, mismatches} = await send('POST', 'replica/verification');
    if (mismatches.length > 0) {
      throw new Error(`The database does not have what was written: ${mismatches.map(one => `${one.part} of ${one.origin}`).join(', ')}.`);
    }
    return `${count(entries, 'entry', 'entries')} and ${count(cells, 'cell')} were read, and are what was written.`;
  };
  return section(
    'What the database holds',
    el('p', {class: 'actions'}, el('button', {type: 'button', onclick: view.action(verify)}, 'Verify all of it'), el('span', {class: 'hint'}, ' reads everything; a million entries take some seconds')),
    progress.running &&
      el(
        'p',
        {},
        el('progress', {value: progress.read, max: progress.entries, 'aria-label': 'Verification'}),
        ` ${number(progress.read)} of ${count(progress.entries, 'entry', 'entries')} read`,
      ),
  );
}

function users(view, accounts) {
  const add = async event => {
    const form = event.currentTarget;
    const fields = new FormData(form);
    if (accounts.some(one => one.name === fields.get('name'))) {
      throw new Error(`${fields.get('name')} is there already; remove the user first.`);
    }
    await send('PUT', path('users', fields.get('name')), {password: fields.get('password'), roles: [fields.get('role')]});
    form.reset();
    return `${fields.get('name')} can log in at ${view.user.node} now.`;
  };
  const remove = name => async () => {
    if (!confirm(`${name} is out at once, streams included. Remove the user?`)) {
      return 'Nothing was changed.';
    }
    await call('DELETE', path('users', name));
    return 'Removed.';
  };
  return section(
    'Users',
    el('p', {class: 'hint'}, 'Each node has its own.'),
    el(
      'ul',
      {},
      accounts.map(one =>
        el(
          'li',
          {class: 'actions', 'data-key': one.name},
          el('strong', {}, one.name),
          ` ${one.roles.join(', ')} `,
          one.name !== view.user.name && el('button', {type: 'button', class: 'danger', onclick: view.action(remove(one.name))}, 'Remove …'),
        ),
      ),
    ),
    el(
      'form',
      {class: 'line', onsubmit: view.action(add)},
      el('label', {}, 'Name ', el('input', {name: 'name', required: true, autocomplete: 'off'})),
      el('label', {}, 'password ', el('input', {name: 'password', type: 'password', minlength: 12, required: true, autocomplete: 'new-password'})),
      el('label', {}, 'as ', el('select', {name: 'role'}, ROLES.map(role => el('option', {selected: role === 'parley-reader'}, role)))),
      el('button', {}, 'Add'),
    ),
  );
}

function audit(items) {
  return section(
    'Who changed what, and who was refused',
    el(
      'div',
      {class: 'scroll', tabindex: 0},
      el(
        'table',
        {},
        el('thead', {}, el('tr', {}, ['When', 'Who', 'From', 'What', 'Answer'].map(head => el('th', {scope: 'col'}, head)))),
        el(
          'tbody',
          {},
          items.map(one =>
            el(
              'tr',
              {},
              el('td', {}, time(one.time)),
              el('td', {}, one.caller ?? 'nobody knows'),
              el('td', {}, one.from),
              el('td', {}, el('code', {}, `${one.method} ${one.path}`)),
              el('td', {}, one.status, one.times > 1 && `, ${number(one.times)} times`),
            ),
          ),
        ),
      ),
    ),
  );
}
