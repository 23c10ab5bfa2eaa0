package io.parley.cli;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.cli.support.Backoff;
import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.tlog.Tile;
import io.parley.tlog.VerificationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the archived bodies of one log against its verified headers, and looks for <b>holes</b>,
 * which are bodies that the archive has lost. A stream's oldest bodies may have expired, and its
 * newest may not be archived yet, so only a gap between two stored bodies is a hole.
 */
final class BodyAudit implements EntryWalk.Visitor {
  private static final int NAMED_HOLES = 5;

  /** The latest stored entry of a stream, and the missing ones since. */
  private static final class Tail {
    final Entry stored;
    @Nullable Entry firstMissing;
    @Nullable Entry lastMissing;
    long missing;

    Tail(Entry stored) {
      this.stored = stored;
    }
  }

  private final ArchiveSource archive;
  private final Duration retry;
  private final Map<String, Boolean> archivedStreams = new ConcurrentHashMap<>();
  private final Map<String, Tail> tails = new HashMap<>();
  private final Map<Absence.Cause, Long> absent = new EnumMap<>(Absence.Cause.class);
  private final List<String> namedHoles = new ArrayList<>();
  private @Nullable Entry oldest;
  private long verified;
  private long notStored;
  private long holes;

  /** Whether the log's first headers are absent, and the archive has no note of an expiry. */
  private boolean unexplainedCut;

  BodyAudit(ArchiveSource archive, Duration retry) {
    this.archive = archive;
    this.retry = retry;
  }

  @Override
  public Runnable visit(List<byte[]> leaves) {
    List<Entry> headers = leaves.stream().map(BodyAudit::header).toList();
    Map<Long, Entry> stored = new HashMap<>();
    headers.stream()
        .filter(this::isOfArchivedStream)
        .collect(
            Collectors.groupingBy(
                Layout::body, TreeMap::new, Collectors.toMap(Entry::sequence, entry -> entry)))
        .forEach(
            (key, its) -> {
              // A partial bundle is the last one under the signed head. The archive's object may
              // already have later bodies, which this head does not sign, so they are skipped.
              long end =
                  leaves.size() < Tile.WIDTH
                      ? headers.get(0).sequence() + leaves.size()
                      : Long.MAX_VALUE;
              archive
                  .bodies(key)
                  .headMap(end)
                  .forEach(
                      (sequence, item) ->
                          stored.put(sequence, verify(key, item, its.get(sequence))));
            });
    return () -> headers.forEach(header -> count(header, stored.get(header.sequence())));
  }

  static Entry header(byte[] leaf) {
    try {
      return Entry.decode(leaf);
    } catch (IllegalArgumentException e) {
      throw new VerificationException("an entry is signed but invalid: " + e.getMessage());
    }
  }

  /**
   * Whether the archive has any body of the entry's stream. It saves requests for the other
   * streams.
   */
  private boolean isOfArchivedStream(Entry entry) {
    return archivedStreams.computeIfAbsent(
        entry.stream(), stream -> firstObject(entry).isPresent());
  }

  private Optional<String> firstObject(Entry ofStream) {
    String prefix = Layout.bodies(ofStream.origin(), ofStream.stream());
    return archive.first(prefix, prefix + "0");
  }

  /**
   * Checks a body against its header. The result has no body, because all of them would fill the
   * heap. If the archive says why the body is absent, the result carries that reason.
   */
  private static Entry verify(String key, BodyObject.Item item, @Nullable Entry header) {
    Entry whole = header == null ? null : item.complete(header).orElse(null);
    if (header == null || whole == null || whole.isArchived()) {
      throw new VerificationException(
          "entry %s in %s does not match its signed header".formatted(item.sequence(), key));
    }
    return whole.hasBody() ? header : whole;
  }

