package io.parley.cli.signer;

import io.parley.merkle.Hash;

/** Who has signed an entry, besides the cluster that has made the statement. */
public sealed interface Signer {
  /** The entry is no copy from a site. */
  record Headquarters() implements Signer {}

  /** The site has signed the original with this leaf hash, and the entry is a true copy of it. */
  record Site(String name, Hash original) implements Signer {}

  /** The entry names a site of which the policy has no key. */
  record Unknown(String site) implements Signer {}

  /**
   * The keys of the site that the entry names do not prove it.
   *
   * @param fault continues a sentence that begins with the entry
   */
  record Refuted(String fault) implements Signer {}
}
