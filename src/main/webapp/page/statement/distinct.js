/** Refuses an entry that a customer's file counts twice, as the command's DistinctEvents does. */

import {correctOneEvent} from './correction.js';

/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @import {Correction} from './correction.js' */
/** @typedef {{list: string, index: number}} Place of a receipt in the file */

export class Distinct {
  /** @type {Map<string, Place>} */
  #marks = new Map();

  /** @type {Map<string, {correction: Correction, place: Place}[]>} */
  #corrections = new Map();

  /**
   * An event may be credited and billed again, but only through two entries.
   * @param {Place} place
   * @param {ProvedEntry} entry
   * @param {string} event tells the events of one identity apart
   * @param {Correction} [correction]
   */
  add(place, {origin, version, sequence, stream, id, source, sourceSequence}, event, correction) {
    this.#mark('entry', [origin, String(sequence)], place);
    if (correction) {
      this.#addCorrection(place, correction);
      return;
    }
    if ((id ?? source) !== undefined) {
      this.#mark('identity', [place.list, stream, id, source, String(sourceSequence), event], place);
    }
    this.#mark('event', [place.list, `${origin}~${version}`], place);
  }

  /** @type {(place: Place, correction: Correction) => void} */
  #addCorrection(place, correction) {
    const subject = `${place.list} ${correction.subject}`;
    const others = this.#corrections.get(subject) ?? [];
    const rival = others.find(other => correctOneEvent(correction, other.correction));
    if (rival) {
      throw repeated('event', rival.place);
    }
    this.#corrections.set(subject, [...others, {correction, place}]);
    if (correction.original) {
      this.#mark('event', [place.list, correction.original], place);
    }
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
