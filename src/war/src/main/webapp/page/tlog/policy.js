/**
 * Parses a trust policy (c2sp.org/tlog-policy), and checks signed heads against it. A policy lists the keys of logs and of
 * witnesses, and says how many witnesses must cosign a head. A node's key stands for all logs of that node, and a node does not
 * count as a witness of its own logs.
 */

import {Mismatch, Unsupported, hex} from '../proof.js';
import {decimal, equal, quoted} from './bytes.js';
import {LOG_KEY, WITNESS_KEY, keyOf, labelOf, parseKey, signatureBy} from './note.js';

/** @import {Head, Key} from './note.js' */
/** @typedef {{threshold: number, members: string[]}} Group */
/** @typedef {{key: Key, byNodeKey: boolean}} Signer */
/** @typedef {Signer & {witnesses: {name: string, seconds: bigint}[], unchecked: string[]}} Signers `unchecked` names unknown cosigners */

const NONE = 'none';

/** @param {Head} head */
const nodeKeyName = head => /^(.*)~[0-9a-f]{16}$/.exec(head.name)?.[1];

/** @param {string[]} words after a key; a second key must not pass for a URL */
const isOptionalUrl = words => words.length === 0 || (words.length === 1 && !/\+[0-9a-f]{8}\+/.test(words[0]));

/** The keys that a verifier trusts, and the witnesses that it requires. */
export class Policy {
  /** @type {Key[]} */
  #logs = [];

  /** @type {Map<string, Key>} */
  #witnesses = new Map();

  /** @type {Map<string, Group>} in the order of their definition, so that a group comes after its members */
  #groups = new Map();

  #quorum = '';
  /** @type {Map<string, Signers>} thousands of receipts share a few heads, whose signatures take most of the time */
  #verified = new Map();
  /** @type {Map<string, Policy>} the keys of each site, which are trusted for nothing but its originals */
  sites = new Map();

