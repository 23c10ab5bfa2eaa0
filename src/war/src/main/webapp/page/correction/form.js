/** The dialog that replaces or voids an event. */

import {path, send} from '../client.js';
import {el} from '../dom.js';
import {Numeral, isScalar} from '../statement/json.js';
import {capitalised} from '../text.js';
import {button, field, hint, input, notice} from '../ui.js';
import {jsonOf, membersOf, readContent, treeOf} from './content.js';

/** @import {Row} from '../entry.js' */
/** @import {View} from '../view.js' */
/** @import {Member, Place} from './content.js' */
/** @typedef {Place & {outcome: string, was?: string, reason?: string, detail?: string, warning?: string, corrects?: Place, replaces?: Place}} Outcome */

/** A larger payload is easier to edit as text. */
const MAX_MEMBERS = 100;

const CORRECTED = 'Someone has corrected this event since you began to edit. Copy your changes, cancel, and press Correct again.';

/** @type {(view: View, row: Row) => HTMLElement | false} */
export const correctButton = (view, row) =>
  view.user.may('parley-corrector') && Boolean(view.user.mayAppend?.(row.stream)) && button('Correct', view.action(() => open(view, row)));

/** @type {(view: View, row: Row) => Promise<void>} */
async function open(view, {stream, origin, sequence}) {
  const where = path('streams', stream, 'corrections');

  // A dry run finds the event's latest version. The event may have been corrected since the row was read, and editing the
  // row's own payload would take that correction back.
  async function latest() {
    /** @type {Outcome} */
    const state = await send('POST', `${where}?dryRun=true`, {op: 'void', origin, sequence, reason: 'dry run'});
    if (state.outcome === 'refused' || state.outcome === 'unknown') {
      throw new Error(state.detail ?? 'This node no longer has the event, so it cannot be corrected. It may have expired or been erased.');
    }
    return {state, current: await readContent(state.replaces ?? state)};
  }

  const {state, current} = await latest();
  const isVoided = state.was === 'voided';
  const content = current.isVoid && current.replaces ? await readContent(current.replaces) : current;
  const editor = content.text === undefined ? undefined : payloadEditor(content.text);

  /** @type {(form: FormData, replacement: object, query?: string) => Promise<Outcome>} */
  const correct = (form, replacement, query = '') => send('POST', where + query, {origin, sequence, reason: String(form.get('reason')).trim(), ...replacement});

  /** @param {FormData} form */
  async function replace(form) {
    const text = editor?.applied(content.text);
    const key = String(form.get('key'));
    if (!isVoided && text === content.text && key === current.key) {
      throw new Error('Nothing is changed yet. Edit a value, or press Void.');
    }
    const now = await latest();
    if (now.state.was === 'voided' && !isVoided) {
      throw new Error('Someone has voided this event since you began to edit. Cancel, and check why.');
    }
    const replacement = {op: 'replace', text: now.current.isVoid ? text : editor?.applied(now.current.text), ...(key !== current.key && {key: key || null})};
    const trial = await correct(form, replacement, '?dryRun=true');
    if (trial.outcome === 'refused' && !('key' in replacement) && (await correct(form, {...replacement, key: key || null}, '?dryRun=true')).outcome !== 'refused') {
      // The node only wants to know whether the customer is another one.
      await view.confirm('Keep the customer', [notice('warning', `You have changed a value that names the customer, but the event would stay with “${key}”.`), hint('To move it to another customer, press Cancel and change Key too.')]);
      Object.assign(replacement, {key: key || null});
    } else if (trial.warning) {
      await view.confirm('Replace anyway', [notice('warning', capitalised(trial.warning)), hint('Press Cancel to change it.')]);
    }
    await correct(form, replacement);
    return 'The event is replaced. Totals follow in a moment.';
  }

  /** @param {FormData} form */
  async function makeVoid(form) {
    await correct(form, {op: 'void'});
    return 'The event is voided, and no longer counts.';
  }

  if (isVoided && !editor) {
    throw new Error('This event is voided already. The page cannot replace it, because it has no text to edit.');
  }
  const history = isVoided ? 'This event is voided. Replacing it makes it count again.' : 'This event has been corrected before. The form shows what counts now.';
  const parts = [
    hint('The original stays in the log. If a statement has billed it, the next supplement has the credit.'),
    state.was !== 'original' && notice('info', history, state.reason && ` The reason was “${state.reason}”.`),
    editor ? [editor.element, field('Key', input('key', {value: current.key, required: false}), 'Whom the entry belongs to. It follows the stream’s customer column, if there is one.')] : el('p', {}, 'The payload is binary, so the page can only void it.'),
    field('Reason', input('reason', {maxlength: 512}), 'Readers see it with your name.'),
  ];
  const form = {title: 'Correct entry', verb: editor ? 'Replace' : 'Void', danger: !editor, content: parts};
  let voiding = !editor;
  const dialog = view.dialog(form, data => (voiding ? makeVoid(data) : replace(data)));
  if (editor && !isVoided) {
    // The Void button submits the same form, so that the reason is required and an error is shown in place.
    const onclick = () => {
      voiding = true;
      dialog.querySelector('form')?.requestSubmit();
      voiding = false;
    };
    dialog.querySelector('form > .toolbar')?.prepend(button('Void', onclick, {class: 'danger apart'}));
  }
}

