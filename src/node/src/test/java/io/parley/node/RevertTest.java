package io.parley.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.error.MergeConflictException;
import io.parley.node.revert.CheckpointValues;
import io.parley.node.revert.Content;
import io.parley.node.revert.Difference;
import io.parley.node.revert.Item;
import io.parley.node.revert.NameFilter;
import io.parley.node.revert.Preview;
import io.parley.node.state.ElementService;
import io.parley.node.state.ElementVersion;
import io.parley.node.state.Expiry;
import io.parley.node.state.Part;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.ElementCell;
import io.parley.replica.MaxCell;
import io.parley.replica.RegisterCell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads, compares and reverts the values of checkpoints at one node. Each test has its own names.
 */
class RevertTest {
  private static EmbeddedNode server;
  private static DataServices data;
  private static CheckpointValues values;

  private final String id = "c" + UUID.randomUUID();
  private final String prefix = id + ".";
  private final List<Double> progress = new ArrayList<>();
  private Rights rights = Rights.ALL;
  private Preview preview;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    server = new EmbeddedNode(folder);
    data = server.node.data;
    values = server.node.checkpointValues;
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void everyTypeReturnsToItsValueAndARepetitionChangesNothing() {
    add("c", 5);
    add("c.reset", 7);
    raise("m", 3);
    put("r", "old");
    put("r.deleted", "kept");
    put("r.same", "same");
    member("s", "ann", Expiry.NEVER);
    entry("map", "k", "first", null);
    entry("map", "k", "rival", new ElementVersion(Set.of()));
    checkpoint(id);
    List<String> saved =
        List.of(
            "c [5]",
            "c.reset [7]",
            "m [3]",
            "map k [rival, first]",
            "r [old]",
            "r.deleted [kept]",
            "r.same [same]",
            "s ann [member]");
    assertEquals(saved, read(id));

    add("c", 100);
    add("c.new", 1);
    server.commit(data.counters().resetting(prefix + "c.reset"));
    raise("m", 9);
    put("r", "new");
    put("r.new", "new");
    put("r.same", "same");
    delete("r.deleted");
    member("s", "bob", Expiry.NEVER);
    server.commit(data.elements().removing(target(ElementCell.SET, "s", "ann", null)));
    entry("map", "k", "resolved", null);
    List<String> changes =
        List.of(
            "c [5] [105]",
            "c.new [] [1]",
            "c.reset [7] []",
            "m [3] [9]",
            "map k [rival, first] [resolved]",
            "r [old] [new]",
            "r.deleted [kept] []",
            "r.new [] [new]",
            "s ann [member] []",
            "s bob [] [member]");
    assertEquals(changes, preview());
    checkpoint(id + "-wrong");
    List<String> between = new ArrayList<>();
    values.compare(query(id), id + "-wrong", caller(), one -> between.add(text(one)));
    assertEquals(changes, between);

    long before = values.reverted();
    assertEquals(changes, revert());
    assertEquals(List.of(), revert());
    assertEquals(changes.size(), values.reverted() - before);
    checkpoint(id + "-again");
    assertEquals(saved, read(id + "-again"));
  }

  @Test
  void whatHasChangedSinceThePreviewIsLeftAlone() {
    add("c", 1);
    Stream.of("purged", "shown", "unshown", "written").forEach(name -> put(name, "old"));
    checkpoint(id);
    add("c", 10);
    Stream.of("purged", "shown", "written").forEach(name -> put(name, "wrong"));
    assertEquals(4, preview().size());

    delete("purged");
    server.skip(Duration.ofMinutes(2));
    server.await(
        "the tombstone is purged",
        () -> data.cells().read(RegisterCell.KIND, prefix + "purged").isEmpty());
    add("c", 1);
    delete("unshown");
    put("written", "right");
    assertEquals(
        List.of(
            "c [1] [12] CHANGED",
            "purged [old] [] CHANGED",
            "shown [old] [wrong]",
            "unshown [old] [] CHANGED",
            "written [old] [right] CHANGED"),
        revert());
    assertEquals(
        List.of("c [1] [12]", "purged [old] []", "unshown [old] []", "written [old] [right]"),
        preview());
  }

