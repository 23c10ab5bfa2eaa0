package io.parley.retention.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.Provenance;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

/**
 * Rebuilds the original of an entry that was copied from another cluster over a site link. The copy
 * carries a <b>proof</b> with the fields in which the original differs. Both ends of the link name
 * an entry by its original when they erase it.
 *
 * <p>The methods answer three questions:
 *
 * <ul>
 *   <li>What was the original? {@link #of} rebuilds it from a copy.
 *   <li>Which event is it? {@link #subject(Entry)} names it in the cluster that wrote it, and
 *       {@link #identity} derives the id of its copies from that.
 *   <li>When did it happen? {@link #time} looks back only through this cluster's own rewrites, as
 *       after a fork, and is what a sender reports. {@link #firstWritten(Entry)} looks back across
 *       site links, and is what a receiver compares with its erasures.
 * </ul>
 */
public final class Originals {
  /** Begins a copy's proof. */
  public static final int TAG = 1;

  /** Begins it instead if the original's media type follows, as in the copy of a correction. */
  public static final int TAG_WITH_TYPE = 2;

  private Originals() {}

  /** Empty if the entry is no copy from another cluster, or has no body. */
  public static Optional<Entry> of(Entry copy) {
    try {
      return Optional.ofNullable(copy.attributes().from())
          .map(from -> read(copy, from, new CanonicalReader(from.proof())));
    } catch (IllegalArgumentException e) {
      // A proof that cannot be read must keep its copy neither from a sink nor from an erasure.
      return Optional.empty();
    }
  }

  /**
   * When a copy's entry was first written, by this cluster's clock; empty if it is no copy.
   *
   * <p>For example, Berlin records a sale at 09:00. Headquarters copies it at 12:00, and passes it
   * on to Paris. An erasure that Paris made at 10:00 must cover the sale, but the provenance in
   * Paris says 12:00. Berlin's time is in the provenance of the original at headquarters. Entries
   * go from site to site only that way, so the original is rebuilt only for a copy from
   * headquarters.
   */
  public static Optional<Long> firstWritten(Entry copy) {
    Provenance from = copy.attributes().from();
    if (from == null) {
      return Optional.empty();
    }
    Optional<Entry> original = from.site().equals(Provenance.HQ) ? of(copy) : Optional.empty();
    return Optional.of(original.map(one -> firstWritten(one, from)).orElse(from.localTime()));
  }

  /**
   * As {@link #firstWritten(Entry)}, for a caller that already has the original.
   *
   * @param from the provenance of the original's copy here
   */
  public static long firstWritten(Entry original, Provenance from) {
    Provenance firstLink = original.attributes().from();
    if (firstLink == null) {
      return from.localTime();
    }
    // The first link's local time is by the sender's clock, so the second link's skew applies too.
    long firstTime = firstLink.localTime() - from.skew();
    // Whatever the skews say, the entry was not written after the sender copied it, or before 1970.
    return Math.max(0, Math.min(from.localTime(), firstTime));
  }

  /**
   * Rebuilds the original from the first fields of a copy's proof. The reader is left at the fields
   * of the receipt. Unlike {@link #of}, it throws if the proof is malformed.
   */
  public static Entry read(Entry copy, Provenance from, CanonicalReader proof) {
    long tag = proof.number();
    if (tag != TAG && tag != TAG_WITH_TYPE) {
      throw new IllegalArgumentException("proof: got another tag, want " + TAG);
    }
    String type = tag == TAG ? copy.mediaType() : Objects.toString(proof.text(), "");
    Stamp stamp = new Stamp(from.origin(), proof.natural(), from.timestamp());
    byte[] prefix = Objects.requireNonNullElse(proof.bytes(), new byte[0]);
    return entry(stamp, from.sequence(), copy.stream(), type, prefix, copy.payload());
  }

  /**
   * An entry of another cluster, from the parts that cross a link.
   *
   * @param prefix the start of its {@link EntryBody}: the salt, followed by the encoded attributes
   */
  public static Entry entry(
      Stamp stamp, long sequence, String stream, String mediaType, byte[] prefix, byte[] payload) {
    EntryAttributes attributes = EntryBody.attributesIn(prefix);
    EntryBody body = new EntryBody(prefix, payload);
    Identity identity = attributes.identity();
    return new Entry(
        stamp,
        new EntryHeader(
            sequence,
            mediaType,
            payload.length,
            body.digest(),
            stream,
            attributes.partition(),
            identity == null ? null : identity.hash(stream)),
        body);
  }

  /**
   * Returns a hash that names an event. It is the same for an entry, for a client's repeat of it,
   * and for the entry that takes its place when a fork is resolved.
   */
  public static Hash subject(Entry entry) {
    Hash identity = entry.header().identity();
    if (identity != null) {
      return identity;
    }
    return subject(firstPlace(entry));
  }

  /** The {@link #subject(Entry)} of an entry without an identity. */
  public static Hash subject(CopyNote first) {
    return Hash.sha256(
        new CanonicalWriter(TAG)
            .text(first.origin().node())
            .number(first.origin().incarnation())
            .number(first.sequence())
            .number(first.timestamp())
            .toByteArray());
  }

  /**
   * When this cluster first wrote an entry. That is its own timestamp, unless the entry was written
   * again, as after a fork. It becomes the {@link Provenance#time} of its copies.
   */
  public static long time(Entry entry) {
    return Math.max(0, firstPlace(entry).timestamp());
  }

  /** Where this cluster first wrote an entry: the place that its note names, or else its own. */
  private static CopyNote firstPlace(Entry entry) {
    CopyNote own = new CopyNote(entry.origin(), entry.sequence(), entry.timestamp());
    return entry.attributes().copyOf() == null ? own : CopyNote.in(entry).orElse(own);
  }

  /** A copy's id, which no other site can produce. */
  public static Identity identity(String site, Hash subject) {
    byte[] hash = Hash.sha256(subject.bytes(), site.getBytes(UTF_8)).bytes();
    return Identity.of(
        Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(hash, 16)));
  }
}
