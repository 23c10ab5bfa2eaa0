package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.batch.BatchResource;
import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Snapshot;
import io.parley.checkpoint.StateHasher;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.merkle.Hash;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.writer.Operation;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.admin.StoredClusterEvents;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.CellKinds;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.Replicas;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Leaves a marker in every place of a node that can hold a user's bytes, and removes them all. */
record Hideouts(WipingNode node) {
  private static final String KEY = "marker-key";

  /** It repeats itself, so no file has it uncompressed. */
  private static final String COMPRESSED = "marker-block ".repeat(4);

  private static final List<String> MARKERS =
      List.of(
          KEY,
          COMPRESSED,
          "marker-payload",
          "marker-id",
          "marker-source",
          "marker-writer",
          "marker-deleted-register",
          "marker-overwritten-register",
          "marker-removed-entry",
          "marker-removed-rival",
          "marker-replaced-entry",
          "marker-expired-entry",
          "marker-state",
          "marker-parked-error",
          "marker-retried-error",
          "marker-discarded-error",
          "marker-released-response");

  private static final String CONFLICTS =
      """
      {"op":"append","stream":"s","text":"other","id":"marker-id"}
      {"op":"append","stream":"s","text":"other","source":"marker-source","sourceSequence":1}
      """;

  void fill() {
    write(Hideouts::appendBlock);
    write(batch -> batch.put("deleted", "a/b", "marker-deleted-register".getBytes(UTF_8)));
    write(batch -> batch.put("changed", "a/b", "marker-overwritten-register".getBytes(UTF_8)));
    putEntry("removed", "marker-removed-entry", 0);
    putEntry("removed", "marker-removed-rival", 0);
    putEntry("replaced", "marker-replaced-entry", 0);
    putEntry("expired", "marker-expired-entry", 1);
    storeState();
    var options = new Groups.Options(List.of("s"), 1, 0, Duration.ofHours(1), 2, null);
    write(batch -> Groups.put(batch, "g", options));
    write(batch -> Members.renew(batch, "g", "m", Set.of()));
    EntryRef parked = append(KEY, "marker-payload", Identity.of("marker-id"));
    fail(parked, "first");
    fail(parked, "marker-parked-error");
    fail(
        append(KEY, "marker-payload", new Identity(null, "marker-source", 1)),
        "marker-retried-error");
    EntryRef discarded = append("another key", "kept", null);
    fail(discarded, "first");
    fail(discarded, "marker-discarded-error");
    assertEquals(2, batch().split("\"status\":409,\"body\"", -1).length - 1, batch());
    storeReleasedResponse();
    storeFailureAsEvent();
    Snapshot.write(
        node.state(),
        node.store,
        piece -> assertFalse(new String(piece, UTF_8).contains("-error"), "in a snapshot"));
    node.transactions.run(em -> {});
    node.database.execute("analyze");
    node.database.execute("checkpoint");
  }

  void assertAllIn(Path folder) throws IOException {
    for (String marker : MARKERS) {
      assertFalse(FileSearch.find(folder, marker).isEmpty(), marker);
    }
  }

  void remove() {
    write(batch -> batch.delete("deleted"));
    write(batch -> batch.put("changed", "a/b", new byte[1]));
    write(batch -> Elements.remove(batch, ElementCell.MAP, entry("removed"), one -> true));
    write(batch -> Elements.put(batch, entry("replaced"), "a/b", new byte[1], 0, one -> true));
    List<NamedCell> due = node.store.expiredCells(1, 9);
    Replicas.write(node.replica, batch -> due.forEach(cell -> CellKinds.expire(cell, batch)));
    assertFalse(node.database.chunks().sweep(Set.of(), 100));
    EntryRef discarded = node.data.groups().get("g").partition(0).parked().get(1).ref();
    write(
        batch -> {
          int count = Groups.requestReplay(batch, "g", Set.of(discarded), true);
          ErasedErrors.removeDiscarded(batch, "g");
          return count;
        });
    write(node.data.retention().erasingKey(KEY, null, "asked", "admin").operation());
    // A member that had read the entry before.
    fail(node.data.groups().get("g").partition(0).parked().get(0).ref(), "marker-late-error");
  }

