package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.internal.dedup.CutIdentitiesCell;
import io.parley.replica.internal.dedup.IdWindowCell;
import io.parley.replica.internal.dedup.SourceCell;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.StartMark;
import io.parley.replica.internal.identity.SourceNumbers;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.lane.MarkCell;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CanonicalTest {

  @ParameterizedTest
  @MethodSource("vectors")
  void theCanonicalBytesOfACellAreTheKnownOnes(JsonObject vector) {
    Cell cell = cell(vector);
    byte[] bytes = cell.canonical();
    if (cell instanceof UserCell user && user.live()) {
      assertEquals(vector.getString("redacted"), HexFormat.of().formatHex(bytes));
      bytes = user.unredactedCanonical();
    }

    assertEquals(vector.getString("canonical"), HexFormat.of().formatHex(bytes));
    assertEquals(vector.getString("leafHash"), MerkleTree.leafHash(bytes).hex());
    if (cell instanceof BarrierCell barrier) {
      assertEquals(vector.getString("opening"), barrier.opening().hex());
    }
  }

  @Test
  void eachKindHasAVector() throws IOException {
    Set<Integer> tags = new TreeSet<>();
    for (JsonObject vector : vectors()) {
      if (cell(vector) instanceof NamedCell named) {
        tags.add(named.kind().tag());
      }
    }
    assertEquals(CellKinds.ALL.stream().map(CellKind::tag).collect(Collectors.toSet()), tags);
  }

  @Test
  void theDigestOfAStateIsTheKnownOne() throws IOException {
    try (InputStream in = CanonicalTest.class.getResourceAsStream("/vectors/digest.json");
        JsonReader reader = Json.createReader(in)) {
      JsonObject vector = reader.readObject();
      TreeMap<Origin, Digest.Summary> origins = new TreeMap<>();
      for (JsonObject one : vector.getJsonArray("origins").getValuesAs(JsonObject.class)) {
        origins.put(
            origin(one),
            new Digest.Summary(
                Long.parseLong(one.getString("version")),
                new LogHead(Long.parseLong(one.getString("logSize")), hash(one, "logRoot")),
                hash(one, "cells")));
      }
      assertEquals(vector.getString("stateDigest"), new Digest(origins).stateDigest().hex());
    }
  }

  private static Origin origin(JsonObject vector) {
    return new Origin(
        vector.getString("node"), HexFormat.fromHexDigitsToLong(vector.getString("incarnation")));
  }

  private static Cell cell(JsonObject vector) {
    Origin origin = origin(vector);
    long version = Long.parseLong(vector.getString("version"));
    long timestamp = Long.parseLong(vector.getString("timestamp"));
    return switch (vector.getString("kind")) {
      case "entry" ->
          new Entry(
              new Stamp(origin, version, timestamp),
              Long.parseLong(vector.getString("sequence")),
              vector.getString("mediaType"),
              HexFormat.of().parseHex(vector.getString("salt")),
              HexFormat.of().parseHex(vector.getString("payload")));
      case "stream entry" ->
          streamEntry(vector)
              .at(
                  new Stamp(origin, version, timestamp),
                  Long.parseLong(vector.getString("sequence")),
                  HexFormat.of().parseHex(vector.getString("salt")));
      case "counter" ->
          new CounterCell(
              new Stamp(origin, version, timestamp),
              vector.getString("name"),
              new PnCounter.Share(
                  Long.parseLong(vector.getString("increments")),
                  Long.parseLong(vector.getString("decrements"))));
      case "register" -> {
        boolean deleted = vector.isNull("value");
        yield new RegisterCell(
            new Stamp(origin, version, timestamp),
            vector.getString("name"),
            deleted ? null : vector.getString("mediaType"),
            deleted ? null : HexFormat.of().parseHex(vector.getString("value")));
      }
      case "user" ->
          new UserCell(
              new Stamp(origin, version, timestamp),
              vector.getString("name"),
              vector.getString("passwordHash", null),
              vector.getJsonArray("roles").getValuesAs(JsonString::getString),
              vector.getString("rights", null));
      case "maximum" ->
          new MaxCell(
              new Stamp(origin, version, timestamp),
              vector.getString("name"),
              Long.parseLong(vector.getString("value")));
      case "group", "member", "partition", "moves", "replay" ->
          ofGroup(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "retention",
          "lock",
          "erasure",
          "expiry",
          "counter reset",
          "maximum reset",
          "expired register" ->
          ofRetention(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "archive policy", "archived", "archive start", "copies" ->
          ofArchive(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "definition" ->
          new DefinitionCell(new Stamp(origin, version, timestamp), "view/v", "{}");
      case "record" ->
          new RecordCell(
              new Stamp(origin, version, timestamp),
              "r",
              VersionVector.EMPTY.with(origin, 2),
              new byte[] {7});
      case "member of a set", "removed member", "entry of a map" ->
          ofElement(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "deleted definition" ->
          new DefinitionCell(new Stamp(origin, version, timestamp), "view/v", null);
      case "pattern policy",
          "pattern policy after other writes",
          "deleted pattern policy",
          "deleted pattern policy after other writes",
          "pattern lock" ->
          ofPattern(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "mark", "mark of a failover", "ended marks" ->
          ofLane(vector.getString("kind"), new Stamp(origin, version, timestamp));
      case "owner" ->
          new OwnerCell(new Stamp(origin, version, timestamp), "group/g", Hash.sha256(), 2);
      case "moved" ->
          new MovedCell(
              new Stamp(origin, version, timestamp),
              "moved",
              new MovedRange(new Origin("b", 2), 3, 4, 7, 9, false));
      case "start" ->
          StartCell.of(
              new Stamp(origin, version, timestamp), new StartMark(0, 9, 2, 1, 5, 1, false));
      case "id window", "cut identities", "source" ->
          ofIdentities(vector.getString("kind"), new Stamp(origin, version, timestamp));
      default -> checkpoint(vector, origin, version, timestamp);
    };
  }

  private static Cell ofLane(String kind, Stamp stamp) {
    List<MarkCell.Run> runs = List.of(new MarkCell.Run(2, 1, true));
    MarkCell first = new MarkCell(stamp, "l", 7, 1, 9, runs, List.of(), List.of());
    List<MarkCell.LineChange> changes =
        List.of(
            new MarkCell.LineChange(0, new Change(Change.Type.ADD, "c", 5)),
            new MarkCell.LineChange(
                1, new Change(Change.Type.ENTRY, ElementCell.nameOf("m", "k"), 0)));
    return switch (kind) {
      case "mark" -> first;
      case "mark of a failover" -> new MarkCell(stamp, "l", 7, 2, 9, runs, changes, List.of());
      default -> MarkCell.ending(stamp, List.of(first));
    };
  }

  private static Cell ofElement(String kind, Stamp stamp) {
    VersionVector seen = VersionVector.EMPTY.with(stamp.origin(), 2);
    String ann = ElementCell.nameOf("s", "ann");
    String tea = ElementCell.nameOf("m", "tea");
    return switch (kind) {
      case "member of a set" ->
          new ElementCell(ElementCell.SET, stamp, ann, 0, seen, null, new byte[0], 9);
      case "removed member" -> new ElementCell(ElementCell.SET, stamp, ann, 1, seen, null, null, 0);
      default -> new ElementCell(ElementCell.MAP, stamp, tea, 0, seen, "a/b", new byte[] {7}, 0);
    };
  }

  private static Cell ofRetention(String kind, Stamp stamp) {
    EntryRef ref = new EntryRef(new Origin("b", 2), 7);
    return switch (kind) {
      case "retention" ->
          new RetentionCell(stamp, "s", new RetentionLimits(1, 2, 3), new RetentionLimits(4, 5, 6));
      case "lock" -> new ErasureLockCell(stamp, "s");
      case "erasure" ->
          new ErasureCell(stamp, "why", "admin", ErasureCell.hashOf("k"), null, List.of("s"), null);
      case "expiry" -> new ExpiryCell(stamp, "s", ref, null, 9);
      case "counter reset" -> new CounterCell(stamp, "c", new PnCounter.Share(5, 1), 0, ref, 9);
      case "maximum reset" -> new MaxCell(stamp, "m", 5, 9, true);
      default -> new RegisterCell(stamp, "r", null, null, 0, new Stamp(ref.origin(), 7, 9));
    };
  }

  private static Cell ofPattern(String kind, Stamp stamp) {
    String plain = kind.replace(" after other writes", "");
    VersionVector seen =
        plain.equals(kind) ? VersionVector.EMPTY : VersionVector.EMPTY.with(new Origin("b", 2), 5);
    return switch (plain) {
      case "pattern policy" ->
          new PatternPolicyCell(
              stamp,
              "s.*",
              false,
              new RetentionLimits(1, 2, 3),
              new RetentionLimits(4, 5, 6),
              new RetentionLimits(7, 8, 9),
              seen);
      case "deleted pattern policy" -> PatternPolicyCell.deletion(stamp, "s.*", seen);
      default -> new PatternLockCell(stamp, "s.*");
    };
  }

  private static Cell ofArchive(String kind, Stamp stamp) {
    Origin origin = new Origin("b", 2);
    return switch (kind) {
      case "archive policy" ->
          new RetentionCell(
              stamp, "s", RetentionLimits.NONE, RetentionLimits.NONE, new RetentionLimits(7, 8, 9));
      case "archived" -> new ArchiveCell(stamp, "s", new EntryRef(origin, 7), 9, 3, 4, 5, 6);
      case "archive start" -> new ArchiveStartCell(stamp, "o", new LogMark(256, 300, 9));
      default ->
          new CopiesCell(
              stamp, "o/0", List.of(new CopiesCell.Copy(4, new LogIndex.Location(origin, 5, 7))));
    };
  }

  private static Cell ofIdentities(String kind, Stamp stamp) {
    CutIdentitiesCell.Item item = new CutIdentitiesCell.Item(Hash.sha256(), 4, 7, 9, 3, 5);
    return switch (kind) {
      case "id window" ->
          new IdWindowCell(
              stamp, "a", new IdWindowCell.Window(7, List.of(new IdWindowCell.Unheard("b", 9))));
      case "cut identities" ->
          new CutIdentitiesCell(
              stamp,
              "n",
              new Origin("b", 2),
              List.of(new CutIdentitiesCell.Part("s", "a/b", List.of(item))));
      default ->
          new SourceCell(
              stamp,
              "n",
              new SourceNumbers(new UUID(1, 2), List.of(new SourceNumbers.Range(3, 4))));
    };
  }

  private static Cell ofGroup(String kind, Stamp stamp) {
    EntryRef ref = new EntryRef(new Origin("b", 2), 7);
    VersionVector vector = VersionVector.EMPTY.with(ref.origin(), ref.version());
    PartitionCheckpoint checkpoint =
        new PartitionCheckpoint(
            4,
            5,
            "m",
            vector,
            List.of(new StateRef("s", 1, 10, Hash.sha256())),
            List.of(new FailedEntry(ref, 3, "e", 6, true)));
    GroupDefinition definition = new GroupDefinition(List.of("orders.*"), 4, 9, 1_000_000, 5, 3);
    return switch (kind) {
      case "group" ->
          new GroupCell(
              stamp, "g", 2, 5, 1, false, definition, List.of(new GroupCell.Assigned(1, "m")), 6);
      case "member" -> new MemberCell(stamp, "g", "m", 8, 2, false, List.of(0, 3));
      case "partition" ->
          new PartitionCell(
              stamp, "g/1", new GroupEpoch(2, 77), vector, List.of(checkpoint), 4, 20);
      case "moves" ->
          new MovesCell(
              stamp, "g", 1, 9, List.of(new Move(5, 1, "k", "m", 10, Move.Reason.EXPIRED)));
      default -> new ReplayCell(stamp, "g/1", 2, List.of(new ReplayCell.Request(ref, 3, true)));
    };
  }

  private static NewEntry streamEntry(JsonObject vector) {
    String id = vector.getString("id", null);
    long sequence = Long.parseLong(vector.getString("sourceSequence", "0"));
    return new NewEntry(
        vector.getString("stream"),
        vector.getString("mediaType"),
        HexFormat.of().parseHex(vector.getString("payload")),
        new EntryAttributes(
            vector.getString("key", null),
            id == null && sequence == 0
                ? null
                : new Identity(id, vector.getString("source", null), sequence),
            vector.getString("writer", null),
            vector.containsKey("fingerprint") ? hash(vector, "fingerprint") : null,
            null));
  }

  private static CheckpointCell checkpoint(
      JsonObject vector, Origin origin, long version, long timestamp) {
    String id = vector.isNull("id") ? null : vector.getString("id");
    if (vector.getString("kind").equals("barrier")) {
      return new BarrierCell(
          new Stamp(origin, version, timestamp),
          id,
          new TreeSet<>(
              vector.getJsonArray("expected").getValuesAs(JsonString.class).stream()
                  .map(JsonString::getString)
                  .toList()),
          Long.parseLong(vector.getString("timeout")),
          vector.getBoolean("automatic"));
    }
    long opened = Long.parseLong(vector.getString("opened"));
    return switch (vector.getString("kind")) {
      case "header" ->
          new HeaderCell(
              new Stamp(origin, version, timestamp),
              id,
              opened,
              hash(vector, "opening"),
              vector.getString("of"),
              Long.parseLong(vector.getString("logicalTime")),
              Long.parseLong(vector.getString("size")),
              hash(vector, "root"));
      case "abort" -> new AbortCell(new Stamp(origin, version, timestamp), id, opened);
      case "removal" -> new RemovalCell(new Stamp(origin, version, timestamp), id, opened);
      default -> throw new AssertionError("kind: got " + vector.getString("kind"));
    };
  }

  private static Hash hash(JsonObject vector, String field) {
    return Hash.of(HexFormat.of().parseHex(vector.getString(field)));
  }

  static List<JsonObject> vectors() throws IOException {
    try (InputStream in = CanonicalTest.class.getResourceAsStream("/vectors/canonical.json");
        JsonReader reader = Json.createReader(in)) {
      return reader.readArray().stream().map(JsonValue::asJsonObject).toList();
    }
  }
}
