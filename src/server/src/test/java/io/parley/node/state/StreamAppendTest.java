package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.api.log.StreamJson;
import io.parley.api.problem.RequestException;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Limit;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.persistence.wipe.RequestHash;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.retention.CleanerStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Appends with streams and identities, on a database. */
class StreamAppendTest {
  @TempDir private Path folder;
  private CheckpointNodes nodes;
  private CheckpointNodes.Member node;
  private EventLog log;
  private int lookups;

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1");
    node = nodes.node("n1");
    log = logWithin(1 << 20, 2);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private EventLog logWithin(long bytes, int streams) {
    InvocationHandler counting =
        (proxy, method, arguments) -> {
          lookups += method.getName().equals("locate") ? 1 : 0;
          return method.invoke(node.store.index(), arguments);
        };
    LogIndex index =
        (LogIndex)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogIndex.class}, counting);
    Limit ample = Limit.fixed("others", 100);
    return new EventLog(
        node.writer,
        index,
        node.store.answers(),
        new StorageLimits(
            ample, Limit.fixed("bytes", bytes), ample, Limit.fixed("streams", streams)));
  }

  private static NewEntry entry(String stream, Identity identity, String text) {
    return new NewEntry(
        stream, "text/plain", text.getBytes(UTF_8), new EntryAttributes(null, identity, "ann"));
  }

  private static NewEntry withId(String id) {
    return entry("orders", Identity.of(id), id);
  }

  private static NewEntry in(String stream) {
    return entry(stream, null, "x");
  }

  private List<Appended> append(String key, NewEntry... entries) {
    return log.append(List.of(entries), key).toCompletableFuture().join();
  }

  private String refused(Class<? extends Exception> type, String key, NewEntry... entries) {
    long before = node.writer.state().entries();
    Throwable cause =
        assertThrows(CompletionException.class, () -> append(key, entries)).getCause();
    assertEquals(before, node.writer.state().entries());
    return assertInstanceOf(type, cause).getMessage();
  }

  @Test
  void storedAndRepeatedIdentitiesAreSkippedAndAKeyReplaysThat() {
    append(null, withId("a"));
    NewEntry[] mixed = {withId("b"), withId("a"), withId("b"), withId("c")};
    List<Appended> results = append("key", mixed);
    assertEquals(List.of(1L, 0L, 1L, 2L), results.stream().map(Appended::sequence).toList());
    assertEquals(
        List.of(false, true, true, false), results.stream().map(Appended::duplicate).toList());
    assertEquals(results, append("key", mixed));
    assertEquals(2, log.counts().duplicates());
  }

  @Test
  void aConflictRefusesTheWholeAppend() {
    NewEntry other = entry("orders", Identity.of("a"), "other");
    refused(MergeConflictException.class, null, withId("a"), other);
    assertFalse(append(null, withId("a")).get(0).duplicate());
    refused(MergeConflictException.class, null, withId("b"), other);
    assertEquals(2, log.counts().conflicts());
  }

  @Test
  void aKeyCoversStreamAndIdentityButNotTheWriter() {
    append("key", withId("a"));
    refused(MergeConflictException.class, "key", entry("orders", Identity.of("b"), "a"));
    append("other", in("orders"));
    refused(MergeConflictException.class, "other", in("bills"));
    Hash released =
        Hash.sha256(
            Hash.sha256("text/plain".getBytes(UTF_8)).bytes(),
            Hash.sha256("x".getBytes(UTF_8)).bytes());
    assertTrue(RequestHash.matches(released, KeyedAppends.fingerprint(List.of(in("default")))));
  }

  @Test
  void aDuplicateIsRecognisedWhenStorageIsFull() {
    append(null, withId("a"));
    log = logWithin(1, 0);
    assertTrue(append(null, withId("a")).get(0).duplicate());
    refused(LimitReachedException.class, null, withId("a"), withId("b"));
  }

  @Test
  void theStreamLimitCountsStagedStreamsButNotTheDefault() {
    refused(LimitReachedException.class, null, in("a"), in("b"), in("c"));
    append(null, in("default"), in("c"), in("c"), in("d"), in("d"));
    assertTrue(refused(LimitReachedException.class, null, in("a")).contains("has 2"));
    assertEquals(2, append(null, in("default"), in("c")).size());
  }

  @Test
  void aCommitLooksUpAllItsIdentitiesAtOnce() {
    BatchService batches = new BatchService(node.writer);
    node.writer.tell(
        gossip -> {
          log.append(List.of(withId("a")), null);
          log.append(List.of(withId("b"), withId("a")), "key");
          batches.write(List.of(new Part<>(log.appending(List.of(withId("c")), null))));
          batches.writeAll(List.of(new Part<>(log.appending(List.of(withId("d")), null))));
        });
    assertEquals(4, node.writer.state().entries());
    assertEquals(1, lookups);
  }

  @Test
  void writesCommitBetweenTheStepsOfASweep() {
    List<Long> seen = new ArrayList<>();
    node.writer.tell(
        first -> {
          log.append(List.of(in("a")), null);
          node.writer.tell(second -> seen.add(second.state().entries()));
        });
    assertEquals(List.of(1L), seen);
  }

  @Test
  void aProducerSeesItsSourceButNotItsStream() {
    append(null, entry("a", Identity.of("own", 1), "x"), entry("b", Identity.of("other", 1), "x"));
    StreamService streams =
        new StreamService(node.store, node.store.index(), node.writer.state()::current);
    Rights rights = new Rights(List.of(), List.of(new StreamPattern("a")), List.of(), List.of());
    assertEquals("1", StreamJson.source(streams, rights, "own").build().getString("highWater"));
    assertEquals("0", StreamJson.source(streams, rights, "new").build().getString("highWater"));
    assertEquals("0", StreamJson.source(streams, rights, "other").build().getString("highWater"));
    Rights reader = new Rights(List.of(new StreamPattern("a")), List.of(), List.of(), List.of());
    assertThrows(RequestException.class, () -> StreamJson.source(streams, reader, "other"));
    DataServices data =
        DataServices.of(
            Settings.read(name -> Optional.empty(), "n1"),
            node.writer,
            node.store,
            node.store.index(),
            node.store.answers(),
            () -> 0);
    assertThrows(
        ForbiddenException.class, () -> StreamJson.one(data, CleanerStatus.IDLE, rights, "a"));
    assertEquals(
        "{\"items\":[],\"policies\":[]}",
        StreamJson.list(data, CleanerStatus.IDLE, rights, List.of(), null, null)
            .build()
            .toString());
  }

  @Test
  void aLongListOfGapsIsCut() {
    append(
        null,
        LongStream.rangeClosed(0, 1001)
            .mapToObj(i -> entry("a", Identity.of("s", 2 * i + 1), "x"))
            .toArray(NewEntry[]::new));
    StreamService.SourceProgress progress =
        new StreamService(node.store, node.store.index(), node.writer.state()::current)
            .progress("s");
    assertEquals(1, progress.highWater());
    assertEquals(1000, progress.gaps().size());
    assertEquals(2001, progress.highest());
    assertTrue(progress.more());
  }
}
