/**
 * Detects an event that a customer's statement file counts twice, as the command's DistinctEvents does. Two receipts are for one
 * event if they prove the same entry, the same identity, an original and its correction, or two corrections of one original. An
 * event's "subject" is the hash of its identity (see identity.js).
 */

import {hex} from '../proof.js';
import {correctOneEvent} from './correction.js';
import {contentOf, hasIdentity, subjectOf} from './identity.js';
import {appended} from './reading.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Correction} from './correction.js' */
/** @typedef {{list: string, index: number}} Place of a receipt in the file */

/** Remembers the events that a file has shown so far, and throws on a repeat. */
export class Distinct {
  /** @type {Map<string, Place>} */
  #marks = new Map();

  /** @type {Map<string, {correction: Correction, place: Place}[]>} */
  #corrections = new Map();
  /** @type {Map<string, Place>} by their subject with their time, and with their content */
  #originals = new Map();

  /**
   * An event may be credited and billed again, but only through two entries.
   * @param {Place} place
   * @param {ProvedEntry} entry
   * @param {string} event tells the events of one identity apart
   * @param {Correction} [correction]
   */
  async add(place, entry, event, correction) {
    this.#mark('entry', [entry.origin, String(entry.sequence)], place);
    if (correction) {
      this.#addCorrection(place, correction);
      return;
    }
    const subject = `${place.list} ${hex(await subjectOf(entry, entry.stream))} ${entry.stream}`;
    const time = appended(entry);
    const content = hasIdentity(entry) ? await contentOf(entry) : undefined;
    if (content !== undefined) {
      this.#mark('identity', [subject, event], place);
      this.#originals.set(`${subject} with ${content}`, place);
    }
    const rival = this.#corrections.get(subject)?.find(other => other.correction.appended === time || other.correction.content === content);
    if (rival) {
      throw repeated('event', rival.place);
    }
    this.#originals.set(`${subject} at ${time}`, place);
  }

  /** @type {(place: Place, correction: Correction) => void} */
  #addCorrection(place, correction) {
    const subject = `${place.list} ${correction.subject}`;
    const others = this.#corrections.get(subject) ?? [];
    const rival =
      others.find(other => correctOneEvent(correction, other.correction))?.place ??
      this.#originals.get(`${subject} at ${correction.appended}`) ??
      this.#originals.get(`${subject} with ${correction.content}`);
    if (rival) {
      throw repeated('event', rival);
    }
    this.#corrections.set(subject, [...others, {correction, place}]);
  }

  /** @type {(what: string, parts: unknown[], place: Place) => void} */
  #mark(what, parts, place) {
    const mark = JSON.stringify([what, ...parts]);
    const earlier = this.#marks.get(mark);
    if (earlier) {
      throw repeated(what, earlier);
    }
    this.#marks.set(mark, place);
  }
}

/** @type {(what: string, earlier: Place) => Error} */
const repeated = (what, {list, index}) => new Error(`got the same ${what} as in ${list}[${index}], want each once`);
