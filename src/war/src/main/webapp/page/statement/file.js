/**
 * Verifies a customer's statement file. It makes no request, and must agree with `parley verify`.
 *
 * A statement is a series of signed log entries: an "opening" with the period and the view's definition, a "line" with the totals of
 * each key, and a "seal" once the statement is final. The file has the receipts of the opening, of one line and of the seal, and
 * repeats their figures in readable members. It may also have the receipts of the entries that the line bills, and of those that it
 * credits because they were corrected after an earlier statement billed them.
 *
 * The check verifies each receipt, compares the readable figures with the signed ones, and then adds the entries up again.
 */

import {Mismatch, Unsupported} from '../proof.js';
import {verifyReceipt} from '../tlog/receipt.js';
import {CreditSigners} from './causes.js';
import {correctionIn, replacementIn} from './correction.js';
import {difference, isDifference, signedParts} from './credits.js';
import {RULES, measuresOf} from './definition.js';
import {Distinct} from './distinct.js';
import {isSame, parseJson, shown} from './json.js';
import {STATEMENT_WRITER, readerOf} from './reading.js';
import {Shares} from './shares.js';
import {SignerCounts} from './signers.js';
import {parseEventTime} from './time.js';

/** @import {Policy} from '../tlog/policy.js' */
/** @import {Proved} from '../tlog/receipt.js' */
/** @import {Parts} from './credits.js' */
/** @import {Signed} from './definition.js' */
/** @typedef {Pick<Policy, 'verify'>} Verifier */
/** @typedef {Proved & {json: Map<string, unknown>}} SignedRecord */
/** @typedef {{view: string, period: string, number: number, start: string, end: string, reading?: number, definition: Signed & {'rules of a later release'?: unknown}}} Opening */
/** @typedef {{stream: string, site?: string, entries: number, values: Record<string, string | null>}} Group */
/** @typedef {Pick<Group, 'entries' | 'values'> & Pick<Opening, 'view' | 'period' | 'number'> & {key: string | null, detail: string, groups: Group[], credited?: number, credits?: Group[]}} Line */
/** @typedef {(done: number, all: number) => Promise<void>} Progress is awaited after each entry, and may fail to end the check */

/**
 * What was found out about the file's entries. They were added up only if none is absent.
 * @typedef {object} Recount
 * @property {number} absent how many of the billed and credited entries the file lacks
 * @property {number} undated how many entries have a time that the page cannot read
 * @property {string[]} uncheckedLatest the names of the `latest` values that could not be checked
 * @property {string[]} uncheckedUnique the names of the `unique` values that could not be checked
 */

/** @typedef {{opening?: Opening, line: Line, final: boolean, proved: Proved, id: string, opened: string, signers: SignerCounts[], causes: CreditSigners, recount?: Recount}} Checked a totals file has no `opening`, `proved` is the line's receipt, and `signers` has an item for each of the file's lists */

const FORMAT = 'parley-statement@v1';
const TOTALS_FORMAT = 'parley-statement-totals@v1';
const TITLE = ['view', 'period', 'number'];
const LISTS = ['entryReceipts', 'creditReceipts'];
const CORRECTIONS = 'correctionReceipts';
const TOTALS_MEMBERS = ['format', ...TITLE, 'status', 'key', 'entries', 'credited', 'values', 'receipts'];
const MEMBERS = [...TOTALS_MEMBERS, 'start', 'end', RULES, ...LISTS, CORRECTIONS];

/** The rules that a definition may name. Under all of them, an id that is reused for another event counts again. */
const LATER_RULES = [2, 3, 4];

/** The rules of reading that an opening may name. */
const READINGS = [2, 3, 4];

/** @type {(text: string, policy: Policy, progress: Progress) => Promise<Checked>} */
export async function checkStatement(text, policy, progress) {
  const file = objectOf('file', parseJson('file', text));
  const totalsOnly = file.get('format') === TOTALS_FORMAT;
  if (!totalsOnly && file.get('format') !== FORMAT) {
    throw new Mismatch('format', shown(file.get('format')), FORMAT);
  }
  requireOnly('file', file, totalsOnly ? TOTALS_MEMBERS : MEMBERS);
  const receipts = objectOf('receipts', file.get('receipts'));
  requireOnly('receipts', receipts, ['opening', 'line', 'seal']);

  const opening = await (totalsOnly ? bareOpening(receipts, policy) : recordOf('opening', receipts, policy));
  const line = await recordOf('line', receipts, policy, opening);
  const final = receipts.has('seal');
  if (final) {
    await recordOf('seal', receipts, policy, opening);
  }
  if (line.entry.origin !== opening.entry.origin || line.entry.sequence <= opening.entry.sequence) {
    throw new Error('The line does not follow the opening in its log.');
  }
  compareReadable(file, opening.json, line.json, final);

  const {entries, credited = 0} = payloadOf(line);
  const signers = [new SignerCounts(policy, entries, ['entry', 'entries']), new SignerCounts(policy, credited, ['credited entry', 'credited entries'])];
  /** @type {Checked} */
  const checked = {line: payloadOf(line), final, proved: line, id: `${opening.entry.origin}~${opening.entry.version}`, opened: opening.entry.timestamp, signers, causes: new CreditSigners()};
  if (credited < 0 || (credited > 0 && checked.line.number === 1)) {
    throw new Error('The line credits entries that no earlier statement can have billed.');
  }
  if (!(entries >= 0 && entries + credited > 0)) {
    throw new Error('The signed line has no entries.');
  }
  if (totalsOnly) {
    return checked;
  }
  const whole = {...checked, opening: /** @type {Opening} */ (payloadOf(opening))};
  const {definition, reading = READINGS[0]} = whole.opening;
  const {[RULES]: rules = 1} = definition;
  if (![1, ...LATER_RULES].some(known => known === rules) || !READINGS.includes(reading)) {
    throw new Unsupported('The statement follows the rules of a later release than this page. Check the file with parley verify of that release.');
  }
  return LISTS.some(list => file.has(list)) ? {...whole, recount: await recount(file, whole, policy, progress)} : whole;
}

