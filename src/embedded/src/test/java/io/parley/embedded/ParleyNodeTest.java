package io.parley.embedded;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.TestFiles;
import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.Floor;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.client.Register;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.it.server.Ports;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A lone node, as an application meets it. Most tests share one. */
class ParleyNodeTest {
  private static final Codec<String> TEXT = Codec.text();

  @TempDir private static Path shared;
  private static ParleyNode node;
  private static Parley parley;

  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    node = at(shared).start();
    parley = node.client();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static ParleyNode.Builder at(Path folder) {
    return ParleyNode.builder(folder).temporary();
  }

  private static <T extends Throwable> void assertFails(
      Class<T> type, String words, Executable call) {
    String message = assertThrows(type, call).getMessage();
    assertTrue(message.contains(words), message);
  }

  @Test
  void dataAndTheIdSurviveARestartAndNoThreadDoes() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Path data = folder.resolve("new/däta 1");
    List<CompletableFuture<?>> open = new ArrayList<>();
    Parley client;
    String origin;
    try (ParleyNode first = at(data).set("parley.node-id", "east").start()) {
      client = first.client();
      client.close();
      origin = client.log().append("a", TEXT).origin();
      var _ = client.counter("c").watch(_ -> {});
      IntStream.range(0, 5000).forEach(_ -> open.add(client.counter("c").addAsync(1)));
    }
    open.forEach(CompletableFuture::join);
    assertEquals(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !before.contains(thread) && thread.getName().startsWith("parley"))
            .filter(thread -> !isOfTheSharedNode(thread, before))
            .toList());
    assertFails(UnavailableException.class, "closed", () -> client.counter("c").add(1));
    assertFails(UnavailableException.class, "closed", () -> client.counter("c").value());

    try (ParleyNode second = at(data).start()) {
      assertEquals("east", second.id());
      assertEquals(5000, second.client().counter("c").value().intValue());
      assertEquals(origin, second.client().log().append("b", TEXT).origin());
    }
  }

  private static boolean isOfTheSharedNode(Thread thread, Set<Thread> before) {
    return !thread.getName().equals("parley-client")
        && before.stream()
            .anyMatch(
                old ->
                    old.getName().equals("parley-timers")
                        && Objects.equals(old.getThreadGroup(), thread.getThreadGroup()));
  }

  @Test
  void aLoneNodeIsReadyAndWarnsThatItHasNoBackup() {
    assertTrue(node.isReady());
    NodeStatus status = node.status();
    assertEquals(List.of(), status.problems());
    assertEquals(
        List.of("backup-missing"),
        status.warnings().stream().map(NodeStatus.Warning::code).toList());
    assertEquals(List.of(), node.peers().list());
    parley.stream("metered").append("a", TEXT);
    assertTrue(
        node.metrics().contains("parley_stream_entries{stream=\"metered\"} 1"), node::metrics);
  }

  @Test
  void aSecondNodeOnTheFolderIsRefused() {
    assertFails(
        IllegalStateException.class,
        "Another node is using",
        () -> at(shared.resolve(".")).start());
    assertEquals(1, parley.counter("still").add(1).intValue());
  }

  @Test
  void wrongSettingsAndFoldersAreNamedBeforeAnythingIsWritten() throws IOException {
    Path data = folder.resolve("data");
    Map.of(
            "parley.nodeid", "did you mean parley.node-id",
            "parley.max-value", "parley.max-value: got \"x\"",
            "parley.client.level", "parley.client.level",
            "parley.client.timeout", "parley.client.timeout",
            "parley.db.url", "in its folder",
            "parley.http.hosts", "only a server has")
        .forEach(
            (name, words) ->
                assertFails(
                    IllegalArgumentException.class, words, () -> at(data).set(name, "x").start()));
    assertTrue(at(data).settingNames().containsAll(Set.of("parley.node-id", "parley.db.user")));
    assertFalse(Files.exists(data));
    Path file = Files.writeString(folder.resolve("file"), "mine");
    assertFails(IllegalArgumentException.class, "want a folder", () -> at(file).start());
    assertFails(
        IllegalArgumentException.class, "without ;", () -> at(folder.resolve("a;INIT=x")).start());
    assertEquals("mine", Files.readString(file));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFolderInMemoryIsRefused() {
    Path memory = Path.of("/dev/shm", "parley-" + UUID.randomUUID());
    assertFails(
        IllegalArgumentException.class, "in memory", () -> ParleyNode.builder(memory).start());
    assertFalse(Files.exists(memory));
  }

  @Test
  void aFailedStartLeavesTheFolderFree() {
    assertFails(
        IllegalArgumentException.class,
        "parley.cluster.secret-file",
        () -> at(folder).set("parley.hazelcast.members", "127.0.0.1:" + Ports.reserved()).start());
    assertFails(
        IllegalArgumentException.class,
        "password",
        () -> at(folder).set("parley.db.password", "other").start());
    try (ParleyNode again = at(folder).start()) {
      assertEquals(1, again.client().counter("c").add(1).intValue());
    }
  }

  @Test
  void interruptedCallersDoNotHarmTheNode() throws Exception {
    Counter counter = parley.counter("interrupted");
    AtomicLong confirmed = new AtomicLong();
    AtomicLong unconfirmed = new AtomicLong();
    Runnable calls =
        () -> {
          while (confirmed.get() < 500) {
            try {
              // A name that was never read is not in memory.
              var _ = parley.register(UUID.randomUUID().toString(), TEXT).get();
              counter.add(1);
              confirmed.incrementAndGet();
            } catch (UnconfirmedException e) {
              unconfirmed.incrementAndGet();
            } catch (UnavailableException e) {
              assertInstanceOf(InterruptedException.class, e.getCause());
            }
            Thread.interrupted();
          }
        };
    FutureTask<Void> platform = new FutureTask<>(calls, null);
    FutureTask<Void> virtual = new FutureTask<>(calls, null);
    List<Thread> threads =
        List.of(Thread.ofPlatform().start(platform), Thread.ofVirtual().start(virtual));
    while (!platform.isDone() || !virtual.isDone()) {
      threads.forEach(Thread::interrupt);
      parley.counter("pace").add(1);
      parley.counter("pace").add(1);
      parley.counter("pace").add(1);
    }
    platform.get();
    virtual.get();
    long value = counter.add(1).longValue() - 1;
    assertTrue(
        value >= confirmed.get() && value <= confirmed.get() + unconfirmed.get(),
        value + " of " + confirmed);
    assertEquals(List.of(), node.status().problems());
  }

  @Test
  void callbacksThatBlockHoldUpNeitherTheNodeNorEachOther() {
    CompletableFuture<Void> release = new CompletableFuture<>();
    Set<String> threads = ConcurrentHashMap.newKeySet();
    Thread test = Thread.currentThread();
    List<CompletableFuture<Void>> all =
        IntStream.range(0, 200)
            .mapToObj(
                _ ->
                    parley
                        .counter("callbacks")
                        .addAsync(1)
                        .thenRun(
                            () -> {
                              if (!Thread.currentThread().equals(test)) {
                                threads.add(Thread.currentThread().getName());
                                release.join();
                              }
                            }))
            .toList();
    assertEquals(201, parley.counter("callbacks").add(1).intValue());
    release.complete(null);
    all.forEach(CompletableFuture::join);
    assertEquals(Set.of("parley-client"), threads);
  }

  @Test
  void aBurstBeyondTheWritersQueueIsAppliedInOrder() {
    List<CompletableFuture<BigInteger>> sums =
        IntStream.range(0, 20_000).mapToObj(_ -> parley.counter("burst").addAsync(1)).toList();
    for (int i = 0; i < sums.size(); i++) {
      assertEquals(i + 1, sums.get(i).join().intValue());
    }
  }

  @Test
  void theNodeSharesNoArrayWithTheApplication() {
    Register<byte[]> register = parley.register("bytes", Codec.bytes());
    byte[] mine = {1};
    var put = register.putAsync(mine);
    var appended = parley.stream("bytes").appendAsync(mine, Codec.bytes());
    mine[0] = 2;
    put.join();
    register.get().orElseThrow().value()[0] = 3;
    assertArrayEquals(new byte[] {1}, register.get().orElseThrow().value());
    assertArrayEquals(new byte[] {1}, parley.log().entry(appended.join()).orElseThrow().bytes());
  }

  @Test
  void longListsAreWhole() {
    List<String> keys = IntStream.range(0, 5500).mapToObj("k%04d"::formatted).toList();
    keys.stream()
        .map(key -> parley.map("long", TEXT).putAsync(key, key))
        .toList()
        .forEach(CompletableFuture::join);
    parley.map("long2", TEXT).put("other", "");
    assertEquals(keys, List.copyOf(parley.map("long", TEXT).toMap().values()));
    assertEquals(keys, parley.map("long", TEXT).asMap().keySet().stream().toList());
    assertEquals(keys, List.copyOf(parley.map("long", TEXT).getAll(keys).keySet()));
    assertEquals(keys.size(), parley.map("long", TEXT).size());
  }

  @Test
  void invalidWritesAreRefusedAsAtAServer() {
    assertFails(RefusedException.class, "control characters", () -> parley.counter("a\nb").add(1));
    assertFails(RefusedException.class, "control characters", () -> parley.counter("a\nb").value());
    assertFails(RefusedException.class, "change", () -> parley.counter("c").add(Long.MIN_VALUE));
    assertFails(
        RefusedException.class, "body", () -> parley.register("json", Codec.json()).put("{"));
    assertFails(
        RefusedException.class,
        "parley.max-value",
        () -> parley.register("r", Codec.bytes()).put(new byte[1 << 20]));
    assertFails(
        RefusedException.class,
        "_statements",
        () -> parley.stream("_statements.usage").append("a", TEXT));
    assertFails(
        RefusedException.class,
        "line 2",
        () ->
            parley
                .batch()
                .add(parley.counter("whole"), 1)
                .add(parley.counter("events"), 1)
                .commit());
    assertEquals(0, parley.counter("whole").value().intValue());
  }

  @Test
  void aFloorAtAnotherNodeIsRefused() {
    Counter stock = parley.counter("stock");
    stock.add(1);
    assertFails(
        RefusedException.class,
        "only its own node",
        () -> stock.trySubtract(1, new Floor(0, "other")));
    assertTrue(stock.trySubtract(1, new Floor(0, node.id())));
    assertFalse(stock.trySubtract(1, new Floor(0, node.id())));
  }

  @Test
  void billingSaysWhereItIs() {
    assertFails(RefusedException.class, "runs the WAR", parley::listViews);
  }

  @Test
  void aBackupRestoresIntoAnEmptyFolder() throws IOException {
    Path backups = Files.createDirectory(folder.resolve("backups"));
    String passphrase = TestFiles.secret(folder.resolve("passphrase")).toString();
    Appended erased;
    try (ParleyNode original =
        at(folder.resolve("original"))
            .set("parley.node-id", "n1")
            .set("parley.backup.folder", backups.toString())
            .set("parley.backup.continuous", "true")
            .set("parley.backup.passphrase-file", passphrase)
            .start()) {
      original.client().counter("c").add(7);
      erased = original.client().log().append("secret", TEXT, AppendOptions.DEFAULT.withKey("ann"));
      original.client().erasures().eraseKey("ann", "a test");
      assertFalse(original.backup().isEmpty());
      assertTrue(original.status().backedUpTo().isPresent());
      eventually("the erasure", () -> original.status().unfinishedErasures(), open -> open == 0);
    }
    try (ParleyNode restored =
        at(folder.resolve("restored"))
            .set("parley.node-id", "n1")
            .set("parley.restore.folder", backups.toString())
            .set("parley.backup.passphrase-file", passphrase)
            .start()) {
      assertEquals(7, restored.client().counter("c").value().intValue());
      assertFalse(restored.client().log().entry(erased).orElseThrow().hasPayload());
      assertTrue(restored.status().toString().contains("restore-unconfirmed"));
      restored.confirmRestore();
      assertFalse(restored.status().toString().contains("restore-unconfirmed"));
    }
    assertFails(RefusedException.class, "parley.backup.folder", node::backup);
  }
}
