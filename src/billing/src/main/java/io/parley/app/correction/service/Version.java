package io.parley.app.correction.service;

import io.parley.app.correction.service.Outcome.State;
import io.parley.app.view.Correction;
import io.parley.entry.CorrectionBody;
import io.parley.entry.CorrectionBody.Place;
import io.parley.entry.FirstWrite;
import io.parley.merkle.Hash;
import io.parley.node.retention.EventVersions;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An event's entry or one of its corrections. It holds no payload, because one request may concern
 * a thousand large ones.
 *
 * @param event identifies the event, in the form that its corrections carry
 * @param site where the event was appended; null for this cluster, or if it is not known
 * @param mediaType of the event or the replacement; null if it is not known
 * @param content a hash of that payload; null if there is none
 * @param corrects the event's own entry
 * @param follows the earlier correction that this one replaces. Null if it replaces the original,
 *     has lost its body, or is a copy from another cluster
 * @param corrections the identities under which the event's corrections are stored
 */
record Version(
    Entry header,
    boolean isCorrection,
    Correction event,
    State state,
    @Nullable String site,
    @Nullable String key,
    @Nullable String mediaType,
    @Nullable Hash content,
    @Nullable String reason,
    @Nullable Place corrects,
    @Nullable Place follows,
    List<Hash> corrections) {
  static final Comparator<Version> LOG_ORDER =
      Comparator.comparing(
          one -> one.header.stamp(),
          Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin));

  /** Describes an entry. If its body is in the archive, the caller must have fetched that. */
  static Version of(Entry entry, IdWindow window) {
    return of(entry, window, null);
  }

  /**
   * @param described the event of an original, as its erasure has recorded it
   */
  static Version of(Entry entry, IdWindow window, @Nullable Correction described) {
    Entry header = new Entry(entry.stamp(), entry.header(), null);
    Correction correction = Correction.in(entry).orElse(null);
    if (correction == null) {
      return new Version(
          header,
          false,
          described == null ? Correction.of(entry, window) : described,
          entry.hasBody() ? State.ORIGINAL : gone(entry),
          FirstWrite.site(entry),
          entry.attributes().key(),
          entry.mediaType(),
          entry.hasBody() ? Hash.sha256(entry.payload()) : null,
          null,
          Place.of(entry),
          null,
          correctionsOf(entry));
    }
    CorrectionBody body = CorrectionBody.in(entry).orElse(null);
    CorrectionBody.Replacement payload = body == null ? null : body.replacement();
    State whole = payload == null ? State.VOIDED : State.REPLACED;
    return new Version(
        header,
        true,
        correction,
        entry.hasBody() ? whole : gone(entry),
        FirstWrite.site(entry),
        entry.attributes().key(),
        payload == null ? null : payload.mediaType(),
        payload == null ? null : Hash.sha256(payload.payload()),
        body == null ? null : body.reason(),
        body == null ? null : body.corrects(),
        body == null || entry.attributes().from() != null || body.replaces().equals(body.corrects())
            ? null
            : body.replaces(),
        List.of(
            correctionsOf(correction.subject(), entry.stream()),
            Objects.requireNonNullElse(entry.header().identity(), correction.subject())));
  }

  private static State gone(Entry entry) {
    Absence absence = entry.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED
        ? State.ERASED
        : State.EXPIRED;
  }

  /** The identity of the corrections that a cluster writes for a subject. */
  static Hash correctionsOf(Hash subject, String stream) {
    return Correction.identityOf(subject).hash(stream);
  }

  /**
   * The identities that corrections of an original can have. Each cluster that the entry has passed
   * may correct it, and a link gives each correction that it copies a new identity.
   */
  static List<Hash> correctionsOf(Entry entry) {
    List<Hash> all = new ArrayList<>();
    all.add(correctionsOf(Originals.subject(entry), entry.stream()));
    Provenance from = entry.attributes().from();
    if (from != null) {
      for (Hash sent : Originals.of(entry).map(Version::correctionsOf).orElse(List.of())) {
        all.add(Originals.identity(from.site(), sent).hash(entry.stream()));
      }
    }
    return all;
  }

  /** Whether both are of one event, which has not merely reused the other's id. */
  boolean isOfEventOf(Version other) {
    return event.subject().equals(other.event.subject())
        && (event.isOfEventOf(other.event)
            || other.event.isOfEventOf(event)
            || (event.original() != null && event.original().equals(other.event.original())));
  }

  /**
   * Whether a site has sent this version, and its body still says which of the site's entries it
   * is. This cluster's own corrections of a site's event name the site too, so they are told apart
   * by their identity.
   */
  boolean leadsToSite() {
    return site != null
        && !(isCorrection
            && correctionsOf(event.subject(), header.stream()).equals(header.header().identity()));
  }

  boolean hasContent(@Nullable String itsKey, @Nullable String itsType, @Nullable Hash payload) {
    return Objects.equals(key, itsKey)
        && Objects.equals(mediaType, itsType)
        && Objects.equals(content, payload);
  }

  EventVersions.Version forErasure() {
    return new EventVersions.Version(
        header,
        key,
        switch (state) {
          case ORIGINAL, REPLACED -> EventVersions.Content.PAYLOAD;
          case VOIDED -> EventVersions.Content.VOID;
          case EXPIRED -> EventVersions.Content.EXPIRED;
          case ERASED -> EventVersions.Content.ERASED;
        },
        site != null);
  }
}