  void assertNoneIn(Path folder) throws IOException {
    for (String marker : MARKERS) {
      assertEquals(List.of(), FileSearch.find(folder, marker), marker);
    }
    assertEquals(List.of(), FileSearch.find(folder, "marker-"));
    assertTrue(batch().contains("\"status\":409") && !batch().contains("marker-"), batch());
    assertEquals(1, node.data.groups().get("g").partition(0).parked().size());
  }

  private static String entry(String key) {
    return ElementCell.nameOf("map", key);
  }

  private void putEntry(String key, String value, long expires) {
    write(
        batch ->
            Elements.put(batch, entry(key), "a/b", value.getBytes(UTF_8), expires, one -> false));
  }

  private <T> T write(Operation<T> operation) {
    return node.write(operation, 0).join();
  }

  private EntryRef append(String key, String payload, Identity identity) {
    var attributes = new EntryAttributes(key, identity, identity == null ? null : "marker-writer");
    return EntryRef.of(
        write(
            batch -> batch.append(new NewEntry("s", "a/b", payload.getBytes(UTF_8), attributes))));
  }

  /** The marker comes last, so that it is beyond the first of PostgreSQL's chunks. */
  private static Entry appendBlock(WriteBatch batch) {
    Random random = new Random(1);
    for (int i = 1; i < StoredEntries.BLOCK; i++) {
      byte[] payload = new byte[200];
      random.nextBytes(payload);
      batch.append("a/b", Arrays.copyOf(payload, 250));
    }
    var attributes = new EntryAttributes(KEY, null, null);
    return batch.append(new NewEntry("packed", "a/b", COMPRESSED.getBytes(UTF_8), attributes));
  }

  private void fail(EntryRef ref, String error) {
    String epoch = node.data.groups().get("g").epoch().toString();
    write(node.data.groups().failing(node.data.groups().get("g"), epoch, "m", ref, error));
  }

  /** Two, so that PostgreSQL keeps samples of them in its statistics. */
  private void storeState() {
    ChunkStore store = node.database.chunks();
    for (String text : List.of("marker-state 1", "marker-state 2")) {
      List<Chunk> chunks = new ArrayList<>();
      StateHasher hasher = new StateHasher(chunks::add);
      hasher.update(text.getBytes(UTF_8));
      var head = hasher.head();
      long begun = store.begin();
      store.append(begun, chunks);
      store.finish(begun, head);
    }
  }

  private String batch() {
    Caller caller = new Caller("ann", Set.of(Role.ADMIN), () -> true);
    return BatchResource.write(node.data, caller, CONFLICTS.getBytes(UTF_8), "batch", false, "/")
        .toCompletableFuture()
        .join()
        .get()
        .build()
        .toString();
  }

  private void storeReleasedResponse() {
    String response =
        "{\"items\":[{\"status\":409,\"body\":{\"detail\":\"id: got \\\"marker-released-response\\\\\\\""
            + " with another key, media type or payload than before, want the first content again\"}}]}";
    write(
        batch -> {
          batch.attach(
              new IdempotentAnswer(
                  "released", Hash.sha256(), batch.current(), 0, 1, 0, batch.now(), response));
          return true;
        });
  }

  /** A node that cannot commit stores the reason, and a database quotes the row that it refuses. */
  private void storeFailureAsEvent() {
    String insert = "insert into parley_setting (name, content) values (?, '')";
    StoreException failure =
        assertThrows(
            StoreException.class,
            () ->
                node.transactions.write(
                    "write",
                    em -> List.of(1, 2).forEach(i -> Statements.update(em, insert, "quoted-row"))));
    assertTrue(failure.getMessage().contains("23505"), failure.getMessage());
    var events = new StoredClusterEvents(node.database.factory(), node.transactions);
    events.add(
        List.of(new ClusterEvent(0, 1, ClusterEvent.Kind.NOT_READY, "a", failure.getMessage())), 9);
    assertFalse(events.before(9, 9).toString().contains("quoted-row"));
  }
}