  /** @param {string} text a policy, or only keys of logs or nodes, one per line */
  static async parse(text) {
    const policy = new Policy();
    const lines = text
      .split(/\r\n?|\n/)
      .map((line, i) => ({number: i + 1, words: line.replace(/(^|\s)#.*/s, '').split(/\s+/).filter(Boolean)}))
      .filter(({words}) => words.length > 0);
    const onlyKeys = lines.every(({words}) => words.length === 1);
    for (const {number, words} of lines) {
      await policy.#define(onlyKeys ? ['log', ...words] : words).catch(failure => {
        throw failure instanceof Unsupported ? failure : new Error(`Line ${number}: ${failure.message}`);
      });
    }
    if (onlyKeys) {
      policy.#quorum = NONE;
    }
    if (policy.#logs.length === 0) {
      throw new Error('The policy has no log line, so it would accept nothing. Add a line “log KEY” for each node that you trust.');
    }
    if (!policy.#quorum) {
      throw new Error('The policy has no quorum line. Add “quorum none” to require no witness.');
    }
    return policy;
  }

  /** @param {string[]} words */
  async #define(words) {
    const [keyword, first, second, ...rest] = words;
    if (keyword === 'log' && first && isOptionalUrl(words.slice(2))) {
      this.#logs.push(await parseKey(first, LOG_KEY));
    } else if (keyword === 'witness' && second && isOptionalUrl(rest)) {
      const key = await parseKey(second, WITNESS_KEY);
      if ([...this.#witnesses.values()].some(other => equal(other.publicKey, key.publicKey))) {
        throw new Error(`${first} has the key of another witness.`);
      }
      this.#witnesses.set(this.#unused(first), key);
    } else if (keyword === 'site' && second && rest.length === 0) {
      const site = this.sites.get(first) ?? new Policy();
      site.#quorum = NONE;
      site.#logs.push(await parseKey(second, LOG_KEY));
      this.sites.set(first, site);
    } else if (keyword === 'group' && rest.length > 0) {
      this.#groups.set(this.#unused(first), this.#group(second, rest));
    } else if (keyword === 'quorum' && first && !second) {
      if (this.#quorum) {
        throw new Error('The quorum is already defined.');
      }
      this.#quorum = first === NONE ? first : this.#defined(first);
    } else {
      throw new Mismatch('policy', quoted(words.join(' ')), '“log KEY”, “site NAME KEY”, “witness NAME KEY”, “group NAME K MEMBERS” or “quorum NAME”');
    }
  }

  /**
   * @param {string} needed
   * @param {string[]} members
   */
  #group(needed, members) {
    const threshold = needed === 'any' ? 1 : needed === 'all' ? members.length : Number(decimal('threshold', needed));
    if (threshold < 1 || threshold > members.length) {
      throw new Mismatch('threshold', needed, `1 to ${members.length}`);
    }
    const listed = new Set([...this.#groups.values()].flatMap(group => group.members));
    for (const member of members) {
      if (listed.has(this.#defined(member))) {
        throw new Error(`${member} is already a member of a group.`);
      }
      listed.add(member);
    }
    return {threshold, members};
  }

  /** @param {string} name */
  #unused(name) {
    if (name === NONE || this.#witnesses.has(name) || this.#groups.has(name)) {
      throw new Error(`The name ${name} is already defined.`);
    }
    return name;
  }

  /** @param {string} name */
  #defined(name) {
    if (!this.#witnesses.has(name) && !this.#groups.has(name)) {
      throw new Error(`No earlier line defines ${name}.`);
    }
    return name;
  }

  /**
   * Fails unless a trusted key has signed the head, and the quorum has cosigned it.
   * @param {Head} head
   * @returns {Promise<Signers>}
   */
  async verify(head) {
    const note = JSON.stringify([head.text, head.signatures.map(({name, id, bytes}) => [name, id, hex(bytes)])]);
    const signers = this.#verified.get(note) ?? (await this.#signers(head));
    this.#verified.set(note, signers);
    return signers;
  }

  /** @param {Head} head */
  async #signers(head) {
    const signer = await this.#signer(head);
    const cosigned = new Set([NONE]);
    const itself = nodeKeyName(head)?.replace(/[^/]*$/, 'witness/$&');
    const witnesses = [];
    for (const [name, key] of this.#witnesses) {
      const signature = key.name !== itself && (await signatureBy(head, key));
      if (signature) {
        cosigned.add(name);
        witnesses.push({name: key.name, seconds: signature.seconds});
      }
    }
    for (const [name, {threshold, members}] of this.#groups) {
      if (members.filter(member => cosigned.has(member)).length >= threshold) {
        cosigned.add(name);
      }
    }
    if (!cosigned.has(this.#quorum)) {
      const present = [...this.#witnesses.keys()].filter(name => cosigned.has(name)).join(', ') || NONE;
      throw new Error(`Too few witnesses: got ${present}, want ${this.#describe(this.#quorum)}. Retry if the entry is new or a witness is down.`);
    }
    const known = [...this.#witnesses.values()].map(labelOf);
    const unchecked = head.signatures.filter(one => one.name !== head.name && !known.includes(labelOf(one))).map(one => one.name);
    return {...signer, witnesses, unchecked};
  }

  /** @param {Head} head */
  async #signer(head) {
    /** @type {Signer[]} */
    const signers = [];
    for (const {name, publicKey} of this.#logs) {
      const byNodeKey = name === nodeKeyName(head);
      const key = (byNodeKey || name === head.name) && (await keyOf(head.name, LOG_KEY, publicKey));
      if (key && (await signatureBy(head, key))) {
        signers.push({key, byNodeKey});
      }
    }
    if (signers.length === 0) {
      throw new Error(`Unknown key: no trusted key has signed ${head.name}. A custodian’s key, or a node’s new key, must be trusted separately.`);
    }
    return signers.find(one => one.byNodeKey) ?? signers[0];
  }

  /**
   * @param {string} name
   * @returns {string}
   */
  #describe(name) {
    const group = this.#groups.get(name);
    return group ? `${group.threshold} of (${group.members.map(member => this.#describe(member)).join(', ')})` : name;
  }
}