/**
 * A field for each member of a JSON payload, or one for the whole text.
 * @param {string} original
 */
function payloadEditor(original) {
  const element = el('div', {class: 'stack members'});
  const isJson = treeOf(original) !== undefined;
  const members = membersOf(treeOf(original));
  let read = (/** @type {string} */ base) => base;

  /** @param {string} text */
  function asText(text) {
    const area = el('textarea', {name: 'payload', rows: 10, required: true, spellcheck: 'false'}, text);
    // A text area normalises line ends. That alone must not count as an edit.
    const shown = area.value;
    element.replaceChildren(field('Payload', area));
    read = base => {
      const edited = area.value === shown ? text : area.value;
      if (base !== original && edited !== original && edited !== base) {
        throw new Error(CORRECTED);
      }
      return edited === original ? base : edited;
    };
    area.focus();
  }

  if (members.length === 0 || members.length > MAX_MEMBERS) {
    asText(original);
  } else {
    const controls = members.map(({value}) =>
      /[\r\n]/.test(String(value)) ? el('textarea', {rows: 2}, String(value)) : el('input', {value: String(value), autocomplete: 'off', spellcheck: 'false'}),
    );
    const shown = controls.map(control => control.value);
    const isEdited = (/** @type {number} */ i) => controls[i].value !== shown[i];
    read = base => {
      const tree = treeOf(base);
      const present = membersOf(tree);
      for (const [i, {label}] of members.entries()) {
        const member = base === original ? present[i] : present.find(one => one.label === label);
        if (isEdited(i)) {
          if (!member) {
            throw new Error(CORRECTED);
          }
          member.set(typed(member, controls[i].value));
        }
      }
      return controls.some((_, i) => isEdited(i)) ? jsonOf(tree) : base;
    };
    const whole = () => {
      try {
        asText(read(original));
      } catch {
        // An edit does not fit its member's type. Show the original JSON, in which the user can change the type.
        asText(original);
      }
    };
    element.oninput = () => controls.forEach((control, i) => control.classList.toggle('edited', isEdited(i)));
    element.append(el('div', {class: 'fields'}, members.map(({label}, i) => field(label, controls[i]))), el('div', {}, button('Edit as JSON', whole)));
  }

  /** @param {string} [base] the payload to which the edits are applied */
  function applied(base) {
    if (base === undefined) {
      throw new Error(CORRECTED);
    }
    const edited = read(base);
    if (isJson && edited !== base && treeOf(edited) === undefined) {
      throw new Error('The payload is no longer valid JSON. Check the quotes, commas and brackets that you have edited.');
    }
    return edited;
  }
  return {element, applied};
}

/**
 * A typed text as a value of the member's own type.
 * @type {(member: Member, text: string) => unknown}
 */
function typed({label, value}, text) {
  if (typeof value === 'string') {
    return text;
  }
  const parsed = treeOf(text);
  if (value instanceof Numeral && !(parsed instanceof Numeral)) {
    throw new Error(`${label}: “${text}” is not a number. Write it like 1234.50.`);
  }
  return parsed === null || isScalar(parsed) ? parsed : text;
}
