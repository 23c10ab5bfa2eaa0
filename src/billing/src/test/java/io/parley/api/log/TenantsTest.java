package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static io.parley.api.log.RetainingNode.first;
import static io.parley.api.log.RetainingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.api.batch.BatchResource;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.GroupWrites;
import io.parley.api.session.IdempotencyKey;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.retention.PolicyChange;
import io.parley.node.state.Appended;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.CleanerStatus;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restricted users share a cluster of two nodes. Each has the streams and names "NAME.*". */
@NullMarked
class TenantsTest {
  private static final Map<String, String> SETTINGS =
      Map.of(
          "parley.max-log-streams", "4",
          "parley.user.max-log-streams", "2",
          "parley.user.max-groups", "2");
  private static final Caller A = tenant("a");
  private static final Caller B = tenant("b");
  private static final Caller ROOT = new Caller("root", Set.of(Role.ADMIN), () -> true);

  @TempDir private Path folder;
  private CheckpointNodes nodes;
  private DataServices data;

  private static Caller tenant(String name) {
    String rights = "readStreams=@.* appendStreams=@.* readNames=@. writeNames=@.";
    return new Caller(
        name, Set.of(Role.WRITER), RightsFormat.parse(rights.replace("@", name)), () -> true);
  }

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1", "n2");
    useNode("n1");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private void useNode(String name) {
    nodes.settle();
    CheckpointNodes.Member node = nodes.node(name);
    data =
        DataServices.of(
            Settings.read(setting -> Optional.ofNullable(SETTINGS.get(setting)), name),
            node.writer,
            node.store,
            node.store.index(),
            node.store.answers(),
            () -> 0);
  }

  private static <T> T done(CompletionStage<T> result) {
    return result.toCompletableFuture().join();
  }

  private Appended append(
      Caller caller, String stream, @Nullable Identity identity, @Nullable String key) {
    NewEntry entry =
        new NewEntry(
            stream, "text/plain", bytes(stream), new EntryAttributes("k", identity, caller.name()));
    String scoped = key == null ? null : IdempotencyKey.of(key, caller);
    return done(data.log().append(List.of(entry), scoped, caller.tenant())).get(0);
  }

  private void append(Caller caller, String stream) {
    append(caller, stream, null, null);
  }

  private boolean isNew(Caller caller, String stream, long number) {
    return !append(caller, stream, Identity.of("till", number), null).duplicate();
  }

  /** The high-water mark and the highest number. */
  private String mark(Caller caller, @Nullable String stream) {
    JsonObject source =
        StreamJson.source(
                data.streams(), new SourceView(caller.rights(), caller.name(), stream), "till")
            .build();
    return source.getString("highWater") + "/" + source.getString("highest");
  }

  private void empty(String stream) {
    done(data.batches().commit(data.retention().erasingKey("k", stream, "asked", null)));
  }

  private void remove(String stream) {
    done(StreamRemoval.of(data, stream).commit(null, data));
  }

  private List<String> listed() {
    return StreamJson.list(data, CleanerStatus.IDLE, Rights.ALL, List.of(), null, null)
        .build()
        .getJsonArray("items")
        .getValuesAs((JsonObject stream) -> stream.getString("name"));
  }

  private GroupRequest group(Caller caller, String name, String body) {
    return new GroupRequest(
        data,
        caller.rights(),
        name,
        GroupFields.body(bytes(body)),
        null,
        caller.may(Role.ADMIN) ? null : caller.name());
  }

  private void create(Caller caller, String name) {
    done(GroupWrites.put(group(caller, name, "{'streams':['" + name + "'],'partitions':1}")));
  }

