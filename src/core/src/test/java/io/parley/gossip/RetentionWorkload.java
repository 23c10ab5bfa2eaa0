package io.parley.gossip;

import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.replica.Cell;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureLockCell;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.MaxCell;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.retention.ErasureForbiddenException;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** The requests of a {@link RetentionWorld}, on few names, so that they conflict. */
final class RetentionWorkload {

  /** Waits for peers, and for {@link #GROUP}. */
  static final String SOFT = "soft";

  static final String HARD = "hard";
  static final String KEPT = "kept";
  static final String GROUP = "reader";
  static final int LIMIT = 20;

  private static final GroupDefinition READER = new GroupDefinition(List.of(SOFT), 1, 0, 1, 1, 1);
  private static final GroupDefinition PATTERN_READER =
      new GroupDefinition(List.of(PatternWorkload.SOFT), 1, 0, 1, 1, 1);

  private final SimulatedWorld world;
  private final RetentionChecker checker;
  private final Random random;
  private final List<String> streams;
  private final boolean consumes;
  private final boolean patterns;

  RetentionWorkload(SimulatedWorld world, RetentionChecker checker, boolean patterns) {
    this.world = world;
    this.checker = checker;
    this.random = world.random();
    this.patterns = patterns;
    this.streams =
        patterns
            ? PatternWorkload.STREAMS
            : List.of(List.of(SOFT), List.of(HARD), List.of(SOFT, HARD), List.of(SOFT, HARD, KEPT))
                .get(random.nextInt(4));
    this.consumes = random.nextInt(3) == 0;
  }

  Request request(SimulatedNode node) {
    return (batch, history, staged) -> {
      try {
        if (patterns && random.nextInt(4) == 0) {
          new PatternWorkload(world).write(batch);
        } else {
          write(batch, node);
        }
      } finally {
        record(batch, history, staged);
      }
    };
  }

  /** Lets the group pass all entries. */
  Request release() {
    return (batch, history, staged) -> {
      acknowledge(batch);
      record(batch, history, staged);
    };
  }

  /**
   * Adds the batch's writes that are not recorded yet. One that lost at once gets a placeholder.
   */
  static void record(WriteBatch batch, History history, List<History.Write> staged) {
    OriginState own = batch.result().of(batch.current());
    Map<Long, Cell> cells =
        batch.written().stream()
            .flatMap(delta -> delta.cells().stream())
            .collect(Collectors.toMap(Cell::version, cell -> cell));
    VersionVector seen = batch.seen();
    for (long v = history.size(own.origin()) + staged.size() + 1; v <= own.version(); v++) {
      Stamp stamp = new Stamp(own.origin(), v, own.timestamp() - own.version() + v);
      staged.add(
          new History.Write(cells.getOrDefault(v, new ErasureLockCell(stamp, "lost")), seen));
    }
  }

  private void write(WriteBatch batch, SimulatedNode node) {
    String name = "name" + random.nextInt(4);
    String stream = streams.get(random.nextInt(streams.size()));
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> append(batch, stream);
      case 4 -> limit(batch, stream);
      case 5 -> eraseUnlessLocked(batch, node, stream);
      case 6, 7, 8 -> {
        long amount = 1L + random.nextInt(5);
        boolean up = random.nextInt(4) > 0;
        PnCounter after = up ? batch.increment(name, amount) : batch.decrement(name, amount);
        checker.values.counted(
            new EntryRef(batch.current(), batch.version(batch.current())), up ? amount : -amount);
        Violation.unless(
            after.equals(Counters.of(name, batch.named(CounterCell.KIND, name), batch.result())),
            "the cached counter is outdated: %s",
            after);
      }
      case 9 -> Counters.reset(batch, name);
      case 10, 11 -> MaxCell.raise(batch, name, random.nextInt(100));
      case 12 -> MaxCell.reset(batch, name);
      case 13, 14 -> batch.delete("name" + random.nextInt(12));
      case 15 -> acknowledge(batch);
      default ->
          batch.put(
              "name" + random.nextInt(12),
              "text/plain",
              new byte[world.scenario().bigPayloads() ? 200_000 : 1],
              random.nextBoolean() ? 0 : batch.now() + random.nextInt(2_000_000));
    }
  }

  private void append(WriteBatch batch, String stream) {
    for (int i = random.nextInt(8) == 0 ? 270 : 1; i > 0; i--) {
      batch.append(
          new NewEntry(
              stream,
              "text/plain",
              new byte[2],
              new EntryAttributes("key" + random.nextInt(8), null, null)));
    }
  }

  private void limit(WriteBatch batch, String stream) {
    RetentionLimits limits =
        random.nextBoolean()
            ? new RetentionLimits(0, LIMIT, 0)
            : new RetentionLimits(0, 0, 2 * LIMIT);
    if (consumes && batch.named(GroupCell.KIND, GROUP).isEmpty()) {
      batch.write(
          stamp ->
              new GroupCell(
                  stamp, GROUP, 1, 0, 1, false, patterns ? PATTERN_READER : READER, List.of(), 0));
    }
    if (stream.equals(PatternWorkload.KEPT)) {
      return;
    }
    new StreamPolicy(
            stream,
            stream.startsWith(SOFT) ? limits : RetentionLimits.NONE,
            stream.startsWith(HARD) ? limits : RetentionLimits.NONE,
            true)
        .write(batch);
  }

  private void eraseUnlessLocked(WriteBatch batch, SimulatedNode node, String stream) {
    try {
      erase(batch, node, stream);
    } catch (ErasureForbiddenException e) {
      Violation.unless(e.getMessage().contains(PatternWorkload.KEPT), "%s", e.getMessage());
    }
  }

  private void erase(WriteBatch batch, SimulatedNode node, String stream) {
    if (random.nextBoolean()) {
      String key = "key" + random.nextInt(8);
      // The checker reads the key from the reason.
      String only = random.nextBoolean() ? stream : null;
      boolean locked =
          patterns && !StreamPolicy.read(batch::named, PatternWorkload.KEPT).erasable();
      List<String> spared =
          Erasures.key(batch, node.rows(), key, only, key, "admin").skippedStreams();
      if (locked && only == null) {
        world.count("spared by a pattern");
        Violation.unless(
            spared.contains(PatternWorkload.LOCKED), "I19 an erasure spares only %s", spared);
      }
      return;
    }
    List<Entry> entries = RetentionChecker.stored(node, Entry.class);
    if (!entries.isEmpty()) {
      Erasures.entry(batch, entries.get(random.nextInt(entries.size())), "request", "admin");
    }
  }

  private static void acknowledge(WriteBatch batch) {
    VersionVector cursor = batch.result().version();
    for (GroupCell group : batch.named(GroupCell.KIND, GROUP)) {
      batch.write(
          stamp ->
              new PartitionCell(
                  stamp,
                  PartitionCell.name(GROUP, 0),
                  group.epoch(),
                  cursor.with(stamp.origin(), stamp.version()),
                  List.of(new PartitionCheckpoint(1, 0, "member", cursor, List.of(), List.of())),
                  0,
                  0));
    }
  }
}