/**
 * A totals file has only the opening's header, so the signed line gives the title.
 * @type {(receipts: Map<string, unknown>, verifier: Verifier) => Promise<SignedRecord>}
 */
async function bareOpening(receipts, verifier) {
  const line = await recordOf('line', receipts, verifier);
  return within('receipts.opening', async () => {
    const proved = await provedBy(receipts.get('opening'), verifier);
    requireSame('stream', proved.entry.stream, line.entry.stream);
    return {...proved, json: new Map(TITLE.map(name => [name, line.json.get(name)]))};
  });
}

/** @param {Proved} proved */
const payloadOf = ({entry}) => JSON.parse(new TextDecoder().decode(entry.payload));

/** @type {(what: string, value: unknown) => Map<string, unknown>} */
function objectOf(what, value) {
  if (!(value instanceof Map)) {
    throw new Mismatch(what, shown(value), 'an object');
  }
  return value;
}

/** @type {(what: string, object: Map<string, unknown>, names: string[]) => void} */
function requireOnly(what, object, names) {
  const unknown = [...object.keys()].find(name => !names.includes(name));
  if (unknown !== undefined) {
    throw new Mismatch(what, `the member ${shown(unknown)}`, `only ${names.join(', ')}`);
  }
}

/** @type {<T>(what: string, task: () => Promise<T>) => Promise<T>} names the part of the file in an error */
const within = (what, task) => task().catch(failure => Promise.reject(failure instanceof Unsupported ? failure : new Error(`${what}: ${failure.message}`)));

/** @type {(receipt: unknown, verifier: Verifier) => Promise<Proved>} */
async function provedBy(receipt, verifier) {
  if (typeof receipt !== 'string') {
    throw new Error(`got ${shown(receipt)}, want the text of a receipt`);
  }
  return verifyReceipt(receipt, verifier);
}

/** @type {(receipt: unknown, verifier: Verifier) => Promise<Proved>} */
async function withBody(receipt, verifier) {
  const proved = await provedBy(receipt, verifier);
  if (!proved.entry.payload) {
    throw new Error('got a receipt without a body, want one with it');
  }
  return proved;
}

/** @type {(what: string, got: unknown, want: unknown) => void} */
function requireSame(what, got, want) {
  if (!isSame(got, want)) {
    throw new Mismatch(what, shown(got), shown(want));
  }
}

/** @type {(type: string, receipts: Map<string, unknown>, verifier: Verifier, opening?: SignedRecord) => Promise<SignedRecord>} */
const recordOf = (type, receipts, verifier, opening) =>
  within(`receipts.${type}`, async () => {
    const proved = await withBody(receipts.get(type), verifier);
    requireSame('writer', proved.entry.writer, STATEMENT_WRITER);
    const json = objectOf('payload', parseJson('payload', proved.entry.payload ?? ''));
    requireSame('type', json.get('type'), type);
    requireSame('stream', proved.entry.stream, `_statements.${json.get('view')}`);
    if (opening) {
      requireSame('statement', json.get('statement'), `${opening.entry.origin}~${opening.entry.version}`);
      TITLE.forEach(name => requireSame(name, json.get(name), opening.json.get(name)));
    }
    return {...proved, json};
  });

/** @type {(file: Map<string, unknown>, opening: Map<string, unknown>, line: Map<string, unknown>, final: boolean) => void} */
function compareReadable(file, opening, line, final) {
  /** @type {(name: string, readable: unknown, signed: unknown) => void} */
  function compare(name, readable, signed) {
    if (!isSame(readable, signed)) {
      throw new Error(`The file gives ${shown(readable)} for ${name}, but the signed statement has ${shown(signed)}.`);
    }
  }
  [...TITLE, 'start', 'end'].forEach(name => compare(name, file.get(name), opening.get(name)));
  if (file.has(RULES)) {
    compare(RULES, file.get(RULES), objectOf('definition', opening.get('definition')).get(RULES));
  }
  ['key', 'entries', 'credited'].forEach(name => compare(name, file.get(name), line.get(name)));
  const [readable, signed] = [file, line].map(one => objectOf('values', one.get('values')));
  new Set([...signed.keys(), ...readable.keys()]).forEach(name => compare(`values.${name}`, readable.get(name), signed.get(name)));
  const status = final ? 'final' : 'provisional';
  if (file.get('status') !== status) {
    throw new Error(`The file gives ${shown(file.get('status'))} for status, but ${final ? 'with' : 'without'} a seal the statement is ${shown(status)}.`);
  }
}

