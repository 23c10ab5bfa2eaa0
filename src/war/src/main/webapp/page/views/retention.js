/** Showing and changing the retention, hard limit, archive policy and ban on erasure of a stream or a pattern. */

import {Refusal, get, path, send} from '../client.js';
import {confirming} from '../confirming.js';
import {el} from '../dom.js';
import {count, exactSize, parseSize, seconds, size} from '../text.js';
import {button, checkbox, field, hint, input, notice} from '../ui.js';

/** @import {View} from '../view.js' */
/** @typedef {{age?: string, entries?: number, bytes?: number}} Limits */
/** @typedef {'retention' | 'hardLimit' | 'archive'} Group */
/** @typedef {{policyFrom?: string, lockedBy?: string, inherit?: boolean, policyConflict?: boolean}} Inheritance */
/** @typedef {Inheritance & {name: string, retention?: Limits, hardLimit?: Limits, archive?: Limits, erasable: boolean, correctable?: boolean}} Policy */

/** Checked here, because a name such as ".." would change the request's path. */
const NAME_OR_PATTERN = /^(([\w-]+|\*)\.)*([\w-]+|\*\*?)$/;

const TIME_UNITS = {d: 86_400, h: 3600, m: 60, s: 1};

/**
 * In the largest unit that needs no rounding.
 * @param {string} age ISO 8601
 */
function ageText(age) {
  const value = seconds(age);
  const unit = Object.entries(TIME_UNITS).find(([, length]) => value % length === 0);
  return unit ? `${value / unit[1]}${unit[0]}` : age;
}

const PARSERS = {age: String, entries: Number, bytes: parseSize};

/** @type {(limits?: Limits) => Record<string, string | undefined>} */
const fieldValues = ({age, entries, bytes} = {}) => ({
  age: age && ageText(age),
  entries: entries?.toString(),
  bytes: bytes === undefined ? undefined : exactSize(bytes),
});

/** @param {Limits} [limits] */
export const limitsText = ({age, entries, bytes} = {}) =>
  [age && ageText(age), entries !== undefined && count(entries, 'entry', 'entries'), bytes !== undefined && size(bytes)].filter(Boolean).join(' · ');

/** @param {Policy} policy */
export const hasOwnLimits = ({policyFrom, inherit, retention, hardLimit, archive}) => !policyFrom && Boolean(inherit === false || retention || hardLimit || archive);

/**
 * Which pattern's policy applies, if any.
 * @param {Inheritance} policy
 */
export function policySource({policyFrom, inherit, policyConflict}) {
  if (policyConflict) {
    return hint(`No limits apply: ${policyFrom ? `the policy of ${policyFrom}` : 'its policy'} was deleted while a wider one changed. Delete it again to confirm.`);
  }
  return policyFrom ? hint(`Policy of ${policyFrom}`) : inherit === false && hint('Exempt from the limits of patterns');
}

/**
 * The policies by pattern in a page of streams.
 * @type {(page: {policies?: (Omit<Policy, 'name'> & {pattern: string})[]}) => Policy[]}
 */
export const patternsIn = ({policies = []}) => policies.map(one => ({...one, name: one.pattern}));

/** @type {(policy: Policy, group: Group, title: string, help: string) => HTMLElement} */
function limitFields(policy, group, title, help) {
  const values = fieldValues(policy[group]);
  /** @type {(name: string, attributes?: object) => HTMLElement} */
  const limit = (name, attributes) => input(`${group}.${name}`, {value: values[name], required: false, ...attributes});
  return el(
    'div',
    {class: 'limits', role: 'group', 'aria-label': title},
    el('h3', {}, title),
    hint(help),
    el(
      'div',
      {class: 'fields'},
      field('Age', limit('age'), 'Such as 30d or 12h'),
      field('Entries', limit('entries', {type: 'number', min: 1})),
      field('Size', limit('bytes'), 'Such as 10 GB'),
    ),
  );
}

/**
 * Only the edited limits, so that another administrator's changes stay.
 * @type {(form: FormData, policy: Policy, group: Group) => object | undefined}
 */
function limitChanges(form, policy, group) {
  const before = fieldValues(policy[group]);
  const changes = Object.entries(PARSERS).flatMap(([name, parse]) => {
    const text = String(form.get(`${group}.${name}`)).trim();
    return text === (before[name] ?? '') ? [] : [[name, text ? parse(text) : null]];
  });
  return changes.length > 0 ? Object.fromEntries(changes) : undefined;
}