  @Test
  void aWriteDuringTheRevertSurvives() {
    add("c", 1);
    checkpoint(id);
    add("c", 10);
    preview();
    List<String> outcomes = new ArrayList<>();
    values.revert(id, preview, caller(), () -> add("c", 100), one -> outcomes.add(text(one)));
    assertEquals(List.of("c [1] [111] CHANGED"), outcomes);
  }

  @Test
  void twoPreviewsDoNotAddTheDifferenceTwice() {
    add("c", 1);
    checkpoint(id);
    add("c", 10);
    preview();
    Preview first = preview;
    preview();
    assertEquals(List.of("c [1] [11]"), revert());
    add("c", 2);
    preview = first;
    assertEquals(List.of("c [1] [3] CHANGED"), revert());
  }

  @Test
  void anExpiredValueStaysGoneAndAnotherKeepsItsExpiry() {
    member("s", "long", new Expiry.After(Duration.ofDays(1).toNanos() / 1000));
    member("s", "short", new Expiry.After(Duration.ofMinutes(10).toNanos() / 1000));
    checkpoint(id);
    server.commit(data.elements().removing(target(ElementCell.SET, "s", "long", null)));
    server.skip(Duration.ofMinutes(11));
    List<String> changes = List.of("s long [member] []", "s short [member] [] EXPIRED");
    assertEquals(changes, preview());
    assertEquals(changes, revert());
    assertEquals(changes.subList(1, 2), preview());
  }

  @Test
  void rightsAndReadOnlyNamesApply() {
    List<String> names = List.of("hidden", "open.own", "open.shared", "readable");
    names.forEach(name -> put(name, "old"));
    checkpoint(id);
    names.forEach(this::delete);
    rights =
        new Rights(
            List.of(),
            List.of(),
            List.of(prefix + "open.", prefix + "readable"),
            List.of(prefix + "open."));
    data.registers()
        .guardWith(
            (name, deletion) -> {
              if (name.equals(prefix + "open.shared")) {
                throw new ForbiddenException("It comes from headquarters");
              }
            });
    assertEquals(List.of("open.own [old]", "open.shared [old]", "readable [old]"), read(id));
    List<String> changes =
        List.of("open.own [old] []", "open.shared [old] [] REFUSED", "readable [old] [] REFUSED");
    assertEquals(changes, preview());
    assertEquals(changes, revert());
    rights = Rights.ALL;
    assertEquals(3, preview().size());
  }

  @Test
  void aPreviewHoldsOnlyForItsCheckpointNodeAndUser() {
    put("r", "old");
    checkpoint(id);
    put("r", "new");
    checkpoint(id + "-other");
    preview();
    assertEquals(Optional.of(preview), Preview.parse(preview.text()));
    assertEquals(Optional.empty(), Preview.parse(preview.text().substring(8)));
    assertRefused(id + "-other", preview, "another checkpoint");
    assertRefused(id, previewOf("n2", "ann"), "another node or user");
    assertRefused(id, previewOf("n1", "bob"), "another node or user");
    assertEquals(List.of("r [old] [new]"), preview());
  }

  /** They are more than a sort keeps in memory. */
  @Test
  void manyNamesAreSortedInFilesThatAreDeletedAgain() throws IOException {
    int count = Integer.getInteger("parley.revert.names", 6_000);
    byte[] value = new byte[400];
    inBatches(count, name -> data.registers().putting(name, "a/b", value, Precondition.NONE));
    checkpoint(id);
    inBatches(count, name -> data.registers().deleting(name, Precondition.NONE));
    long[] seen = {0, 0};
    preview = values.preview(query(id), caller(), one -> seen[0] += seen[0] == 0 ? folders() : 1);
    values.revert(id, preview, caller(), () -> {}, one -> seen[1] += one.skipped() == null ? 1 : 0);
    assertEquals(List.of(count, count), List.of((int) seen[0], (int) seen[1]));
    assertEquals(List.of(), preview());
    assertEquals(0, folders());
    assertEquals(progress.stream().sorted().toList(), progress);
    assertTrue(progress.get(progress.size() - 1) > 0.99);
  }

