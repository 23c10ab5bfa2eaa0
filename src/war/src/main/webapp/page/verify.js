/** The dialog that fetches an entry's receipt and verifies it in this browser. */

import {Refusal, Silence, call, get, path} from './client.js';
import {el, show} from './dom.js';
import {save} from './payload.js';
import {Unsupported, hex} from './proof.js';
import {capitalised, count, number, size} from './text.js';
import {equal} from './tlog/bytes.js';
import {LOG_KEY, labelOf, parseKey} from './tlog/note.js';
import {Policy} from './tlog/policy.js';
import {verifyReceipt} from './tlog/receipt.js';
import {compare} from './tlog/shown.js';
import {section, verdict, witnessList} from './tlog/verdict.js';
import {nodePolicy, trustButton, trusted} from './trust.js';
import {button, facts, hint, toolbar} from './ui.js';
import {messageOf} from './view.js';

/** @import {Proved, ProvedEntry} from './tlog/receipt.js' */
/** @import {Shown} from './tlog/shown.js' */
/** @import {View} from './view.js' */
/** @import {NodeKeys, SignedLog} from './views/tlog.js' */

/** @type {(view: View, shown: Shown) => HTMLElement} */
export const verifyButton = (view, shown) => button('Verify', () => verifyEntry(view, shown));

/** @type {(view: View, shown: Shown) => void} */
export function verifyEntry(view, shown) {
  const {origin, sequence} = shown;
  const title = `Verify entry ${number(sequence)}`;
  const content = el('div', {class: 'form receipt'});
  let attempts = 0;

  /** @type {(result: unknown, receipt?: string) => void} */
  function draw(result, receipt) {
    show(
      content,
      // The title takes the focus, or a small screen would scroll past the verdict to the buttons.
      el('h2', {tabindex: -1, autofocus: true}, title),
      el('div', {class: 'stack'}, result),
      hint(`This page’s code comes from ${view.user.node} too. For an independent check, download the receipt and verify it offline.`),
      toolbar(
        trustButton(view, run),
        button('Verify again', run),
        button('Download receipt', () => receipt && save(receipt, `${origin}-${sequence}.tlog-proof`), {disabled: !receipt}),
        button('Close', () => dialog.close(), {class: 'primary'}),
      ),
    );
  }

  async function run() {
    const attempt = ++attempts;
    draw(verdict('neutral', 'Verifying…', 'A new entry takes a few seconds to be signed.'));
    let receipt;
    let result;
    try {
      receipt = await (await call('GET', path('log', 'entries', origin, sequence, 'receipt'), {signal: view.signal})).text();
      result = await check(receipt, shown, view.user.node);
    } catch (failure) {
      const unchecked = receipt === undefined || [Refusal, Silence, Unsupported].some(type => failure instanceof type);
      result = verdict(unchecked ? 'warning' : 'bad', unchecked ? 'Not checked' : 'Verification failed', capitalised(messageOf(failure)));
    }
    if (attempt === attempts) {
      draw(result, receipt);
    }
  }

  run();
  const dialog = view.modal(title, content);
}

/** @type {(receipt: string, shown: Shown, node: string) => Promise<HTMLElement[]>} */
async function check(receipt, shown, node) {
  const own = trusted();
  const proved = await verifyReceipt(receipt, await Policy.parse(own ?? (await nodePolicy())));
  const {entry, head, signers} = proved;
  const warning = compare(entry, shown);
  return [
    verdict(
      own && !warning ? 'good' : 'warning',
      warning ? 'Partly verified' : own ? 'Verified with your trusted keys' : `Verified only with keys from ${node}`,
      warning ?? `This ${entry.payload ? 'entry, with its payload,' : 'entry’s header'} is in the signed log.`,
      !own && `This is weaker than using keys that you trust: ${node} supplied both the receipt and the keys. To confirm the keys, get them from the nodes’ operators, and save them under Trusted keys.`,
    ),
    section('Entry', entryFacts(entry)),
    section(
      'Signed head',
      facts({
        'Signed by': await signerOf(proved, node).catch(() => 'Its writer or a custodian'),
        Covers: count(Number(head.size), 'entry', 'entries'),
        Key: el('code', {}, labelOf(signers.key)),
        Root: el('code', {}, hex(head.root)),
      }),
    ),
    section('Witnesses', witnessList(signers)),
  ];
}

/** @param {ProvedEntry} entry */
export const entryFacts = entry =>
  facts({
    Origin: el('code', {}, entry.origin),
    Sequence: number(entry.sequence),
    Timestamp: entry.timestamp,
    Stream: entry.stream,
    Key: entry.key,
    Writer: entry.writer,
    ID: entry.id,
    Source: entry.source,
    'Source sequence': entry.sourceSequence,
    'Copy of': entry.copyOf,
    Type: entry.mediaType,
    Payload: `${size(entry.size)}${entry.payload ? '' : ', not in this receipt'}`,
  });

/**
 * A node's key signs only as a writer. The key of a single log does not say whose it is, so the node is asked.
 * @type {(proved: Proved, node: string) => Promise<string>}
 */
async function signerOf({entry, signers}, node) {
  const [writer] = entry.origin.split('~');
  const asWriter = `${writer}, the log’s writer`;
  if (signers.byNodeKey) {
    return asWriter;
  }
  const isSigner = async (/** @type {string} */ vkey) => equal((await parseKey(vkey, LOG_KEY)).publicKey, signers.key.publicKey);
  const log = await signedLog(entry.origin);
  if (log && (await isSigner(log.vkey))) {
    return `${log.role === 'writer' ? asWriter : `${log.signer} as custodian: it vouches for holding the log, not for writing it`} (says ${node})`;
  }
  for (const keys of /** @type {NodeKeys[]} */ ((await get('tlog/keys')).items)) {
    if (keys.node === writer && (await isSigner(keys.log))) {
      return `${asWriter} (says ${node})`;
    }
  }
  return `A custodian, or a key of ${writer} that ${node} does not know`;
}

/** @type {(origin: string, after?: string) => Promise<SignedLog | undefined>} */
async function signedLog(origin, after) {
  /** @type {{items: SignedLog[], next?: string}} */
  const {items, next} = await get(`tlog?${new URLSearchParams({limit: '1000', ...(after && {after})})}`);
  return items.find(log => log.origin === origin) ?? (next ? signedLog(origin, next) : undefined);
}
