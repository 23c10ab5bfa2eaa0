package io.parley.cli.signer;

import io.parley.app.site.SiteCopy;
import io.parley.app.view.Correction;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import io.parley.tlog.Policy;
import io.parley.tlog.SignedNote;
import io.parley.tlog.VerificationException;
import io.parley.tlog.VerifierKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Tells which site has signed an entry. A site's entry is stored at headquarters as a <b>copy</b>,
 * which carries the proof that its <b>original</b> is in the site's signed log. That proof is
 * checked with the policy's keys of the site that the copy names. For one thread.
 */
public final class SiteProofs {
  /** The cache of verified heads is emptied at this size, which bounds its memory. */
  private static final int MAX_HEADS = 10_000;

  private record Head(String site, SignedNote note) {}

  private final Map<String, Policy> sites;
  private final boolean required;
  private final Map<Head, Policy.Verified> heads = new HashMap<>();

  /**
   * @param sites see {@link Policy#sites}
   * @param required whether every billed or credited entry needs a site's signature
   */
  public SiteProofs(Map<String, Policy> sites, boolean required) {
    this.sites = sites;
    this.required = required;
  }

  public Set<String> sites() {
    return sites.keySet();
  }

  /** Whether the policy has two keys for one of a site's nodes. */
  public boolean hasReplacedKey(String site) {
    List<VerifierKey> keys = Objects.requireNonNull(sites.get(site)).logs();
    return keys.stream().map(VerifierKey::name).distinct().count()
        < keys.stream().distinct().count();
  }

  public boolean hasKeys() {
    return !sites.isEmpty();
  }

  public boolean areRequired() {
    return required;
  }

  /** Checks an entry, which must have its body. */
  public Signer signerOf(Entry entry) {
    Provenance from = entry.attributes().from();
    if (from == null) {
      return new Signer.Headquarters();
    }
    Policy keys = sites.get(from.site());
    if (keys == null) {
      return new Signer.Unknown(from.site());
    }
    try {
      Original original = signedOriginal(entry, from.site(), keys);
      compare(entry, from, original);
      return new Signer.Site(from.site(), original.entry().leaf());
    } catch (VerificationException e) {
      return new Signer.Refuted(String.valueOf(e.getMessage()));
    }
  }

  /** The original is rebuilt with the copy's stream and payload, so its signature covers those. */
  private Original signedOriginal(Entry copy, String site, Policy keys) {
    if (heads.size() == MAX_HEADS) {
      heads.clear();
    }
    try {
      Original original = Original.of(copy).orElseThrow();
      heads.computeIfAbsent(new Head(site, original.head()), head -> keys.verify(head.note()));
      return original;
    } catch (IllegalArgumentException | VerificationException e) {
      throw new VerificationException(
          "is not signed by site %s: %s".formatted(site, e.getMessage()));
    }
  }

  /**
   * Checks that the copy's attributes are those of its original. A view reads the copy's, which no
   * site has signed.
   */
  private static void compare(Entry copy, Provenance from, Original original) {
    String site = from.site();
    // A site also signs the copies that it gets from headquarters, and never sends them back.
    if (original.entry().attributes().from() != null && !site.equals(Provenance.HQ)) {
      throw new VerificationException("is an entry that site %s has only received".formatted(site));
    }
    NewEntry expected = SiteCopy.of(original, site, from.skew());
    EntryAttributes want = expected.attributes();
    EntryAttributes got = copy.attributes();
    requireSame("key", site, Objects.equals(got.key(), want.key()));
    requireSame("id", site, Objects.equals(got.identity(), want.identity()));
    requireSame("writer", site, Objects.equals(got.writer(), want.writer()));
    requireSame("time", site, from.time() == Originals.time(original.entry()));
    requireSame("fingerprint", site, Objects.equals(got.fingerprint(), want.fingerprint()));
    requireSame(
        "media type",
        site,
        copy.mediaType().equals(expected.mediaType())
            && Correction.in(copy).isPresent() == Correction.in(original.entry()).isPresent());
  }

  private static void requireSame(String field, String site, boolean same) {
    if (!same) {
      throw new VerificationException(
          "has another %s than site %s has signed".formatted(field, site));
    }
  }
}