  private static long folders() {
    String own = "parley-sort-" + ProcessHandle.current().pid() + "-";
    return new File(System.getProperty("java.io.tmpdir"))
        .list((in, name) -> name.startsWith(own))
        .length;
  }

  private void inBatches(int count, Function<String, Write<?>> write) {
    for (int from = 0; from < count; from += 1000) {
      List<Part<?>> parts = new ArrayList<>();
      for (int i = from; i < from + 1000; i++) {
        parts.add(new Part<>(write.apply(prefix + i), new CellKey(RegisterCell.KIND, prefix + i)));
      }
      data.batches().writeAll(parts).toCompletableFuture().join();
    }
  }

  private Preview previewOf(String node, String user) {
    return new Preview(node, user, "n1", preview.root(), preview.filter(), preview.seen());
  }

  private void assertRefused(String checkpoint, Preview wrong, String cause) {
    String message =
        assertThrows(
                MergeConflictException.class,
                () -> values.revert(checkpoint, wrong, caller(), () -> {}, one -> {}))
            .getMessage();
    assertTrue(message.contains(cause), message);
  }

  private static void checkpoint(String name) {
    CheckpointService checkpoints = server.node.checkpoints.service();
    checkpoints
        .open(new CheckpointService.OpeningRequest(name, null, Duration.ofHours(1), null))
        .toCompletableFuture()
        .join();
    server.await("it is complete", () -> checkpoints.find(name).checkpoint().complete());
  }

  private CheckpointValues.Query query(String checkpoint) {
    return new CheckpointValues.Query(checkpoint, null, new NameFilter(prefix, false, null));
  }

  private CheckpointValues.Caller caller() {
    progress.clear();
    return new CheckpointValues.Caller(
        "ann",
        rights,
        share -> {
          if (progress.isEmpty() || Math.abs(share - progress.get(progress.size() - 1)) > 0.001) {
            progress.add(share);
          }
        });
  }

  private List<String> read(String checkpoint) {
    List<String> items = new ArrayList<>();
    values.values(query(checkpoint), caller(), (item, has) -> items.add(text(item) + text(has)));
    return items;
  }

  private List<String> preview() {
    List<String> items = new ArrayList<>();
    preview = values.preview(query(id), caller(), one -> items.add(text(one)));
    return items;
  }

  private List<String> revert() {
    List<String> items = new ArrayList<>();
    values.revert(id, preview, caller(), () -> {}, one -> items.add(text(one)));
    return items;
  }

  private String text(Difference one) {
    String skipped = one.skipped() == null ? "" : " " + one.skipped().reason();
    return text(one.item()) + text(one.before()) + text(one.after()) + skipped;
  }

  private String text(Item item) {
    return item.name().substring(prefix.length()) + item.key().map(key -> " " + key).orElse("");
  }

  private static String text(List<Content> contents) {
    return " "
        + contents.stream()
            .map(
                one ->
                    one.mediaType() == null
                        ? Objects.toString(one.number(), "member")
                        : new String(one.toBytes(), UTF_8))
            .toList();
  }

  private void add(String name, long by) {
    server.commit(data.counters().incrementing(prefix + name, by));
  }

  private void raise(String name, long value) {
    server.commit(data.cells().removing(batch -> MaxCell.raise(batch, prefix + name, value)));
  }

  private void put(String name, String text) {
    server.commit(
        data.registers().putting(prefix + name, "a/b", text.getBytes(UTF_8), Precondition.NONE));
  }

  private void delete(String name) {
    server.commit(data.registers().deleting(prefix + name, Precondition.NONE));
  }

  private void member(String set, String member, Expiry expiry) {
    server.commit(
        data.elements().writing(target(ElementCell.SET, set, member, null), null, expiry));
  }

  private void entry(String map, String key, String text, ElementVersion replaces) {
    Value value = new Value("a/b", text.getBytes(UTF_8));
    server.commit(
        data.elements().writing(target(ElementCell.MAP, map, key, replaces), value, Expiry.NEVER));
  }

  private ElementService.Target target(
      CellKind<ElementCell> kind, String name, String key, ElementVersion replaces) {
    return new ElementService.Target(
        kind,
        ElementCell.nameOf(prefix + name, key),
        Optional.ofNullable(replaces),
        Precondition.NONE);
  }
}
