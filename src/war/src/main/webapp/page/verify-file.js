/** The dialog that verifies a statement file or a receipt from the user's disk, without any request. */

import {el, show} from './dom.js';
import {Unsupported} from './proof.js';
import {verifyStatement} from './statement/report.js';
import {Policy} from './tlog/policy.js';
import {verifyReceipt} from './tlog/receipt.js';
import {failed, paced, section, signatures, verdict} from './tlog/verdict.js';
import {trustButton, trusted} from './trust.js';
import {button, field, hint, toolbar} from './ui.js';
import {entryFacts} from './verify.js';

/** @import {Progress} from './statement/file.js' */
/** @import {View} from './view.js' */

const TITLE = 'Verify a file';

/** @param {View} view */
export const verifyFileButton = view => button(TITLE, () => open(view));

/** @param {View} view */
function open(view) {
  const chooser = el('input', {type: 'file', onchange: run});
  const required = el('input', {type: 'checkbox', name: 'requireSites', onchange: run});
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
    draw(verdict('neutral', 'Verifying…'));
    try {
      const text = await textOf(file).catch(() => Promise.reject(new Unsupported('The browser cannot read the file. Choose it again, or use parley verify.')));
      draw(await check(text, keys, required.checked, paced(draw, signal)));
    } catch (failure) {
      draw(failed(failure));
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
    el('label', {class: 'checkbox'}, required, 'Require a site’s signature for every entry'),
    result,
    hint(`This page’s code comes from ${location.host}. For an independent check, use parley verify.`),
    toolbar(trustButton(view, run), button('Close', () => dialog.close(), {class: 'primary'})),
  );
  const dialog = view.modal(TITLE, content);
  dialog.addEventListener('close', () => ending.abort());
}

/** @param {Blob} file which may be compressed with gzip */
async function textOf(file) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  return (first === 0x1f && second === 0x8b ? await new Response(file.stream().pipeThrough(new DecompressionStream('gzip'))).blob() : file).text();
}

/** @type {(text: string, keys: string, requireSites: boolean, progress: Progress) => Promise<unknown>} */
async function check(text, keys, requireSites, progress) {
  if (/^\s*\{/.test(text)) {
    return verifyStatement(text, keys, {requireSites, trusted: true, progress});
  }
  if (requireSites) {
    throw new Unsupported('A site’s signature can be required only of a statement file, and this file is not one. Untick that box to check a receipt.');
  }
  const proved = await verifyReceipt(text, await Policy.parse(keys));
  const {payload} = proved.entry;
  return [
    verdict('good', 'Verified with your trusted keys', `This ${payload ? 'entry, with its payload,' : 'entry’s header'} is in the signed log.`),
    section('Entry', entryFacts(proved.entry), payload && el('pre', {tabindex: 0}, new TextDecoder().decode(payload))),
    signatures(proved),
  ];
}
