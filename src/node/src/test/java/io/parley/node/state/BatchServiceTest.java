package io.parley.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.PreconditionFailedException;
import io.parley.replica.NewEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests batched writes on a database. */
class BatchServiceTest {
  private static final Precondition NEW =
      new Precondition(Optional.empty(), Optional.of(new Precondition.Stamps(true, Set.of())));

  @TempDir private Path folder;
  private CheckpointNodes nodes;
  private CheckpointNodes.Member node;
  private EventLog log;
  private CounterService counters;
  private RegisterService registers;
  private BatchService batches;

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1");
    node = nodes.node("n1");
    StorageLimits limits = StorageLimits.of(Settings.read(name -> Optional.empty(), "n1"));
    log = new EventLog(node.writer, node.store.index(), node.store.answers(), limits);
    counters = new CounterService(node.writer, new CellService(node.writer, node.store, limits));
    registers = new RegisterService(node.store, limits, () -> 0);
    batches = new BatchService(node.writer);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Part<List<Appended>> append(String text, String key) {
    return new Part<>(
        log.appending(
            List.of(new NewEntry("text/plain", text.getBytes(StandardCharsets.UTF_8))), key));
  }

  private Part<?> put(String name) {
    return new Part<>(registers.putting(name, "text/plain", new byte[3], NEW));
  }

  private long value(String counter) {
    return counters.read(counter).map(c -> c.value().longValue()).orElse(0L);
  }

  @Test
  void whatIsRefusedHoldsUpNothingElse() {
    batches
        .commit(registers.putting("taken", "text/plain", new byte[1], Precondition.NONE))
        .toCompletableFuture()
        .join();
    long before = version();
    Part<List<Appended>> first = append("a", "k");
    Part<List<Appended>> same = append("a", "k");
    Part<?> refused = put("taken");
    Part<?> count = new Part<>(counters.incrementing("c", 2));

    batches.write(List.of(first, refused, same, count)).toCompletableFuture().join();

    assertInstanceOf(PreconditionFailedException.class, refused.refusal().orElseThrow());
    assertEquals(first.result(), same.result(), "the same key, the same answer");
    assertEquals(2, value("c"));
    assertEquals(before + 2, version(), "what was refused has no version");
  }

  @Test
  void allOrNoneAreWrittenAndAKeyOfNoneIsForgotten() {
    batches
        .commit(registers.putting("taken", "text/plain", new byte[1], Precondition.NONE))
        .toCompletableFuture()
        .join();
    long before = version();
    CompletionException e =
        assertThrows(
            CompletionException.class,
            () ->
                batches
                    .writeAll(
                        List.of(
                            append("a", "k"),
                            new Part<>(counters.incrementing("c", 2)),
                            put("taken"),
                            put("free")))
                    .toCompletableFuture()
                    .join());
    PartRefusedException why = assertInstanceOf(PartRefusedException.class, e.getCause());
    assertEquals(2, why.index());
    assertInstanceOf(PreconditionFailedException.class, why.getCause());
    assertEquals(before, version());
    assertEquals(0, value("c"));

    Part<List<Appended>> again = append("a", "k");
    batches.writeAll(List.of(again, put("free"))).toCompletableFuture().join();
    assertEquals(0, again.result().get(0).sequence(), "it is written now");
    assertEquals(before + 2, version());
    assertTrue(registers.read("free").isPresent());
  }

  @Test
  void manyLargeValuesAreDeletedInSeveralCommitsAndNotInOne() {
    int count = 100;
    for (int i = 0; i < count; i++) {
      batches
          .commit(
              registers.putting("large" + i, "text/plain", new byte[250_000], Precondition.NONE))
          .toCompletableFuture()
          .join();
    }
    CompletionException e =
        assertThrows(
            CompletionException.class,
            () -> batches.writeAll(deletions(count)).toCompletableFuture().join());
    PartRefusedException why = assertInstanceOf(PartRefusedException.class, e.getCause());
    assertInstanceOf(LimitReachedException.class, why.getCause());
    assertTrue(registers.read("large0").isPresent());

    batches.write(deletions(count)).toCompletableFuture().join();
    for (int i = 0; i < count; i++) {
      assertTrue(registers.read("large" + i).orElseThrow().deleted(), "large" + i);
    }
  }

  private List<Part<?>> deletions(int count) {
    List<Part<?>> parts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      parts.add(new Part<>(registers.deleting("large" + i, Precondition.NONE)));
    }
    return parts;
  }

  private long version() {
    return node.writer.state().of(node.writer.state().current()).version();
  }
}
