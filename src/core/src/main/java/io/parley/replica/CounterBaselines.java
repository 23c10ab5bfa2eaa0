package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.merkle.Hash;
import io.parley.replica.internal.history.StartMark;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers this node's counter shares as they were when its process started, so that a fork can be
 * resolved without losing or doubling increments.
 *
 * <p>A share is the running total of what one origin has added to a counter, and each change
 * replaces it. A fork begins when a process starts (a <b>start</b>), as on a cloned database, and
 * both sides then replace the share that they had in common. That <b>baseline</b> is needed to tell
 * how much each side has added, so it is saved in a {@link LocalRecord} when it is first replaced.
 *
 * <p>For example, n1 starts at version 40, where its share of {@code visits} is 10. Its first
 * increment saves the 10, and further ones raise the share to 13. If it turns out that n1 ran on a
 * restored database, {@link #shares} returns the 10, and {@link ForkedCounters} adds 3 again.
 *
 * <p>The baselines of a start are deleted once every peer has had exactly this node's history,
 * which rules out a fork. Only the writer may use it.
 *
 * <p>The record {@code baseline/ORIGIN/} lists the {@link Starts}. The record {@code
 * baseline/ORIGIN/VERSION/HASH} has the {@link Baseline} of the counter whose name has that hash,
 * at the start with that version. A record without a text deletes all whose keys begin with its
 * own.
 */
public final class CounterBaselines {
  /** Limits the records of a node without peers, whose starts are never confirmed. */
  private static final int MAX_STARTS = 8;

  /** The version and timestamp that an origin had at a start. */
  record Start(long version, long timestamp) {}

  /** A counter's share at a start, and the version of its cell. */
  record Baseline(long version, PnCounter.Share share) {
    static final Baseline NONE = new Baseline(0, PnCounter.Share.ZERO);
  }

  /**
   * An origin's starts at which a fork is not ruled out yet, oldest first.
   *
   * @param since the list is complete from this version on. For a fork that may have begun earlier,
   *     no baseline is offered, because the right one may be missing
   */
  private record Starts(long since, List<Start> all) {
    static Starts parse(String text) {
      long[] numbers = numbers(text);
      List<Start> all = new ArrayList<>();
      for (int i = 1; i < numbers.length; i += 2) {
        all.add(new Start(numbers[i], numbers[i + 1]));
      }
      return new Starts(numbers[0], all);
    }

    String text() {
      return since
          + all.stream()
              .map(one -> " " + one.version() + " " + one.timestamp())
              .collect(Collectors.joining());
    }
  }

  private final LocalRecord.Source records;

  /** The state of this node's origin when the process started. */
  private final OriginState started;

  /** Caches the stored lists of starts. */
  private final Map<Origin, Starts> storedStarts = new HashMap<>();

  /** Create it before the process writes anything. */
  public CounterBaselines(LocalRecord.Source records, ReplicaState state) {
    this.records = records;
    this.started = state.of(state.current());
  }

  /**
   * Attaches the records for a batch with local writes. It adds this process's start to the list,
   * removes the starts that are confirmed or too many, and saves the shares that the batch
   * replaces.
   *
   * @param confirmed the version of the current origin at which every peer has had exactly this
   *     node's history, so that no fork began at or before it; or -1
   */
  public void attach(WriteBatch batch, LongSupplier confirmed) {
    Origin origin = batch.current();
    boolean existedAtStart = origin.equals(started.origin());
    Starts before = storedStarts.computeIfAbsent(origin, same -> starts(origin).orElse(null));
    List<Start> all = new ArrayList<>(before == null ? List.of() : before.all());
    // A new list knows nothing of the starts before this process. An origin that this process has
    // begun has had none, so its list is complete from version 0.
    long since = before != null ? before.since() : existedAtStart ? started.version() : 0;
    // At version 0 there is no share to save. And this process's start is listed only once.
    if (existedAtStart
        && started.version() > 0
        && all.stream().noneMatch(one -> one.version() == started.version())) {
      all.add(new Start(started.version(), started.timestamp()));
    }
    Starts after = dropOldStarts(batch, before, since, all, confirmed);
    if (!after.equals(before)) {
      batch.attach(new LocalRecord(prefix(origin), after.text()));
      // The commit may fail, so read the record again next time.
      storedStarts.clear();
    }
    if (!after.all().isEmpty()) {
      saveBaselines(batch, after.all().get(after.all().size() - 1));
    }
  }

  /**
   * Removes the confirmed starts and those beyond {@link #MAX_STARTS} from {@code all}, deletes
   * their baselines, and returns the list to store.
   *
   * @param stored the list in the store, whose starts alone can have baselines; null if there is
   *     none
   */
  private static Starts dropOldStarts(
      WriteBatch batch,
      @Nullable Starts stored,
      long since,
      List<Start> all,
      LongSupplier confirmed) {
    long completeFrom = since;
    long confirmedVersion = all.isEmpty() ? -1 : confirmed.getAsLong();
    while (!all.isEmpty()
        && (all.get(0).version() <= confirmedVersion || all.size() > MAX_STARTS)) {
      Start oldest = all.remove(0);
      // No fork began at or before a confirmed start, so the list has every start that matters
      // and is complete from 0. A start that is dropped for lack of room may still matter, so the
      // list is then complete only after it.
      completeFrom = oldest.version() <= confirmedVersion ? 0 : oldest.version() + 1;
      if (stored != null && stored.all().contains(oldest)) {
        batch.attach(new LocalRecord(prefix(batch.current(), oldest), null));
      }
    }
    return new Starts(completeFrom, all);
  }

  /**
   * Saves each own share from before the latest start that this batch replaces.
   *
   * <p>Earlier starts need no record of it. If a share of version 5 is first replaced after starts
   * at 40 and 60, it is saved for 60, and {@link #shares} sees from its version that it was the
   * same at 40.
   */
  private static void saveBaselines(WriteBatch batch, Start start) {
    for (NamedCell replaced : batch.changes().removed()) {
      if (replaced instanceof CounterCell cell
          && cell.live()
          && cell.origin().equals(batch.current())
          && cell.version() <= start.version()) {
        batch.attach(
            new LocalRecord(
                key(cell, start),
                cell.version()
                    + " "
                    + cell.share().increments()
                    + " "
                    + cell.share().decrements()));
      }
    }
  }

  /**
   * Writes a {@link StartMark} as a cell of the batch's origin. It is for Parley's other packages,
   * and programs cannot use the mark's type.
   */
  public static void mark(WriteBatch batch, StartMark mark) {
    batch.write(stamp -> StartCell.of(stamp, mark));
  }

  /** Deletes all that is kept for an origin. */
  public static void forget(Origin origin, WriteBatch batch) {
    batch.attach(new LocalRecord(prefix(origin), null));
  }

  /**
   * The shares that a counter had at those starts where a fork may have begun; none if such a start
   * may be missing.
   *
   * @param cell the counter's latest share, or the origin's own reset of it
   * @param from the least version at which the fork may have begun
   */
  Set<Baseline> shares(CounterCell cell, long from, Predicate<Start> possible) {
    List<Start> all =
        starts(cell.origin()).filter(one -> one.since() <= from).map(Starts::all).orElse(List.of());
    Set<Baseline> shares = new HashSet<>();
    long version = cell.subject().version();
    PnCounter.Share share = cell.share();
    // Goes back from the latest start, and keeps the share as it was at each. A share that is older
    // than a start was the same at that start. Otherwise the record has the one that it replaced.
    for (int i = all.size() - 1; i >= 0 && all.get(i).version() >= from; i--) {
      Start start = all.get(i);
      if (version > start.version()) {
        // Without a record, the counter was first changed after this start.
        long[] kept = numbers(records.read(key(cell, start)).orElse("0 0 0"));
        version = kept[0];
        share = new PnCounter.Share(kept[1], kept[2]);
      }
      if (possible.test(start)) {
        // CounterCell.start is no process start, but the version at which the share began from
        // zero after a reset. If that is later, the share builds on nothing from before.
        shares.add(cell.start() > start.version() ? Baseline.NONE : new Baseline(version, share));
      }
    }
    return shares;
  }

  private Optional<Starts> starts(Origin origin) {
    return records.read(prefix(origin)).map(Starts::parse);
  }

  private static long[] numbers(String text) {
    return Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
  }

  private static String prefix(Origin origin) {
    return "baseline/" + origin + "/";
  }

  private static String prefix(Origin origin, Start start) {
    return prefix(origin) + start.version() + "/";
  }

  private static String key(CounterCell cell, Start start) {
    return prefix(cell.origin(), start)
        + Hash.sha256(cell.name().getBytes(StandardCharsets.UTF_8)).hex();
  }
}
