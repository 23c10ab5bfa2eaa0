/** The dialog that verifies a statement file or a receipt from the user's disk, without any request. */

import {el, show} from './dom.js';
import {order, rounded} from './formula/exact.js';
import {Unsupported} from './proof.js';
import {isDifference, signedParts} from './statement/credits.js';
import {asDecimal, plain} from './statement/decimal.js';
import {checkStatement} from './statement/file.js';
import {count, number} from './text.js';
import {labelOf} from './tlog/note.js';
import {Policy} from './tlog/policy.js';
import {verifyReceipt} from './tlog/receipt.js';
import {trustButton, trusted} from './trust.js';
import {button, facts, field, hint, toolbar} from './ui.js';
import {entryFacts, section, verdict, witnessList} from './verify.js';
import {messageOf} from './view.js';

/** @import {SignedValue} from './statement/definition.js' */
/** @import {Checked, Line, Progress} from './statement/file.js' */
/** @import {Proved} from './tlog/receipt.js' */
/** @import {View} from './view.js' */

const TITLE = 'Verify a file';

/** A long check lets the browser draw, and handle input, this often. */
const SLICE_MILLIS = 50;

/** @param {View} view */
export const verifyFileButton = view => button(TITLE, () => open(view));

/** @param {View} view */
function open(view) {
  const chooser = el('input', {type: 'file', onchange: run});
  const result = el('div', {class: 'stack'});
  let ending = new AbortController();

  async function run() {
    ending.abort();
    ending = new AbortController();
    const {signal} = ending;
    const draw = (/** @type {unknown} */ content) => signal.aborted || show(result, content);
    const [file] = chooser.files;
    const keys = trusted();
    if (!file || !keys) {
      draw(file && verdict('warning', 'Not checked', 'Press Trusted keys, and enter the keys or the policy that you have from the nodes’ operator.'));
      return;
    }
    let paused = performance.now();
    /** @type {Progress} */
    const progress = async (done, all) => {
      signal.throwIfAborted();
      // A hidden tab delays its timers, and has nothing to draw.
      if (performance.now() - paused > SLICE_MILLIS && !document.hidden) {
        draw(verdict('neutral', 'Verifying…', `${number(done)} of ${count(all, 'entry', 'entries')}`));
        await new Promise(resolve => setTimeout(resolve));
        paused = performance.now();
      }
    };
    draw(verdict('neutral', 'Verifying…'));
    try {
      const text = await file.text().catch(() => Promise.reject(new Unsupported('The browser cannot read the file. Choose it again, or use parley verify.')));
      draw(await check(text, await Policy.parse(keys), progress));
    } catch (failure) {
      const unchecked = failure instanceof Unsupported;
      draw(verdict(unchecked ? 'warning' : 'bad', unchecked ? 'Not checked' : 'Verification failed', messageOf(failure)));
    }
  }

  // Otherwise a file that was changed and is chosen again would keep its old verdict.
  chooser.onclick = () => {
    chooser.value = '';
    run();
  };
  const content = el(
    'div',
    {class: 'form receipt'},
    el('h2', {}, TITLE),
    field('Statement file or receipt', chooser, 'It is checked in this browser, and sent nowhere.'),
    result,
    hint(`This page’s code comes from ${location.host}. For an independent check, use parley verify.`),
    toolbar(trustButton(view, run), button('Close', () => dialog.close(), {class: 'primary'})),
  );
  const dialog = view.modal(TITLE, content);
  dialog.addEventListener('close', () => ending.abort());
}

