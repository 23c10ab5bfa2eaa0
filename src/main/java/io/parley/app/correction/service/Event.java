package io.parley.app.correction.service;

import io.parley.app.view.Correction;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the log has of one event. Both lists are in the log's order, and one may be empty.
 *
 * @param copies the entries that describe it. Those that differ are in conflict
 */
record Event(List<Version> copies, List<Version> corrections) {
  /** Divides entries into events, in the order in which those begin. */
  static List<Event> among(List<Version> versions) {
    List<Event> events = new ArrayList<>();
    // Corrections come last, because one may arrive before its event.
    Stream.concat(
            versions.stream().filter(one -> !one.isCorrection()),
            versions.stream().filter(Version::isCorrection))
        .forEach(
            version -> {
              Event event =
                  events.stream().filter(one -> one.has(version)).findFirst().orElse(null);
              if (event == null) {
                event = new Event(new ArrayList<>(), new ArrayList<>());
                events.add(event);
              }
              (version.isCorrection() ? event.corrections : event.copies).add(version);
            });
    return events;
  }

  boolean has(Version version) {
    return all().anyMatch(one -> one.isOfEventOf(version));
  }

  Stream<Version> all() {
    return Stream.concat(copies.stream(), corrections.stream());
  }

  /** A copy with its values, if there is one. */
  Version first() {
    return Stream.concat(copies.stream().filter(one -> one.content() != null), all())
        .findFirst()
        .orElseThrow();
  }

  /** The entry that counts, or that says that none does. */
  Version current() {
    return corrections.isEmpty() ? first() : corrections.get(corrections.size() - 1);
  }

  /** Whether a conflict is left that a new correction would settle. */
  boolean isInConflict() {
    Version first = first();
    return copies.stream()
        .filter(one -> one.content() != null && one.event().content() != first.event().content())
        .anyMatch(one -> corrections.isEmpty() || Version.LOG_ORDER.compare(one, current()) > 0);
  }

  /** The header of its next correction. */
  Correction next() {
    Correction original = first().event();
    if (corrections.isEmpty()) {
      return original;
    }
    // An earlier correction still knows the content of an original whose body is gone.
    return current().event().again(original.original());
  }

  /** The first media type that it has had; null if none is known any more. */
  @Nullable String mediaType() {
    return all().map(Version::mediaType).filter(Objects::nonNull).findFirst().orElse(null);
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
