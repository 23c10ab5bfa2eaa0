package io.parley.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.writer.Write;
import io.parley.replica.NewEntry;
import io.parley.replica.Usage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests storage limits against actual usage, on several nodes with databases. */
class StorageLimitsTest {
  private static final Precondition NONE = Precondition.NONE;

  @TempDir private Path folder;
  private CheckpointNodes nodes;

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1", "n2");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private static StorageLimits limits(String setting, long max) {
    Map<String, String> settings = Map.of(setting, Long.toString(max));
    return StorageLimits.of(Settings.read(name -> Optional.ofNullable(settings.get(name)), "n1"));
  }

  private static byte[] bytes(int length) {
    return "x".repeat(length).getBytes(StandardCharsets.UTF_8);
  }

  private static void refused(CompletionStage<?> answer, String... named) {
    CompletionException e =
        assertThrows(CompletionException.class, () -> answer.toCompletableFuture().join());
    assertInstanceOf(LimitReachedException.class, e.getCause());
    for (String part : named) {
      assertTrue(e.getCause().getMessage().contains(part), e.getCause()::getMessage);
    }
  }

  private static void done(CompletionStage<?> answer) {
    answer.toCompletableFuture().join();
  }

  private Usage used(String node) {
    return nodes.node(node).writer.state().usage();
  }

  @Test
  void noNewNameIsMadeBeyondTheLimitAndWhatExistsIsWrittenAndDeleted() {
    StorageLimits limits = limits("parley.max-names", 3);
    RegisterService registers = registers("n1", limits);
    CounterService counters =
        new CounterService(
            nodes.node("n1").writer,
            new CellService(nodes.node("n1").writer, nodes.node("n1").store, limits));
    done(commit("n1", registers.putting("r1", "text/plain", bytes(1), NONE)));
    done(commit("n1", registers.putting("r2", "text/plain", bytes(1), NONE)));
    done(commit("n1", counters.incrementing("c1", 1)));

    refused(
        commit("n1", registers.putting("r3", "text/plain", bytes(1), NONE)),
        "has 3, the request adds 1",
        "parley.max-names");
    refused(
        commit("n1", counters.incrementing("c2", 1)),
        "has 3, the request adds 1",
        "parley.max-names");
    done(commit("n1", registers.putting("r1", "text/plain", bytes(100), NONE)));
    done(commit("n1", counters.incrementing("c1", 1)));

    done(commit("n1", registers.deleting("r1", NONE)));
    done(commit("n1", counters.incrementing("c2", 1)));
    refused(commit("n1", registers.putting("r1", "text/plain", bytes(1), NONE)));
    assertEquals(3, used("n1").names());
  }

  private <T> CompletionStage<T> commit(String node, Write<T> write) {
    return new BatchService(nodes.node(node).writer).commit(write);
  }

  private RegisterService registers(String node, StorageLimits limits) {
    return new RegisterService(nodes.node(node).store, limits, () -> 0);
  }

  @Test
  void writesOfOneBatchAreCountedTogether() {
    RegisterService registers = registers("n1", limits("parley.max-names", 3));
    List<CompletionStage<?>> answers = new ArrayList<>();
    // All requests arrive while the writer is busy.
    nodes
        .node("n1")
        .writer
        .tell(
            gossip -> {
              for (int i = 0; i < 5; i++) {
                answers.add(commit("n1", registers.putting("r" + i, "text/plain", bytes(1), NONE)));
              }
            });
    answers.subList(0, 3).forEach(StorageLimitsTest::done);
    answers.subList(3, 5).forEach(StorageLimitsTest::refused);
  }

  @Test
  void whatAnotherNodeHasAcceptedIsMergedBeyondTheLimitAndCountedAfterARestartToo() {
    StorageLimits limits = limits("parley.max-names", 2);
    RegisterService elsewhere = registers("n2", limits("parley.max-names", 100));
    for (int i = 0; i < 5; i++) {
      done(commit("n2", elsewhere.putting("r" + i, "text/plain", bytes(10), NONE)));
    }
    done(commit("n2", elsewhere.deleting("r0", NONE)));
    nodes.settle();
    assertEquals(4, used("n1").names());
    assertEquals(used("n2"), used("n1"));

    refused(
        commit("n1", registers("n1", limits).putting("mine", "text/plain", bytes(1), NONE)),
        "has 4,");
    done(commit("n1", registers("n1", limits).putting("r3", "text/plain", bytes(20), NONE)));
    Usage before = used("n1");
    nodes.restart("n1");
    assertEquals(before, used("n1"));
    refused(
        commit("n1", registers("n1", limits).putting("mine", "text/plain", bytes(1), NONE)),
        "has 4,");
  }

  @Test
  void aRegisterCannotGrowBeyondTheLimitOfBytesButCanShrink() {
    RegisterService roomy = registers("n1", limits("parley.max-bytes", 1 << 30));
    for (int i = 0; i < 6; i++) {
      done(commit("n1", roomy.putting("r" + i, "text/plain", bytes(200_000), NONE)));
    }
    RegisterService full = registers("n1", limits("parley.max-bytes", 1 << 20));
    refused(
        commit("n1", full.putting("r0", "text/plain", bytes(200_001), NONE)), "parley.max-bytes");
    done(commit("n1", full.putting("r0", "text/plain", bytes(200_000), NONE)));
    done(commit("n1", full.putting("r0", "text/plain", bytes(1), NONE)));
    done(commit("n1", full.putting("r1", "text/plain", bytes(200_001), NONE)));
  }

  @Test
  void theLogEndsAtTheLimitOfBytes() {
    CheckpointNodes.Member node = nodes.node("n1");
    EventLog log =
        new EventLog(
            node.writer,
            node.store.index(),
            node.store.answers(),
            limits("parley.max-bytes", 1 << 20));
    for (int i = 0; i < 10; i++) {
      done(log.append(List.of(new NewEntry("text/plain", bytes(100_000))), null));
    }
    refused(
        log.append(List.of(new NewEntry("text/plain", bytes(100_000))), null),
        "bytes",
        "parley.max-bytes");
    done(log.append(List.of(new NewEntry("text/plain", bytes(1000))), null));
    assertTrue(used("n1").bytes() > 1_000_000);
  }

  @Test
  void keysAreCountedAcrossBatchesRestartsAndForgetting() {
    assertEquals(List.of(1, 2, 3), answered("a", "b", "c"));
    refused(
        log().append(List.of(new NewEntry("text/plain", bytes(1))), "d"),
        "keys",
        "has 3, the request adds 1");
    done(log().append(List.of(new NewEntry("text/plain", bytes(1))), "a"));
    done(log().append(List.of(new NewEntry("text/plain", bytes(1))), null));
    nodes.restart("n1");
    refused(
        log().append(List.of(new NewEntry("text/plain", bytes(1))), "d"),
        "has 3, the request adds 1");
    assertEquals(3, nodes.node("n1").store.answers().forget(Long.MAX_VALUE, 10));
    assertEquals(List.of(1), answered("d"));
  }

  private List<Integer> answered(String... keys) {
    List<Integer> stored = new ArrayList<>();
    for (String key : keys) {
      done(log().append(List.of(new NewEntry("text/plain", bytes(1))), key));
      stored.add((int) nodes.node("n1").number("select count(*) from parley_idempotent_answer"));
    }
    return stored;
  }

  private EventLog log() {
    CheckpointNodes.Member node = nodes.node("n1");
    return new EventLog(
        node.writer, node.store.index(), node.store.answers(), limits("parley.max-keys", 3));
  }
}
