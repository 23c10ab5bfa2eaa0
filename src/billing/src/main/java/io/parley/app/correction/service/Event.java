package io.parley.app.correction.service;

import io.parley.app.view.Correction;
import io.parley.merkle.Hash;
import io.parley.node.retention.EventVersions;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the log has of one event: its original entries and its corrections. Both lists are in the
 * log's order, and one may be empty.
 *
 * <p>An id can be reused. For example, n1 stores order 7 in January, a retry stores it at n2 too,
 * and a user corrects it. In June, when the nodes have forgotten the id, another order 7 arrives.
 * These four entries have one id, and are two events. Their content, writer and time tell them
 * apart, but an original whose body is gone has no content to compare.
 *
 * <p>For a correction or a consumer, use {@link #among}. It puts every entry into some event, and
 * so assigns an original without a body last, preferably to an event whose correction names its
 * place. For an erasure, use {@link #versionsOf}. A wrong guess would there delete another event's
 * data, so it needs more evidence for such an original.
 *
 * @param copies the original entries, of which there are several if the event was sent again. Those
 *     with different content are in conflict
 */
record Event(List<Version> copies, List<Version> corrections) {
  /** Divides entries into events, in the order in which those begin. */
  static List<Event> among(List<Version> versions) {
    List<Event> events = new ArrayList<>();
    // Assign the originals with a body first, because a correction may have arrived before its
    // event. Then come the corrections, and last the originals without a body. The sort is stable.
    Comparator<Version> order =
        Comparator.comparing((Version one) -> !isComparable(one))
            .thenComparing(Version::isCorrection);
    for (Version version : versions.stream().sorted(order).toList()) {
      Event event =
          Stream.concat(
                  events.stream().filter(one -> one.correctsPlaceOf(version)),
                  events.stream().filter(one -> one.has(version)))
              .findFirst()
              .orElse(null);
      if (event == null) {
        event = new Event(new ArrayList<>(), new ArrayList<>());
        events.add(event);
      }
      (version.isCorrection() ? event.corrections : event.copies).add(version);
    }
    events.forEach(event -> event.copies.sort(Version.LOG_ORDER));
    events.sort(
        Comparator.comparing(event -> event.all().findFirst().orElseThrow(), Version.LOG_ORDER));
    return events;
  }

  /**
   * Whether a version's content is known. Originals without bodies all look alike, so comparing
   * them would merge events that have only reused an id.
   */
  private static boolean isComparable(Version version) {
    return version.isCorrection() || version.content() != null;
  }

  /** Whether one of the corrections names this entry's place as its original. */
  private boolean correctsPlaceOf(Version original) {
    EntryRef place = EntryRef.of(original.header());
    return corrections.stream().anyMatch(one -> place.equals(one.event().original()));
  }

  /**
   * The versions that the erasure of {@code named} may take with it: its event's corrections, and
   * the originals whose place those have taken. An event without corrections has none to report.
   *
   * @param related the entries that share its id, and their corrections
   */
  static EventVersions versionsOf(Version named, List<Version> related) {

    boolean idIsShared = related.stream().filter(one -> !one.isCorrection()).count() > 1;
    // The events are formed without the originals that have lost their bodies. If the named entry
    // is one of those, it gets an event only on evidence.
    Event event =
        among(related.stream().filter(Event::isComparable).toList()).stream()
            .filter(
                one ->
                    isComparable(named)
                        ? one.all().anyMatch(named::equals)
                        : one.hasLost(named, idIsShared))
            .findFirst()
            .orElse(null);
    if (event == null || event.corrections.isEmpty()) {
      return EventVersions.UNCORRECTED;
    }
    Stream<Version> originals =
        related.stream()
            .filter(one -> !one.isCorrection() && (one.equals(named) || event.hasSettled(one)));
    List<Version> all = Stream.concat(originals, event.corrections.stream()).toList();
    return new EventVersions(
        all.stream().map(Version::forErasure).toList(),
        true,
        event.site() != null && all.stream().noneMatch(Version::leadsToSite));
  }

  /**
   * Whether an original whose body is gone belonged to this event. One of three signs is needed:
   *
   * <ol>
   *   <li>A correction names the original's place.
   *   <li>Its erasure has recorded the hash of its content, so it can be compared as usual. Without
   *       such a record, the hash is 0.
   *   <li>Its writer and time fit, and the event has no original with a body. That is weak for an
   *       entry from a site: without its body, only the time of its arrival is known, and two
   *       events with one id can arrive together. So there, no other original may have the id.
   * </ol>
   */
  private boolean hasLost(Version original, boolean idIsShared) {
    return correctsPlaceOf(original)
        || (original.event().content() != 0 && has(original))
        || (copies.isEmpty() && has(original) && (site() == null || !idIsShared));
  }

  /**
   * Whether a correction has taken the place of this original: it names the original's place, was
   * made for the same content, or comes after it in the log.
   *
   * <p>For example, n1 has order 7 with the amount 10, which a user corrects. An entry of n2 with
   * the amount 10 is settled too, and so is one with 11 that precedes the correction. One with 11
   * that follows the last correction is still an open conflict, and is not erased with the others.
   */
  private boolean hasSettled(Version original) {
    EntryRef place = EntryRef.of(original.header());
    return corrections.stream()
        .anyMatch(
            one ->
                place.equals(one.event().original())
                    || (copies.contains(original)
                        && (one.event().content() == original.event().content()
                            || Version.LOG_ORDER.compare(original, one) < 0)));
  }

  /**
   * Whether a version belongs to this event. It is compared with an original that has lost its body
   * only if the event has nothing else.
   */
  boolean has(Version version) {
    boolean onlyHeaders = all().noneMatch(Event::isComparable);
    return all().anyMatch(one -> (onlyHeaders || isComparable(one)) && one.isOfEventOf(version));
  }

  Stream<Version> all() {
    return Stream.concat(copies.stream(), corrections.stream());
  }

  /** The first original that still has its body, or else the first of all versions. */
  Version first() {
    return Stream.concat(copies.stream().filter(one -> one.content() != null), all())
        .findFirst()
        .orElseThrow();
  }

  /**
   * The version from which a new correction takes the original's place. Two events of a site can
   * arrive together with one id, and look alike without their bodies. Neither is then named, unless
   * a correction has named it already.
   */
  Version named() {
    return first().content() == null && copies.size() > 1 && site() != null
        ? all()
            .filter(one -> one.isCorrection() || correctsPlaceOf(one))
            .findFirst()
            .orElse(first())
        : first();
  }

  /** The version in force: the last correction, which may be a void, or else the original. */
  Version current() {
    return corrections.isEmpty() ? first() : corrections.get(corrections.size() - 1);
  }

  /**
   * Whether a conflict is left that a new correction would settle: an original differs from the
   * first one in content, and no correction follows it.
   */
  boolean isInConflict() {
    Version first = first();
    return copies.stream()
        .filter(one -> one.content() != null && one.event().content() != first.event().content())
        .anyMatch(one -> corrections.isEmpty() || Version.LOG_ORDER.compare(one, current()) > 0);
  }

  /** How the event's next correction identifies it. */
  Correction next() {
    Correction original = named().event();
    if (corrections.isEmpty()) {
      return original;
    }
    // An earlier correction still knows the content of an original whose body is gone.
    return current().event().again(original.original());
  }

  /** The first media type that it has had; empty if none is known any more. */
  String mediaType() {
    return all().map(Version::mediaType).filter(Objects::nonNull).findFirst().orElse("");
  }

  /** Null for an event of this cluster. */
  @Nullable String site() {
    return all().map(Version::site).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /** The identities under which further corrections of it may be stored. */
  Set<Hash> correctionIdentities() {
    Set<Hash> identities = new HashSet<>();
    all().forEach(one -> identities.addAll(one.corrections()));
    return identities;
  }

  /** The same event with those of these entries that correct it too. */
  Event with(List<Version> others) {
    return new Event(
        copies,
        Stream.concat(
                corrections.stream(), others.stream().filter(one -> one.isCorrection() && has(one)))
            .distinct()
            .sorted(Version.LOG_ORDER)
            .toList());
  }
}