/** @type {(file: Map<string, unknown>, list: string, most: number) => unknown[]} */
function receiptsOf(file, list, most) {
  const receipts = file.has(list) ? file.get(list) : [];
  if (!Array.isArray(receipts)) {
    throw new Mismatch(list, shown(receipts), 'an array');
  }
  if (receipts.length > most) {
    throw new Mismatch(list, `${receipts.length} entries`, `at most the ${most} of the signed line`);
  }
  return receipts;
}

/** @type {(file: Map<string, unknown>, checked: Checked & {opening: Opening}, policy: Policy, progress: Progress) => Promise<Recount>} verifies the file's entries, and compares their totals with the line's */
async function recount(file, {opening, line, signers, causes}, policy, progress) {
  // A "side" is an index into LISTS: 0 for the billed entries, and 1 for the credited ones.
  const counts = [line.entries, line.credited ?? 0];
  const lists = LISTS.map((list, side) => receiptsOf(file, list, counts[side]));
  const present = lists[0].length + lists[1].length;
  const read = readerOf(opening.definition, opening.reading ?? 1);
  const measures = measuresOf(opening.definition);
  const countsReuse = LATER_RULES.some(rules => rules === opening.definition[RULES]);
  const [start, end] = [opening.start, opening.end].map(bound => parseEventTime('period', bound) ?? 0n);
  const totals = LISTS.map(() => measures.map(({aggregate}) => new aggregate()));
  const shares = policy.sites.size > 0 && line.detail !== 'none' ? LISTS.map(() => new Shares(measures)) : [];
  const distinct = new Distinct();
  let undated = 0;
  let done = 0;
  for (const [side, list] of LISTS.entries()) {
    for (const [index, receipt] of lists[side].entries()) {
      await within(`${list}[${index}]`, async () => {
        const {entry} = await withBody(receipt, policy);
        const correction = correctionIn(entry);
        const replacement = correction && replacementIn(entry, correction);
        const reading = read(replacement ?? entry);
        requireSame('key', reading.key, line.key);
        if (reading.time === undefined) {
          undated++;
        } else if (reading.time < start || reading.time >= end) {
          throw new Mismatch('time', new Date(Number(reading.time / 1000n)).toJSON(), `one in the period ${opening.period}`);
        }
        await distinct.add({list, index}, entry, countsReuse ? reading.event : '', correction);
        await signers[side].add(entry);
        await causes.add(entry, side === 1, policy);
        const share = shares[side]?.add({stream: entry.stream, site: entry.from?.site ?? replacement?.site}) ?? [];
        for (const all of [totals[side], share]) {
          all.forEach((total, i) => total.add(reading.values[i], {time: reading.time ?? 0n, micros: entry.micros, origin: entry.origin}));
        }
      });
      await progress(++done, present);
    }
  }
  for (const receipt of receiptsOf(file, CORRECTIONS, Infinity)) {
    await within(CORRECTIONS, () => causes.addReceipt(String(receipt), policy));
  }

  const named = (/** @type {string} */ kind) => measures.filter(one => one.kind === kind).map(one => one.name);
  // A supplement counts only the values that no earlier statement has.
  const uncheckedUnique = opening.number > 1 ? named('unique') : [];
  const uncheckedLatest = undated > 0 ? named('latest') : [];
  const absent = counts[0] + counts[1] - present;
  measures.forEach(({name, kind}, i) => {
    if (absent === 0 && ![...uncheckedUnique, ...uncheckedLatest].includes(name)) {
      compareValue(line, name, kind, [totals[0][i].result(), totals[1][i].result()]);
    }
  });
  if (absent === 0) {
    shares.forEach((found, side) => found.compare([line.groups, line.credits ?? []][side]));
  }
  return {absent, undated, uncheckedLatest, uncheckedUnique};
}

/** @type {(line: Line, name: string, kind: string, parts: Parts) => void} */
function compareValue(line, name, kind, parts) {
  const found = isDifference(kind) ? difference(parts) : parts[0];
  if (found !== line.values[name]) {
    throw new Error(`The entries give ${shown(found)} for values.${name}, but the signed statement has ${shown(line.values[name])}.`);
  }
  signedParts(line, name, kind)?.forEach((signed, side) => {
    if (signed !== parts[side]) {
      throw new Error(`The ${LISTS[side]} give ${shown(parts[side])} for ${name}, but the signed statement has ${shown(signed)}.`);
    }
  });
}
