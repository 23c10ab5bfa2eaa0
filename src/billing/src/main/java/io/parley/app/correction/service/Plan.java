package io.parley.app.correction.service;

import io.parley.access.ForbiddenException;
import io.parley.app.correction.service.CorrectionService.SiteCounter;
import io.parley.app.correction.service.Outcome.Kind;
import io.parley.app.correction.service.Outcome.State;
import io.parley.crdt.Origin;
import io.parley.entry.CorrectionBody;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.TooLargeException;
import io.parley.node.error.UnknownNameException;
import io.parley.node.retention.CorrectionLocks;
import io.parley.node.retention.KeyMoves;
import io.parley.node.state.EventLog;
import io.parley.node.state.PartRefusedException;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.Limits;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.IdWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one request with the events that they name, ready to be written or tried. For each
 * change, it decides whether a correction is needed and allowed, and builds it. Each change sees
 * the ones before it.
 *
 * @param by the name of the user who corrects
 * @param events for each change, the events that fit its name. There must be exactly one
 * @param complete whether all earlier corrections were found
 * @param forgotten at a site, the time before which a version may have a correction that only
 *     headquarters has; otherwise 0
 * @param mayBeBilled whether a statement may have billed an entry with a given timestamp
 */
record Plan(
    String stream,
    String by,
    List<Review.Reviewed> changes,
    List<List<Event>> events,
    KnownEntries known,
    boolean complete,
    long forgotten,
    LongPredicate mayBeBilled) {
  /** The origin of the corrections that a dry run makes up, and does not store. */
  static final Origin NOWHERE = new Origin("dry-run", 0);

  /** How many events with one id an error message lists. */
  private static final int MAX_NAMED = 10;

  /** How many of an event's latest versions {@link #compare} reports. */
  private static final int MAX_COMPARED = 20;

  /**
   * Appends the corrections, all or none. It runs on the writer, and first adds the corrections
   * that were written since the events were found, so that no other request at this node can come
   * in between.
   *
   * @param ofSite gets each site whose events are changed, with the number of its corrections
   */
  List<Outcome> stage(WriteBatch batch, EventLog log, Expiry expiry, SiteCounter ofSite) {
    Set<Hash> identities = new HashSet<>();
    events.forEach(all -> all.forEach(event -> identities.addAll(event.correctionIdentities())));
    known.catchUp(identities);
    Map<Hash, List<Version>> recent = new HashMap<>();
    batch.changes().entries().stream()
        .filter(entry -> identities.contains(entry.header().identity()))
        .forEach(entry -> note(recent, Version.of(entry, IdWindow.EMPTY)));
    String lock = CorrectionLocks.read(batch::named).lock(stream);
    List<Outcome> outcomes = new ArrayList<>();
    EventLog.together(
        batch,
        () -> {
          for (int i = 0; i < changes.size(); i++) {
            Outcome outcome =
                apply(i, recent, lock, expiry, entry -> log.stageCorrection(batch, entry));
            if (outcome.refusal() != null) {
              throw new PartRefusedException(i, outcome.refusal());
            }
            outcomes.add(outcome);
          }
          countBySite(outcomes).forEach((site, count) -> ofSite.add(batch, site, count));
        });
    return outcomes;
  }

  private Map<String, Long> countBySite(List<Outcome> outcomes) {
    Map<String, Long> counts = new TreeMap<>();
    for (int i = 0; i < outcomes.size(); i++) {
      String site = events.get(i).get(0).site();
      if (site != null && outcomes.get(i).kind() != Kind.UNCHANGED) {
        counts.merge(site, 1L, Long::sum);
      }
    }
    return counts;
  }

  List<Outcome> dryRun(@Nullable String lock) {
    Map<Hash, List<Version>> recent = new HashMap<>();
    List<Outcome> outcomes = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      // These timestamps put the made-up corrections after all real entries, in the order of the
      // request, so that each change sees the ones before it.
      Stamp last = new Stamp(NOWHERE, 1, Long.MAX_VALUE - changes.size() + i);
      outcomes.add(
          apply(i, recent, lock, null, entry -> entry.at(last, 0, new byte[Entry.SALT_BYTES])));
    }
    return outcomes;
  }

  /**
   * Carries out one change. A refusal is returned in the outcome, and not thrown.
   *
   * @param recent the corrections that are not committed yet, by their subjects. The new one is
   *     added
   * @param lock the stream or pattern whose policy forbids corrections
   * @param expiry null in a dry run, which cannot know the moment of the write
   */
  private Outcome apply(
      int index,
      Map<Hash, List<Version>> recent,
      @Nullable String lock,
      @Nullable Expiry expiry,
      Function<NewEntry, Entry> append) {
    Change change = changes.get(index).change();
    RuntimeException objection = changes.get(index).objection();
    List<Event> found = events.get(index);
    if (found.size() != 1) {
      return found.isEmpty()
          ? new Outcome(
              Kind.UNKNOWN, null, null, null, null, null, List.of(), unknown(change.event()))
          : new Outcome(Kind.REFUSED, null, null, null, null, null, List.of(), several(found));
    }
    // Add the corrections that were committed since the event was found, and the uncommitted ones.
    Event event =
        found
            .get(0)
            .with(known.with(found.get(0).correctionIdentities()))
            .with(recent.getOrDefault(found.get(0).first().event().subject(), List.of()));
    Version current = event.current();
    CorrectionBody.Place original = placeOf(event);
    CorrectionBody.Place before =
        isStored(current) ? CorrectionBody.Place.of(current.header()) : null;
    List<Outcome.Compared> versions = List.of();
    NewEntry entry;
    try {
      String key = change.keepsKey() ? current.key() : change.key();
      Value value = change.valueFor(event);
      versions = compare(event, key, value);
      entry = correction(event, key, value, change.reason());
      if (entry != null) {
        requireCorrectable(event, entry, lock);
        requireCreditable(current, expiry);
        requireKnownKey(change, current);
        if (objection != null) {
          throw objection;
        }
      }
    } catch (RuntimeException e) {
      return new Outcome(
          Kind.REFUSED, current.state(), current.reason(), original, before, null, versions, e);
    }
    Version after = entry == null ? current : Version.of(append.apply(entry), IdWindow.EMPTY);
    Kind kind = Kind.UNCHANGED;
    if (entry != null) {
      note(recent, after);
      kind = after.state() == State.VOIDED ? Kind.VOIDED : Kind.REPLACED;
      if (expiry != null
          && kind == Kind.REPLACED
          && after.key() != null
          && event.all().anyMatch(one -> !Objects.equals(one.key(), after.key()))) {
        KeyMoves.stage(expiry.batch(), after.header());
      }
    }
    Entry header = isStored(after) ? after.header() : null;
    return new Outcome(
        kind, current.state(), current.reason(), original, before, header, versions, null);
  }

  private static void note(Map<Hash, List<Version>> recent, Version correction) {
    recent
        .computeIfAbsent(correction.event().subject(), first -> new ArrayList<>())
        .add(correction);
  }

  private static boolean isStored(Version version) {
    return !version.header().origin().equals(NOWHERE);
  }

  private static CorrectionBody.Place placeOf(Event event) {
    return Objects.requireNonNullElse(
        event.named().corrects(), CorrectionBody.Place.of(event.named().header()));
  }

  /**
   * Compares a change with the latest versions of a replaced event. A load of a file uses this to
   * tell whether the file's row is new, or is one that somebody has corrected since.
   */
  private static List<Outcome.Compared> compare(
      Event event, @Nullable String key, @Nullable Value value) {
    if (value == null || event.current().state() != State.REPLACED) {
      return List.of();
    }
    Hash content = Hash.sha256(value.bytes());
    List<Version> all = new ArrayList<>(event.corrections());
    if (!event.first().isCorrection()) {
      all.add(0, event.first());
    }
    return all.stream()
        .skip(Math.max(0, all.size() - MAX_COMPARED))
        .map(
            one ->
                new Outcome.Compared(one.reason(), one.hasContent(key, value.mediaType(), content)))
        .toList();
  }

  /**
   * The correction to append; null if the event is certain to be as the change wants it already.
   */
  private @Nullable NewEntry correction(
      Event event, @Nullable String key, @Nullable Value value, String reason) {
    Version current = event.current();
    boolean same =
        value == null
            ? current.state() == State.VOIDED
            : current.hasContent(key, value.mediaType(), Hash.sha256(value.bytes()));
    // Equal content is not enough. The archive or headquarters may have a later correction that is
    // unknown here, and a conflict needs a correction to settle it.
    if (same && complete && current.header().timestamp() >= forgotten && !event.isInConflict()) {
      return null;
    }
    return event
        .next()
        .entry(
            stream,
            key,
            new CorrectionBody(
                reason,
                by,
                placeOf(event),
                CorrectionBody.Place.of(current.header()),
                value == null
                    ? null
                    : new CorrectionBody.Replacement(value.mediaType(), value.bytes()),
                event.site()));
  }

  private void requireCorrectable(Event event, NewEntry correction, @Nullable String lock) {
    if (lock != null) {
      throw new ForbiddenException(
          "The policy of \"%s\" forbids corrections. An administrator can allow them in that policy."
              .formatted(lock));
    }
    RuntimeException forbidden = known.refusal(event.first());
    if (forbidden != null) {
      throw forbidden;
    }
    Version current = event.current();
    if (current.state() == State.EXPIRED) {
      throw gone(current, "has expired");
    }
    if (current.state() == State.ERASED) {
      if (current.header().header().identity() == null) {
        throw gone(current, "was erased and has no id");
      }
      if (mayBeBilled.test(event.first().header().timestamp())) {
        throw gone(current, "was erased, and a statement may have billed it");
      }
    }
    if (correction.payload().length > Limits.MAX_VALUE_BYTES) {
      throw new TooLargeException(
          "The correction has %d bytes with its reason and its encoded payload, and an entry holds at most %d. Shorten the reason or the payload."
              .formatted(correction.payload().length, Limits.MAX_VALUE_BYTES));
    }
  }

  /**
   * Refuses to correct a billed entry that will expire before a statement can credit it. Retention
   * may have moved on since the entry was read.
   */
  private void requireCreditable(Version current, @Nullable Expiry expiry) {
    Entry entry = current.header();
    if (expiry == null || current.content() == null || !mayBeBilled.test(entry.timestamp())) {
      return;
    }
    if (expiry.isDecided(entry)) {
      throw gone(current, "has expired");
    }
    if (expiry.isImminent(entry)) {
      throw new MergeConflictException(
          "Entry %s is reaching the end of its retention, and another node may expire it before it can be credited. If it is still there in ten seconds, try again."
              .formatted(name(current)));
    }
  }

  /**
   * Refuses to keep a key that was erased. The replacement would have no key, so it would count for
   * nobody, and the key's next erasure would miss it.
   */
  private static void requireKnownKey(Change change, Version current) {
    if (change.keepsKey()
        && change.replacement() != null
        && current.key() == null
        && current.header().header().partition() != EntryHeader.NO_PARTITION) {
      throw new MergeConflictException(
          "Entry %s was erased together with its key, so the replacement cannot keep that. Give it a key."
              .formatted(name(current)));
    }
  }

  private static RuntimeException gone(Version current, String why) {
    return new MergeConflictException(
        "Entry %s %s, so the difference that a correction makes cannot be computed."
            .formatted(name(current), why));
  }

  private RuntimeException unknown(EventName name) {
    // The same message hides an entry of another stream, which the caller may not know of.
    return new UnknownNameException(
        name instanceof EventName.ByPlace place
            ? "Stream \"%s\" has no entry %s/%d at this node. It may have expired, or not have arrived yet."
                .formatted(stream, place.origin(), place.sequence())
            : "This node finds no event with this id or source sequence in stream \"%s\". If the event is old or archived, name it by its origin and sequence."
                .formatted(stream));
  }

  private static RuntimeException several(List<Event> events) {
    return new MergeConflictException(
        "%d events have this id: %s%s. Name one of them by its origin and sequence."
            .formatted(
                events.size(),
                events.stream()
                    .limit(MAX_NAMED)
                    .map(event -> name(event.first()))
                    .collect(Collectors.joining(", ")),
                events.size() > MAX_NAMED ? " and others" : ""));
  }

  private static String name(Version version) {
    return version.header().origin() + "/" + version.header().sequence();
  }
}
