package io.parley.cli.signer;

import io.parley.app.view.rows.Bytes;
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

  default Bytes.Writer write(Bytes.Writer out) {
    if (this instanceof Site site) {
      return out.natural(1).text(site.name()).bytes(site.original().bytes());
    } else if (this instanceof Unknown unknown) {
      return out.natural(2).text(unknown.site());
    }
    return this instanceof Refuted wrong ? out.natural(3).text(wrong.fault()) : out.natural(0);
  }

  static Signer read(Bytes.Reader in) {
    return switch (in.count()) {
      case 1 -> new Site(in.name(), Hash.of(in.key().bytes()));
      case 2 -> new Unknown(in.name());
      case 3 -> new Refuted(in.name());
      default -> new Headquarters();
    };
  }
}