  /**
   * Takes each header in the log's order, and checks for a hole whenever a stream has a stored
   * entry again.
   *
   * @param stored null if the archive has nothing for the entry
   */
  private void count(Entry header, @Nullable Entry stored) {
    if (oldest == null) {
      oldest = header;
    }
    Tail tail = tails.get(header.stream());
    if (stored == null) {
      notStored++;
      if (tail != null) {
        tail.firstMissing = Objects.requireNonNullElse(tail.firstMissing, header);
        tail.lastMissing = header;
        tail.missing++;
      }
      return;
    }
    Absence absence = stored.absence();
    if (absence == null) {
      verified++;
    } else {
      absent.merge(absence.cause(), 1L, Long::sum);
    }
    if (tail == null) {
      checkStart(header, oldest.sequence());
    } else if (tail.firstMissing != null && tail.lastMissing != null) {
      checkGap(tail.stored, tail.firstMissing, tail.lastMissing, tail.missing);
    }
    tails.put(header.stream(), new Tail(header));
  }

  /**
   * Checks that a stream has no bodies before the log's first header. Lost headers look like a cut,
   * but leave their bodies behind.
   */
  private void checkStart(Entry entry, long firstSequence) {
    if (firstSequence > 0
        && lasts(
            () ->
                firstObject(entry)
                    .filter(key -> !archive.bodies(key).headMap(firstSequence).isEmpty())
                    .isPresent())) {
      hole(
          "stream %s has bodies before entry %s, but their headers are missing"
              .formatted(entry.stream(), firstSequence));
    }
  }

  /**
   * Checks that the headers before {@code firstKept} have expired, and are not lost. A node notes
   * an expiry in the archive before it deletes the headers, so the note must reach that far.
   */
  void checkCut(String log, long firstKept) {
    Long expired = archive.expired(Origin.parse(log.substring(log.indexOf('/') + 1))).orElse(null);
    // A log that was cut before its first upload has no note.
    unexplainedCut = expired == null && firstKept > 0;
    if (expired != null && expired < firstKept) {
      hole(
          "the headers of entries %s to %s are missing, but have not expired"
              .formatted(expired, firstKept - 1));
    }
  }

  private void checkGap(Entry before, Entry first, Entry last, long missing) {
    // The gap is no hole if uploads have filled it meanwhile, or if the body before it has expired
    // too.
    if (lasts(() -> !(isStored(first) && isStored(last)) && isStored(before))) {
      hole(
          "stream %s lacks %s bodies from entry %s (%s) to %s"
              .formatted(
                  first.stream(), missing, first.sequence(), Layout.body(first), last.sequence()));
    }
  }

  private boolean isStored(Entry entry) {
    return archive.bodies(Layout.body(entry)).containsKey(entry.sequence());
  }

  /**
   * Whether a hole is still there after some retries. Nodes upload and delete several objects at
   * once, so a hole may be about to close.
   */
  private boolean lasts(BooleanSupplier hole) {
    // Once a hole is certain, the audit fails anyway, so it does not wait for the others.
    Backoff backoff = new Backoff(holes == 0 ? retry : Duration.ZERO);
    while (hole.getAsBoolean()) {
      if (!backoff.pause(Duration.ZERO)) {
        return true;
      }
    }
    return false;
  }

  private void hole(String description) {
    if (++holes <= NAMED_HOLES) {
      namedHoles.add(description);
    }
  }

  /** Describes the holes; empty if there are none. */
  String holes() {
    return String.join("; ", namedHoles)
        + (holes > NAMED_HOLES ? "; %s more holes".formatted(holes - NAMED_HOLES) : "");
  }

  long verified() {
    return verified;
  }

  String summary() {
    StringBuilder text = new StringBuilder("bodies: " + verified + " verified, ");
    absent.forEach(
        (cause, count) ->
            text.append("%s marked %s, ".formatted(count, cause.name().toLowerCase(Locale.ROOT))));
    return text
        + "%s not in the archive".formatted(notStored)
        + (unexplainedCut
            ? "; the archive notes no expiry, so the cut entries were never uploaded, or are lost"
            : "");
  }
}
