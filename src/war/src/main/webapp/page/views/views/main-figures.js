/**
 * The main figure of each view in the list: its first numeric value, which its chart shows too, over all time.
 *
 * The list never waits for a figure. A few are read at a time, and one is read again only when its view's status has
 * changed or it has grown old, and after a rest that depends on how long all reads took.
 */

import {path} from '../../client.js';
import {el} from '../../dom.js';
import {badge} from '../../ui.js';
import {messageOf} from '../../view.js';
import {gapsOf} from './account.js';
import {figure, headOf, numericValues} from './figures.js';
import {labelOf} from './labels.js';
import {readSoFar} from './requests.js';

/** @import {View} from '../../view.js' */
/** @import {Remarks} from './requests.js' */
/** @import {Status} from './status.js' */
/** @typedef {{exact?: string | null, remarks?: Remarks, problem?: string}} Outcome */

/** A browser has six connections to a node, and the list needs one of them. */
const PARALLEL = 2;

const TIMEOUT_MILLIS = 15_000;
const MAX_AGE_MILLIS = 60_000;

/** After a read, the next waits this many times as long as it took, so that an open tab does not keep a node busy. */
const REST = 10;

/**
 * @param {View} tab
 * @param {() => void} draw is called after each read
 */
export function mainFigures(tab, draw) {
  /** @type {Map<string, Outcome & {status: Status, at: number}>} */
  const known = new Map();
  /** @type {Set<string>} */
  const reading = new Set();
  /** @type {Status[]} */
  let listed = [];
  let restsUntil = 0;

  /**
   * A figure of an earlier definition would be shown with the wrong name or unit.
   * @param {Status} status
   */
  function latest(status) {
    const last = known.get(status.name);
    return last && isSame(last.status.definition, status.definition) ? last : undefined;
  }

  /** @param {Status} status */
  function isDue(status) {
    const last = latest(status);
    return !last || (Date.now() >= restsUntil && (!isSame(last.status, status) || Date.now() - last.at > MAX_AGE_MILLIS));
  }

  function readNext() {
    const due = listed.filter(status => nameOf(status) && !reading.has(status.name) && isDue(status));
    // The oldest go first, or busy views would starve the others.
    due.sort((one, other) => (latest(one)?.at ?? 0) - (latest(other)?.at ?? 0));
    due.slice(0, PARALLEL - reading.size).forEach(read);
  }

  /** @param {Status} status */
  async function read(status) {
    const began = Date.now();
    reading.add(status.name);
    const outcome = await outcomeOf(status, tab.signal);
    const at = Date.now();
    reading.delete(status.name);
    known.set(status.name, {...outcome, status, at});
    restsUntil = Math.min(Math.max(restsUntil, at) + REST * (at - began), at + MAX_AGE_MILLIS);
    if (!tab.signal.aborted) {
      draw();
      readNext();
    }
  }

  return {
    /** @param {Status[]} all */
    follow(all) {
      listed = all;
      readNext();
    },
    cell: (/** @type {Status} */ status) => cell(status, latest(status)),
  };
}

/** @type {(one: unknown, other: unknown) => boolean} */
const isSame = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {Status} status */
const nameOf = status => numericValues(status.definition)[0];

/** @type {(status: Status, closed: AbortSignal) => Promise<Outcome>} */
async function outcomeOf(status, closed) {
  const name = nameOf(status);
  const late = AbortSignal.timeout(TIMEOUT_MILLIS);
  try {
    const address = `${path('views', status.name, 'totals')}?${new URLSearchParams({values: name})}`;
    const {page, remarks} = await readSoFar(address, status.state === 'ready', AbortSignal.any([closed, late]));
    return {exact: page.items[0]?.values[name], remarks};
  } catch (failure) {
    return {problem: late.aborted ? 'It takes too long for this list. Open the view.' : messageOf(failure)};
  }
}

/** @param {Remarks} remarks */
function markOf(remarks) {
  const gaps = [...(remarks.isEarly ? ['The view has not read the whole log.'] : []), ...gapsOf(remarks)];
  const doubts = remarks.warnings ?? [];
  return gaps.length + doubts.length > 0 && badge('warning', gaps.length > 0 ? 'Partial' : 'Check', [...gaps, ...doubts].join('\n'));
}

/** @type {(status: Status, outcome?: Outcome) => unknown} */
function cell(status, outcome) {
  const name = nameOf(status);
  const how = status.definition.values?.[name];
  if (!how) {
    return '–';
  }
  const shown = outcome?.remarks ? [markOf(outcome.remarks), ' ', el('strong', {}, figure(outcome.exact, how))] : outcome ? badge('neutral', 'Unavailable', outcome.problem) : '…';
  return [el('div', {}, shown), el('small', {}, headOf(labelOf(status.definition, name), how))];
}