/** @type {(text: string, policy: Policy, progress: Progress) => Promise<unknown[]>} */
async function check(text, policy, progress) {
  if (/^\s*\{/.test(text)) {
    return statementReport(await checkStatement(text, policy, progress));
  }
  const proved = await verifyReceipt(text, policy);
  const {payload} = proved.entry;
  return [
    verdict('good', 'Verified with your trusted keys', `This ${payload ? 'entry, with its payload,' : 'entry’s header'} is in the signed log.`),
    section('Entry', entryFacts(proved.entry), payload && el('pre', {tabindex: 0}, new TextDecoder().decode(payload))),
    signatures(proved),
  ];
}

/** @param {Proved} proved */
const signatures = ({signers}) => section('Signatures', facts({Key: el('code', {}, labelOf(signers.key))}), witnessList(signers));

/** @param {Checked} checked */
function statementReport(checked) {
  const {opening, line, final, proved, id, opened} = checked;
  const {text, gaps} = recountText(checked);
  const title = gaps.length > 0 ? 'Partly verified' : 'Verified with your trusted keys';
  return [
    verdict(
      final && gaps.length === 0 ? 'good' : 'warning',
      final ? title : `${title}, but provisional`,
      'The nodes signed this line.',
      text,
      ...gaps,
      !final && 'The file has no seal, so another statement may still supersede this one.',
      'This does not prove that no entry was left out. Only recomputing the whole statement does.',
    ),
    section(
      'Statement',
      facts({
        View: opening.view,
        Period: opening.period,
        Number: opening.number > 1 ? `${opening.number}, a supplement` : opening.number,
        From: opening.start,
        Until: opening.end,
        Status: final ? 'Final' : 'Provisional',
        Key: line.key ?? 'None',
        Entries: `${number(line.entries)}${line.credited ? ' billed' : ''}`,
        ...(line.credited && {Credited: `${count(line.credited, 'entry', 'entries')} that earlier statements have billed`}),
        ID: el('code', {}, id),
        Opened: opened,
      }),
    ),
    section('Values', facts(Object.fromEntries(Object.keys(line.values).map(name => [name, valueText(line, name, opening.definition.values?.[name])])))),
    signatures(proved),
  ];
}

/** @type {(line: Line, name: string, how?: SignedValue) => string} a difference is followed by its parts */
function valueText(line, name, how = {}) {
  const text = figure(line.values[name], how);
  const parts = signedParts(line, name, Object.keys(how).find(isDifference) ?? '');
  return parts ? `${text} (${parts[0] ?? 'nothing'} billed, ${parts[1] ?? 'nothing'} credited)` : text;
}

/** @type {(signed: string | null, how?: SignedValue) => string} a figure that was rounded for display is followed by the signed one */
function figure(signed, {unit, decimals} = {}) {
  if (signed === null) {
    return '–';
  }
  const exact = asDecimal(signed);
  const shown = exact && typeof decimals === 'number' ? rounded(exact, decimals) : undefined;
  const isRounded = exact && shown && order(shown, exact) !== 0;
  return [shown ? plain(shown) : signed, unit, isRounded && `(rounded from ${signed})`].filter(Boolean).join(' ');
}

/** @type {(checked: Checked) => {text?: string, gaps: string[]}} what is known of the entries, and what is not */
function recountText({line, recount}) {
  if (!recount) {
    return {text: 'The file has no entries, so the totals were not added up again.', gaps: []};
  }
  const {absent, undated, uncheckedLatest, uncheckedUnique} = recount;
  const {entries, credited = 0} = line;
  const all = [(entries > 0 || credited === 0) && count(entries, 'entry', 'entries'), credited > 0 && count(credited, 'credit', 'credits')].filter(Boolean).join(' and ');
  const gaps = [];
  if (absent > 0) {
    gaps.push(`The file lacks ${number(absent)} of the line’s ${all}, so the totals were not added up again. Erased and expired entries are left out of a file.`);
  } else if (uncheckedUnique.length > 0) {
    gaps.push(`Not checked: ${uncheckedUnique.join(', ')}. A supplement counts only the unique values that no earlier statement has.`);
  }
  if (undated > 0) {
    const latest = uncheckedLatest.length > 0 ? `, nor which is the latest for ${uncheckedLatest.join(', ')}` : '';
    gaps.push(`This page cannot read the time of ${count(undated, 'entry', 'entries')}, so it has not checked the period${latest}. The command parley verify does that.`);
  }
  const others = uncheckedUnique.length + uncheckedLatest.length > 0 ? ', except for the values named below' : '';
  return {text: absent > 0 ? undefined : `Adding up its ${all} again gives the same totals${others}.`, gaps};
}
