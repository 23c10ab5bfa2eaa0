/**
 * Finds who has signed the correction behind each credit of a statement, as the command's CreditSigners does. A credit takes back an
 * entry that an earlier statement has billed and that was corrected since. The signer is a site or headquarters.
 */

import {hex} from '../proof.js';
import {count} from '../text.js';
import {parseHead} from '../tlog/note.js';
import {verifyReceipt} from '../tlog/receipt.js';
import {correctionIn, typeOfCopy} from './correction.js';
import {contentOf, identityHash, subjectOf} from './identity.js';
import {appended} from './reading.js';

/** @import {Policy} from '../tlog/policy.js' */
/** @import {ProvedEntry} from '../tlog/receipt.js' */
/** @typedef {{subject: string, content: bigint, appended: bigint}} NamedEvent */

/** Collects the credited entries and the corrections of a file, and then matches them by subject. */
export class CreditSigners {
  /** @type {(NamedEvent & {atSite: bigint, here: bigint})[]} a credited replacement needs a correction after these times */
  #credits = [];
  /** @type {Map<string, (NamedEvent & {site: string, time: bigint})[]>} by subject; the site is empty for headquarters */
  #causes = new Map();

  /** @type {(entry: ProvedEntry, isCredited: boolean, policy: Policy) => Promise<void>} a copy's proof must have been checked */
  async add(entry, isCredited, policy) {
    const correction = correctionIn(entry);
    if (isCredited) {
      const event = correction ?? {subject: `${hex(await subjectOf(entry, entry.stream))} ${entry.stream}`, content: await contentOf(entry), appended: appended(entry)};
      this.#credits.push({...event, atSite: correction ? appended(entry) : 0n, here: correction ? entry.micros : 0n});
    } else if (entry.from && policy.sites.has(entry.from.site)) {
      // A link may store a replacement again, which then causes the credit of its first copy.
      this.#note(correction, entry.from.site, appended(entry) + 1n);
    }
  }

  /** @type {(receipt: string, policy: Policy) => Promise<void>} takes the receipt of a correction, and ignores it if no key of the policy has signed it */
  async addReceipt(receipt, policy) {
    const head = parseHead(receipt.slice(receipt.indexOf('\n\n') + 2));
    for (const [site, keys] of new Map(policy.sites).set('', policy)) {
      if (await keys.verify(head).catch(() => false)) {
        const {entry} = await verifyReceipt(receipt, keys);
        const id = correctionIn(entry)?.subject.split(' ')[0];
        // A cluster also signs the corrections that it only receives, but those have another identity.
        if (id && hex(entry.identity ?? []) === hex(await identityHash({id, source: 'parley:corrections'}, entry.stream))) {
          this.#note(correctionIn(site ? {...entry, mediaType: await typeOfCopy(entry, site)} : entry), site, entry.micros);
        }
      }
    }
  }

  /** @type {(event: NamedEvent | undefined, site: string, time: bigint) => void} */
  #note(event, site, time) {
    if (event) {
      this.#causes.set(event.subject, [...(this.#causes.get(event.subject) ?? []), {...event, site, time}]);
    }
  }

  /** @param {number} all how many credits the line has */
  phrases(all) {
    const signers = this.#credits.flatMap(credit => {
      const named = this.#causes.get(credit.subject)?.filter(one => one.content === credit.content || one.appended === credit.appended) ?? [];
      return named.filter(one => one.time > (one.site ? credit.atSite : credit.here)).map(one => one.site).sort().slice(-1);
    });
    const counts = new Map([['whose correction is not shown', all - signers.length]]);
    signers.map(site => (site ? `signed by site ${site}` : 'signed only by headquarters')).forEach(text => counts.set(text, (counts.get(text) ?? 0) + 1));
    return [...counts].sort().filter(([, some]) => some > 0).map(([text, some]) => `${count(some, 'credit', 'credits')} ${text}`);
  }
}