/** @type {(view: View, policy: Policy, onSaved: () => void) => void} */
export function editPolicy(view, policy, onSaved) {
  const {name, erasable, correctable = true, policyFrom} = policy;
  const isPattern = name.includes('*');
  const content = [
    el('p', {}, 'A limit applies to the oldest entries, on all nodes. An empty field sets no limit.'),
    isPattern && el('p', {}, 'These limits apply to each matching stream, also a future one, unless it or a more specific pattern has its own.'),
    policyFrom && notice('info', `This is the policy of ${policyFrom}. If you change a limit, ${name} keeps its own copy of all of them.`),
    limitFields(policy, 'retention', 'Retention', 'Drops entries, archived ones too, unless a peer, a consumer group or a kept state still needs them.'),
    limitFields(policy, 'hardLimit', 'Hard limit', 'Drops entries even if they are still needed.'),
    limitFields(policy, 'archive', 'Archive after', 'Moves entries to the archive, where they stay readable.'),
    !isPattern && hasOwnLimits(policy) && checkbox('Drop these limits, and follow the patterns', {name: 'inherit'}),
    checkbox('Forbid erasure permanently', {name: 'forbid', checked: !erasable, disabled: !erasable}),
    checkbox('Forbid corrections', {name: 'uncorrectable', checked: !correctable}),
  ];
  view.dialog({title: `Retention of ${name}`, verb: 'Save', content}, async form => {
    const patch = {
      retention: limitChanges(form, policy, 'retention'),
      hardLimit: limitChanges(form, policy, 'hardLimit'),
      archive: limitChanges(form, policy, 'archive'),
      erasable: form.has('forbid') ? false : undefined,
      correctable: form.has('uncorrectable') === correctable ? !correctable : undefined,
      inherit: form.has('inherit') || undefined,
    };
    if (Object.values(patch).every(change => change === undefined)) {
      return 'Nothing changed.';
    }
    if (form.has('forbid')) {
      await view.confirm('Forbid erasure', warning(`Nobody will ever be able to erase entries of ${name}.`, 'Retention still applies.'));
    }
    const {warnings} = await changePolicy(view, 'PATCH', name, patch);
    onSaved();
    if (warnings) {
      return view.toast('warning', `Saved the ${warnings.join('. ')}.`);
    }
    return `Saved the retention of ${name}.`;
  });
}

/** @type {(effect: string, detail: string) => HTMLElement} */
const warning = (effect, detail) => notice('warning', el('strong', {}, effect), el('p', {}, `${detail} This cannot be undone.`));

/**
 * Asks first if the change drops entries.
 * @type {(view: View, method: string, name: string, patch?: object) => Promise<{warnings?: string[]}>}
 */
export function changePolicy(view, method, name, patch) {
  return confirming(view, 'Drop entries', path('streams', name), where => send(method, where, patch));
}

/**
 * What applies to a stream or a pattern that the node does not know yet. A change starts from these limits.
 * @type {(view: View, name: string) => Promise<Policy>}
 */
async function inherited(view, name) {
  const page = await get(`streams?${new URLSearchParams({stream: name, limit: '1'})}`, {signal: view.signal});
  const wider = patternsIn(page).filter(one => covers(one.name.split('.'), name.split('.')));
  const source = wider.find(hasOwnLimits);
  return {...source, name, policyFrom: source?.name, erasable: wider.every(one => one.erasable), correctable: wider.every(one => one.correctable !== false)};
}

/** @type {(wider: string[], tokens: string[]) => boolean} */
const covers = (wider, tokens) =>
  (wider.at(-1) === '**' ? tokens.length >= wider.length : tokens.length === wider.length) &&
  wider.every((token, i) => token === '**' || token === tokens[i] || (token === '*' && tokens[i] !== '**'));

/**
 * Asks for the stream's name, since one without entries is not listed.
 * @type {(view: View, onSaved: () => void) => HTMLElement}
 */
export function policyButton(view, onSaved) {
  function open() {
    const content = field('Stream or pattern', input('stream'), 'Such as orders or audit.*. The streams need not have entries yet.');
    view.dialog({title: 'Set retention', verb: 'Continue', content}, async form => {
      const name = String(form.get('stream')).trim();
      if (!NAME_OR_PATTERN.test(name)) {
        throw new Error(`“${name}” is not a stream name or a pattern. Use A-Z, a-z, 0-9, _ and - between dots, * for one part, or a final ** for the rest.`);
      }
      const policy = await get(path('streams', name), {signal: view.signal}).catch(failure =>
        failure instanceof Refusal && failure.status === 404 ? inherited(view, name) : Promise.reject(failure),
      );
      // After this dialog has closed, so that the next one returns the focus to the button.
      setTimeout(() => editPolicy(view, {...policy, name}, onSaved));
    });
  }
  return button('Set retention', open, {class: 'primary'});
}
