/** The dialog that fetches a statement's file for one key, and verifies it in the browser. */

import {call, path} from '../client.js';
import {el, show} from '../dom.js';
import {order} from '../formula/exact.js';
import {save} from '../payload.js';
import {asDecimal} from '../statement/decimal.js';
import {verifyStatement} from '../statement/report.js';
import {paced, verdict} from '../tlog/verdict.js';
import {trustButton, trusted} from '../trust.js';
import {button, checkbox, hint, toolbar} from '../ui.js';
import {messageOf} from '../view.js';
import {readFile, saveFile} from '../views/views/requests.js';
import {showsPayloads} from './names.js';

/** @import {Statement} from '../views/views/marks.js' */
/** @import {Portal} from './main.js' */
/** @typedef {{key: string, entries: number, values: Record<string, string | null>}} ShownLine */

/** Each entry adds about 2 kB to the file, so more entries than this are downloaded only if the user asks. */
const MANY_ENTRIES = 20_000;

/** A view shortens a longer key, so the signed key then differs from the link's. */
const LONG_KEY = 512;

/** @type {(one: string, other: string) => boolean} numbers compare by value */
function isSame(one, other) {
  const [first, second] = [asDecimal(one), asDecimal(other)];
  return first && second ? order(first, second) === 0 : one === other;
}

function savedKeys() {
  try {
    return trusted();
  } catch {
    // A browser may deny its storage to a page in a frame.
    return null;
  }
}

/** @type {(portal: Portal, statement: Statement, line: ShownLine, name: string) => void} */
export function verify({tab, view, scope, issuer = 'the issuer'}, statement, line, name) {
  const {key, entries} = line;
  const result = el('div', {class: 'stack'});
  const hasEntries = showsPayloads(scope);
  const chosen = {withEntries: hasEntries && entries <= MANY_ENTRIES, requireSites: false};
  let ending = new AbortController();
  /** @type {{content: Blob, withEntries: boolean} | undefined} */
  let file;

  const issuersKeys = async () => (await call('GET', path('views', view, 'policy'), {signal: tab.signal})).text();

  /** @type {(signal: AbortSignal, progress: (text: string) => unknown) => Promise<Blob>} */
  async function fetched(signal, progress) {
    const {withEntries} = chosen;
    if (file?.withEntries !== withEntries) {
      file = {withEntries, content: await readFile(statement, key, withEntries ? 'entries' : undefined, progress, signal)};
    }
    return file.content;
  }

  /**
   * Whether the file's readable figures are those on the screen. The verifier only compares them with the signed ones, so the valid
   * file of another statement would pass it.
   * @param {Statement & ShownLine} claimed
   */
  const isShown = claimed =>
    claimed.view === view &&
    claimed.period === statement.period &&
    claimed.number === statement.number &&
    (claimed.key === key || key.length > LONG_KEY) &&
    claimed.entries === entries &&
    Object.entries(line.values).every(([value, shown]) => shown === null || isSame(shown, claimed.values[value] ?? ''));

  async function run() {
    ending.abort();
    ending = new AbortController();
    const signal = AbortSignal.any([tab.signal, ending.signal]);
    const draw = (/** @type {unknown} */ content) => signal.aborted || show(result, content);
    draw(verdict('neutral', 'Verifying…'));
    try {
      const saved = savedKeys();
      const [content, keys] = await Promise.all([fetched(signal, text => draw(verdict('neutral', 'Downloading…', text))), saved ?? issuersKeys()]);
      const text = await content.text();
      if (!isShown(JSON.parse(text))) {
        draw(verdict('bad', 'Verification failed', 'The signed statement differs from the one that this page shows. Reload the page, and tell the issuer if it still does.'));
        return;
      }
      draw(await verifyStatement(text, keys, {requireSites: chosen.requireSites, trusted: saved !== null, progress: paced(draw, signal)}));
    } catch (failure) {
      draw(verdict('warning', 'Not checked', messageOf(failure)));
    }
  }

  /** @type {(label: string, name: keyof typeof chosen) => HTMLElement} */
  function option(label, name) {
    /** @param {{target: HTMLInputElement}} event */
    function onchange(event) {
      chosen[name] = event.target.checked;
      run();
    }
    return checkbox(label, {name, checked: chosen[name], onchange});
  }

  const saving = (/** @type {boolean} */ compressed) =>
    tab.action(async () => saveFile(statement, await fetched(tab.signal, text => tab.toast('good', `Downloading… ${text}`)), compressed));

  const title = `Verify ${name}`;
  const independently = el(
    'div',
    {class: 'stack'},
    hint(`Confirm the public keys with their owners, and save them under Trusted keys. This page also comes from ${issuer}, so an auditor should download both files, and check them with the command “parley verify”.`),
    hasEntries && option('Require a site’s signature for every entry', 'requireSites'),
    toolbar(
      trustButton(tab, run),
      button('Download keys', tab.action(async () => save(await issuersKeys(), `${view}.policy`))),
      button('Download signed file', saving(false)),
      button('Download it as .gz', saving(true)),
    ),
  );
  const dialog = tab.modal(
    title,
    el(
      'div',
      {class: 'form receipt'},
      el('div', {}, el('h2', {tabindex: -1, autofocus: true}, title), hint(`Your browser checks the digital signatures of this statement${hasEntries ? ' and its entries, and adds the entries up again' : ''}.`)),
      hasEntries && entries > MANY_ENTRIES && option('Check every entry too, which is a large download', 'withEntries'),
      result,
      el('details', {}, el('summary', {}, 'Check it independently'), independently),
      toolbar(button('Close', () => dialog.close(), {class: 'primary'})),
    ),
  );
  dialog.addEventListener('close', () => ending.abort());
  run();
}