  private void delete(Caller caller, String name) {
    done(GroupWrites.delete(group(caller, name, "{}")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherTenantsUseOfASourceChangesNothingForItsProducer(boolean restricted) {
    Caller producer = restricted ? B : ROOT;
    assertTrue(isNew(A, "a.x", 1));
    assertEquals("0/0", mark(producer, restricted ? null : "b.x"));
    assertTrue(isNew(producer, "b.x", 1));
    assertTrue(isNew(A, "a.x", 2));
    assertTrue(isNew(A, "a.x", 3));
    assertTrue(isNew(A, "a.x", 9));

    useNode("n2");
    assertEquals("1/1", mark(producer, null));
    assertTrue(isNew(producer, "b.x", 2));
    assertFalse(isNew(producer, "b.x", 2));
    assertFalse(isNew(A, "a.x", 2));
    assertEquals("2/2", mark(producer, null));
    assertEquals("3/9", mark(A, null));
    Feed feed = data.feed().read(VersionVector.EMPTY, EntryFilter.ALL, 100);
    assertEquals(6, feed.entries().size());
    assertEquals(Set.of(), feed.conflicts());
    problem("merge-conflict", () -> isNew(producer, "b.y", 2));
    problem("forbidden", () -> mark(A, "b.x"));

    empty("a.x");
    assertTrue(isNew(producer, "b.x", 3));
    empty("b.x");
    problem("merge-conflict", () -> isNew(producer, "b.y", 3));
  }

  @Test
  void writersOfOneStreamShareASource() {
    Caller successor = new Caller("b2", B.roles(), B.rights(), () -> true);
    assertTrue(isNew(B, "b.x", 1));
    assertTrue(isNew(A, "a.x", 5));
    assertEquals("1/1", mark(successor, null));
    assertFalse(isNew(successor, "b.x", 1));
    assertTrue(isNew(successor, "b.x", 2));
    assertEquals("2/2", mark(B, null));
  }

  /** A node that began at a cut may have the ranges, but no entry that names a stream. */
  @Test
  void ownNumbersNeedNoKnownStream() {
    assertTrue(isNew(B, "b.x", 1));
    assertTrue(isNew(A, "a.x", 2));
    empty("a.x");
    nodes.node("n1").database.execute("delete from parley_source_producer");
    assertEquals("1/1", mark(B, null));
    assertTrue(isNew(B, "b.x", 2));
    assertEquals("2/2", mark(B, null));
    assertEquals("0/2", mark(A, null));
  }

  @Test
  void numbersFromBeforeTheUpgradeStayWithTheirStream() {
    assertTrue(isNew(B, "b.x", 1));
    assertTrue(isNew(B, "b.x", 2));
    nodes.node("n1").database.execute("delete from parley_source_producer");
    nodes
        .node("n1")
        .database
        .execute("delete from parley_source_range where source_hash <> '" + sourceHash() + "'");
    assertEquals("2/2", mark(B, null));
    assertEquals("0/0", mark(A, null));

    for (long number : new long[] {2, 3, 4}) {
      assertTrue(isNew(A, "a.x", number));
    }
    assertEquals("0/4", mark(A, null));
    assertEquals("2/2", mark(B, null));
    assertFalse(isNew(B, "b.x", 2));
    assertTrue(isNew(B, "b.x", 3));
    assertEquals("3/3", mark(B, null));
  }

  private static UUID sourceHash() {
    ByteBuffer hash = ByteBuffer.wrap(Hash.sha256(bytes("till")).bytes());
    return new UUID(hash.getLong(), hash.getLong());
  }

  @Test
  void anIdempotencyKeyBelongsToItsTenant() {
    String key = "k".repeat(255);
    append(A, "a.x", null, key);
    Appended first = append(B, "b.x", null, key);
    append(ROOT, "c.x", null, key);
    assertEquals(first, append(B, "b.x", null, key));
    assertEquals(
        "Idempotency-Key: got \"%s\" with another request than before, want a fresh key for each request"
            .formatted(key),
        problem("merge-conflict", () -> append(B, "b.y", null, key)).getString("detail"));

    for (Caller caller : List.of(A, B, A)) {
      byte[] line = bytes("{'op':'increment','name':'" + caller.name() + ".c','key':'line'}");
      JsonObject response =
          done(BatchResource.write(data, caller, line, null, false, "/")).get().build();
      assertEquals(200, first(response).getInt("status"));
    }
    assertEquals(1, data.counters().value("a.c").orElseThrow().intValue());
  }

  @Test
  void aKeyFromBeforeTheUpgradeStillCountsOnce() {
    Caller unscoped = new Caller("b", B.roles(), () -> true);
    assertEquals(append(unscoped, "b.x", null, "old"), append(B, "b.x", null, "old"));
    assertEquals(1, append(A, "a.x", null, "old").sequence());
  }

  @Test
  void aTenantsStreamsAreLimitedUntilOneIsRemoved() {
    append(A, "a.1");
    append(A, "a.2");
    useNode("n2");
    assertTrue(
        problem("limit-reached", () -> append(A, "a.3"))
            .getString("detail")
            .contains("parley.user.max-log-streams"));
    append(A, "a.2");
    append(B, "b.1");
    append(ROOT, "a.9");
    append(A, "a.9");
    problem("limit-reached", () -> append(B, "b.2"));

    problem("merge-conflict", () -> remove("a.1"));
    empty("a.1");
    remove("a.1");
    problem("unknown-name", () -> remove("a.1"));
    nodes.restart("n1");
    useNode("n1");
    assertEquals(List.of("a.2", "a.9", "b.1"), listed());
    problem("unknown-name", () -> StreamJson.one(data, CleanerStatus.IDLE, Rights.ALL, "a.1"));
    append(A, "a.3");
    problem("limit-reached", () -> append(ROOT, "a.1"));

    empty("b.1");
    remove("b.1");
    problem("limit-reached", () -> append(A, "a.1"));
    append(ROOT, "a.1");
    assertEquals(List.of("a.1", "a.2", "a.3", "a.9"), listed());
  }

  @Test
  void theLinesOfABatchCountTowardsTheLimit() {
    String line = "{'op':'append','text':'x','stream':'a.%d'}\n";
    byte[] lines = bytes(line.repeat(4).formatted(1, 1, 2, 3));
    assertEquals(
        List.of(201, 201, 201, 507),
        done(BatchResource.write(data, A, lines, null, false, "/"))
            .get()
            .build()
            .getJsonArray("items")
            .getValuesAs((JsonObject item) -> item.getInt("status")));
    assertEquals(List.of("a.1", "a.2"), listed());
  }

  private void setPolicy(StreamPolicy policy) {
    PolicyChange change = new PolicyChange(policy.stream(), PolicyChange.Limits.OWN, old -> policy);
    done(data.batches().commit(data.retention().policies().changing(change, present -> {})));
  }

  @Test
  void aRemovalEndsThePolicyButLosesNoEntryOfACutOffNode() {
    append(A, "a.1");
    empty("a.1");
    RetentionLimits limits = new RetentionLimits(0, 5, 0);
    setPolicy(new StreamPolicy("a.1", limits, limits, true));
    useNode("n2");
    nodes.node("n2").away(true);
    append(A, "a.1");
    useNode("n1");
    remove("a.1");
    assertEquals(List.of(), listed());
    nodes.node("n2").away(false);
    nodes.pass(Duration.ofSeconds(5));
    useNode("n1");
    assertEquals(2, nodes.node("n1").writer.state().entries());
    assertEquals(List.of("a.1"), listed());
    assertEquals(Set.of(), data.retention().policies().all().names());
  }

  @Test
  void neitherALockedNorTheDefaultStreamIsRemoved() {
    RetentionLimits none = RetentionLimits.NONE;
    setPolicy(new StreamPolicy("s", none, none, false));
    problem("erasure-forbidden", () -> remove("s"));
    problem("merge-conflict", () -> remove("default"));
  }

  @Test
  void aTenantsGroupsAreLimitedAndItDeletesOnlyItsOwn() {
    create(A, "a.1");
    create(A, "a.2");
    create(ROOT, "a.9");
    useNode("n2");
    problem("limit-reached", () -> create(A, "a.3"));
    create(A, "a.2");
    create(B, "b.1");
    problem("forbidden", () -> delete(A, "b.1"));
    problem("forbidden", () -> delete(A, "a.9"));
    problem("forbidden", () -> delete(new Caller("w", A.roles(), () -> true), "a.1"));

    delete(A, "a.1");
    create(ROOT, "a.1");
    problem("forbidden", () -> delete(A, "a.1"));
    create(A, "a.3");
    delete(ROOT, "a.3");
  }
}
