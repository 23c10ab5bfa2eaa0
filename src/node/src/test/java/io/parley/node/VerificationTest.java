package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.merkle.SetHash;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.Usage;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests verification on an in-memory store that records its reads. */
class VerificationTest {
  private static final int ENTRIES = 1_500;
  private static final byte[] BYTES = {1, 2, 3};

  private final Watched store = new Watched();
  private final Replica replica =
      Replica.open("n1", store, 7, Replicas.MAX_AHEAD, new SplittableRandom(1));
  private int quietRuns;

  /** Records reads and lets a test write between them. */
  private static final class Watched implements Store {
    private final MemoryStore memory = new MemoryStore();
    private final List<String> reads = new ArrayList<>();
    private Runnable beforeNamed = () -> {};
    private Runnable beforeEntries = () -> {};
    private boolean unreadableLog;

    @Override
    public Optional<LogStart> start(Origin origin) {
      return memory.start(origin);
    }

    @Override
    public long firstSequence(Origin origin) {
      return memory.firstSequence(origin);
    }

    @Override
    public Contents load() {
      return memory.load();
    }

    @Override
    public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
      return memory.named(kind, name);
    }

    @Override
    public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
      return memory.named(kind, name, origin);
    }

    @Override
    public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
      reads.add("cells");
      return memory.cells(origin, after, upTo, max, bytes);
    }

    @Override
    public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
      beforeEntries.run();
      reads.add("entries");
      if (unreadableLog) {
        throw new StoreException("no entry", new IllegalArgumentException("bad row"));
      }
      return memory.entries(origin, after, upTo, max, bytes);
    }

    @Override
    public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
      beforeNamed.run();
      reads.add("named");
      return memory.named(origin, after, upTo, max, bytes);
    }

    @Override
    public void write(Changes changes) {
      memory.write(changes);
    }

    @Override
    public void restamp(Restamping restamping) {
      memory.restamp(restamping);
    }

    @Override
    public void probe(int bytes) {
      memory.probe(bytes);
    }
  }

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(replica, writes);
  }

  private void writeAll() {
    write(
        batch -> {
          for (int i = 0; i < ENTRIES; i++) {
            batch.append("text/plain", BYTES);
          }
          batch.increment("visits", 2);
          batch.put("motd", "text/plain", BYTES);
        });
  }

  private VerificationReport verify(Consumer<Runnable> quietly) {
    return new Verification(store, replica::state, quietly).run();
  }

  private void countQuietly(Runnable check) {
    quietRuns++;
    check.run();
  }

  @Test
  void whatWasWrittenIsWhatIsKept() {
    writeAll();
    VerificationReport report = verify(this::countQuietly);
    assertEquals(List.of(), report.mismatches());
    assertEquals(ENTRIES, report.entries());
    assertEquals(cells(), report.cells());
    assertEquals(0, quietRuns);
  }

  /** Counts live counters and registers, including the log's. */
  private long cells() {
    OriginState own = replica.state().of(replica.state().current());
    return store.memory.named(own.origin(), 0, own.version(), 10_000, 1 << 30).size();
  }

  @Test
  void countersThatNeverHoldStillAreReadWhileNothingIsWrittenAndTheLogIsNot() {
    writeAll();
    store.beforeNamed = () -> write(batch -> batch.increment("visits", 1));
    List<String> quiet = new ArrayList<>();
    VerificationReport report =
        verify(
            check -> {
              store.beforeNamed = () -> {};
              store.reads.clear();
              countQuietly(check);
              quiet.addAll(store.reads);
            });
    assertEquals(List.of(), report.mismatches());
    assertEquals(ENTRIES, report.entries());
    assertEquals(cells(), report.cells());
    assertEquals(1, quietRuns);
    assertTrue(quiet.contains("named"));
    assertTrue(quiet.stream().allMatch("named"::equals), quiet::toString);
  }

  @Test
  void anEntryThatIsWrittenMeanwhileIsNoMismatch() {
    writeAll();
    store.beforeNamed = () -> write(batch -> batch.append("text/plain", BYTES));
    VerificationReport report =
        verify(
            check -> {
              store.beforeNamed = () -> {};
              countQuietly(check);
            });
    assertEquals(List.of(), report.mismatches());
    assertEquals(ENTRIES, report.entries());
  }

  @Test
  void whatIsNotAsItWasKeptIsNamed() {
    writeAll();
    ReplicaState state = replica.state();
    OriginState own = state.of(state.current());
    OriginState other =
        new OriginState(
            own.origin(),
            own.version(),
            own.timestamp(),
            own.log().appendAll(List.of(own.log().root())),
            SetHash.empty(),
            Usage.NONE);
    ReplicaState wrong =
        new ReplicaState(state.current(), new TreeMap<>(Map.of(own.origin(), other)));
    VerificationReport report = new Verification(store, () -> wrong, this::countQuietly).run();
    assertEquals(List.of("log", "cells"), parts(report));
    assertEquals(1, quietRuns);
  }

  @Test
  void aLogThatCannotBeReadIsNamedAndTheRestIsStillChecked() {
    writeAll();
    store.unreadableLog = true;
    VerificationReport report = verify(this::countQuietly);
    assertEquals(List.of("log"), parts(report));
    assertEquals("unreadable: no entry", report.mismatches().get(0).stored());
    assertEquals(0, report.entries());
    assertEquals(cells(), report.cells());
  }

  private static List<String> parts(VerificationReport report) {
    return report.mismatches().stream().map(VerificationReport.Mismatch::part).toList();
  }

  @Test
  void aLogMayBeCutWhileItIsRead() {
    writeAll();
    Origin origin = replica.state().current();
    store.beforeEntries =
        () ->
            write(
                batch -> {
                  for (int i = 0; i < 768; i++) {
                    batch.append("text/plain", BYTES);
                  }
                  batch
                      .pruner()
                      .cut(store.memory.summaries(origin, null, 0, Limits.MAX_VERSION, 768));
                });
    assertEquals(List.of(), verify(this::countQuietly).mismatches());
    store.beforeEntries = () -> {};
    VerificationReport report = verify(this::countQuietly);
    assertEquals(List.of(), report.mismatches());
    assertEquals(ENTRIES, report.entries());
  }
}
