package io.parley.cli.signer;

import io.parley.app.statement.IdentitySet;
import io.parley.app.view.rows.Key;

/**
 * Finds a second copy of an original. Its id may not show that, because a shop that was renamed has
 * its key under two names, which give its copies different ids.
 */
public final class SeenOriginals {
  public static final Signer REPEATED =
      new Signer.Refuted("has the same original as another entry");

  private final IdentitySet seen = new IdentitySet();

  /** Returns the same signer, or refutes it. */
  public Signer add(Signer signer) {
    if (signer instanceof Signer.Site site) {
      Key original = new Key(site.original().bytes());
      if (seen.has(original)) {
        return REPEATED;
      }
      seen.add(original);
    }
    return signer;
  }
}
