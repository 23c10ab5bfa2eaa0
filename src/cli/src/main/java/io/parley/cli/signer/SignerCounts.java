package io.parley.cli.signer;

import io.parley.app.statement.IdentitySet;
import io.parley.app.view.rows.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Counts who has signed the billed or the credited entries of a line or a statement. */
public final class SignerCounts {
  /**
   * Stands for a second copy of an <b>original</b>, which is an entry as a site has signed it. The
   * copies' ids may differ, because a site that was renamed has its key under two names, and the
   * name is part of each copy's id.
   */
  public static final Signer REPEATED =
      new Signer.Refuted("has the same original as another entry");

  private final LongFunction<String> amount;

  /** By site, how many entries it is proved to have signed. */
  private final Map<String, Long> signed = new TreeMap<>();

  /** By site, how many entries name a site of which the policy has no key. */
  private final Map<String, Long> keyless = new TreeMap<>();

  private final IdentitySet originals = new IdentitySet();
  private final String ofAbsent;

  /** How many entries are headquarters' own, and no copies from a site. */
  private long own;

  private long refuted;

  /** How many entries were not added yet. It is negative if there are more than were announced. */
  private long absent;

  /**
   * Begins with all entries absent.
   *
   * @param all how many entries the line or the statement says that it has
   * @param amount writes a number with its noun
   * @param ofAbsent the phrase for those that are never added
   */
  public SignerCounts(long all, LongFunction<String> amount, String ofAbsent) {
    this.ofAbsent = ofAbsent;
    this.absent = all;
    this.amount = amount;
  }

  /** Returns the entry's {@link Signer.Refuted#fault}, if it has one. */
  public Optional<String> add(Signer entry) {
    if (entry instanceof Signer.Site site) {
      Key original = new Key(site.original().bytes());
      if (originals.has(original)) {
        return addDistinct(REPEATED);
      }
      originals.add(original);
    }
    return addDistinct(entry);
  }

  /** The same for a caller that finds repeated originals itself. */
  public Optional<String> addDistinct(Signer signer) {
    absent--;
    if (signer instanceof Signer.Refuted wrong) {
      refuted++;
      return Optional.of(wrong.fault());
    }
    if (signer instanceof Signer.Site site) {
      signed.merge(site.name(), 1L, Long::sum);
    } else if (signer instanceof Signer.Unknown unknown) {
      keyless.merge(unknown.site(), 1L, Long::sum);
    } else {
      own++;
    }
    return Optional.empty();
  }

  public boolean lacksKeys() {
    return !keyless.isEmpty();
  }

  /** Whether a site's signature is proved for all that were added. */
  public boolean arePresentOnesSigned() {
    return own == 0 && refuted == 0 && keyless.isEmpty();
  }

  /** How many were never added. */
  public long absent() {
    return Math.max(0, absent);
  }

  /** A phrase for each site that has signed some, and then {@link #unsigned}. */
  public List<String> phrases() {
    List<String> phrases = new ArrayList<>();
    signed.forEach((site, count) -> describe(phrases, count, "signed by site " + site));
    phrases.addAll(unsigned());
    return phrases;
  }

  /** Phrases for the entries without a proved signature of a site. */
  public List<String> unsigned() {
    List<String> phrases = new ArrayList<>();
    describe(phrases, own, "signed only by headquarters");
    describe(phrases, refuted, "with a proof that fails");
    keyless.forEach(
        (site, count) ->
            describe(phrases, count, "not checked, because the policy has no key of site " + site));
    describe(phrases, absent, ofAbsent);
    return phrases;
  }

  private void describe(List<String> phrases, long count, String text) {
    if (count > 0) {
      phrases.add(amount.apply(count) + " " + text);
    }
  }
}
