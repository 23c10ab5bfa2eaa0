package io.parley.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.crdt.VersionVector;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.NewEntry;
import io.parley.replica.StoreException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests keyed appends on a database. */
class EventLogTest {
  @TempDir private Path folder;
  private CheckpointNodes nodes;
  private CheckpointNodes.Member node;
  private EventLog log;

  private final Settings settings = Settings.read(name -> Optional.empty(), "n1");

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1");
    node = nodes.node("n1");
    log =
        new EventLog(
            node.writer, node.store.index(), node.store.answers(), StorageLimits.of(settings));
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private CompletableFuture<List<Appended>> append(String text, String key) {
    List<NewEntry> payloads =
        List.of(new NewEntry("text/plain", text.getBytes(StandardCharsets.UTF_8)));
    CompletionStage<List<Appended>> answer = log.append(payloads, key);
    return answer.toCompletableFuture();
  }

  private List<String> texts() {
    return Feed.read(node.store, node.writer.state(), VersionVector.EMPTY, 100, EventLog.PAGE_BYTES)
        .entries()
        .stream()
        .map(Entry::payload)
        .map(payload -> new String(payload, StandardCharsets.UTF_8))
        .toList();
  }

  /** Stages the append in a batch in which the store then fails, before anything is written. */
  private void giveUp(String text, String key) {
    CompletableFuture<?>[] answers = new CompletableFuture<?>[2];
    // Both appends arrive while the writer is busy, so they share a batch.
    node.writer.tell(
        gossip -> {
          answers[0] = append(text, key);
          answers[1] =
              node.writer.submit(
                  batch -> {
                    throw new StoreException("no connection", null);
                  },
                  1);
        });
    for (CompletableFuture<?> answer : answers) {
      CompletionException e = assertThrows(CompletionException.class, answer::join);
      assertInstanceOf(ReplicationException.class, e.getCause());
    }
  }

  @Test
  void aKeyWhoseBatchWasGivenUpIsFreeAlthoughAnotherBatchCommits() {
    giveUp("first", "key");
    append("without a key", null).join();
    List<Appended> again = append("first", "key").join();
    assertEquals(1, again.get(0).sequence());
    assertEquals(List.of("without a key", "first"), texts());
    assertEquals(again, append("first", "key").join());
    assertEquals(2, texts().size());
  }

  @Test
  void oneOfManyThatIsRefusedLeavesNothingOfTheOthers() {
    NewEntry good = new NewEntry("text/plain", new byte[] {'a'});
    NewEntry bad = new NewEntry("text/plain;\tcharset=utf-8", new byte[] {'b'});
    CompletionException e =
        assertThrows(
            CompletionException.class,
            () -> log.append(List.of(good, bad), "key").toCompletableFuture().join());
    assertInstanceOf(IllegalArgumentException.class, e.getCause());
    assertEquals(List.of(), texts());
    List<Appended> two = log.append(List.of(good, good), "key").toCompletableFuture().join();
    assertEquals(List.of("a", "a"), texts());
    assertEquals(
        two.stream().map(Appended::timestamp).toList(),
        Feed.read(node.store, node.writer.state(), VersionVector.EMPTY, 100, EventLog.PAGE_BYTES)
            .entries()
            .stream()
            .map(Entry::timestamp)
            .toList());
  }

  @Test
  void aKeyWhoseBatchWasGivenUpIsFreeAlthoughTheStoreIsProbed() {
    append("before", null).join();
    giveUp("first", "key");
    node.writer.roundDue();
    append("first", "key").join();
    assertEquals(List.of("before", "first"), texts());
  }
}
