package io.parley.client.internal.group;

import io.parley.client.RefusedException;
import io.parley.client.Restore;
import io.parley.client.UnavailableException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.state.StateBytes;
import io.parley.client.internal.state.StateTable;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The checkpoint that a node offers for a partition, with the downloaded states.
 *
 * @param epoch the group's epoch, which changes when the group is rewound
 * @param latest the id of the latest checkpoint, even if an earlier one was restored
 * @param states all states that the checkpoint lists, by name
 * @param tables the contents of those states that were wanted and are not empty
 */
public record StoredPartition(
    Restore restore,
    String epoch,
    String latest,
    String cursor,
    Map<String, Ref> states,
    Map<String, StateTable> tables,
    List<Parked> parked,
    long maxStateBytes,
    int maxParked) {
  /**
   * Names a state in a checkpoint by the Merkle root of its bytes. An empty state has an empty
   * root.
   */
  public record Ref(String name, int format, long size, String root) {
    static Ref of(JsonObject json) {
      return new Ref(
          json.text("name"),
          (int) json.number("format"),
          json.number("size"),
          json.find("root").orElse(""));
    }

    String json() {
      Map<String, Object> json =
          new HashMap<>(Map.of("name", Json.quoted(name), "format", format, "size", size));
      if (size > 0) {
        json.put("root", Json.quoted(root));
      }
      return Json.object(json);
    }
  }

  /** A parked entry in a checkpoint. */
  public record Parked(String ref, int tries, String error) {
    private static final int MAX_ERROR = 200;

    static Parked of(JsonObject json) {
      return new Parked(json.text("ref"), (int) json.number("tries"), json.text("error"));
    }

    public static Parked after(Throwable failure, String ref, int tries) {
      StringBuilder line = new StringBuilder();
      failure
          .toString()
          .codePoints()
          .limit(MAX_ERROR)
          .map(c -> Character.isISOControl(c) ? ' ' : c)
          .forEach(line::appendCodePoint);
      return new Parked(ref, tries, line.toString());
    }

    String json() {
      return Json.object(
          Map.of("ref", Json.quoted(ref), "tries", tries, "error", Json.quoted(error)));
    }
  }

  /**
   * Downloads and verifies the wanted states. Blocks.
   *
   * @param get reads a path below the group's
   * @throws UnavailableException if another attempt may succeed
   */
  public static StoredPartition fetch(
      int partition, Predicate<String> wanted, Function<String, HttpResponse<byte[]>> get) {
    String path = "/partitions/" + partition;
    JsonObject json = Calls.object(get.apply(path + "/restore"));
    Map<String, Ref> states = new TreeMap<>();
    Map<String, StateTable> tables = new HashMap<>();
    for (Ref ref : json.object("checkpoint").objects("states", Ref::of)) {
      states.put(ref.name(), ref);
      if (ref.size() > 0 && wanted.test(ref.name())) {
        tables.put(ref.name(), download(path, ref, get));
      }
    }
    return new StoredPartition(
        Restores.of(partition, json),
        json.text("epoch"),
        json.find("latest").orElse(""),
        json.text("cursor"),
        states,
        tables,
        json.objects("parked", Parked::of),
        json.number("maxStateBytes"),
        (int) json.number("maxParked"));
  }

  private static StateTable download(
      String path, Ref ref, Function<String, HttpResponse<byte[]>> get) {
    StateBytes bytes;
    try {
      bytes =
          new StateBytes(get.apply(path + "/states/" + ref.name() + "?root=" + ref.root()).body());
    } catch (RefusedException e) {
      // Later checkpoints may have replaced this one meanwhile.
      throw new UnavailableException(
          "State \"%s\" could not be downloaded: %s".formatted(ref.name(), e.getMessage()), e);
    }
    if (!bytes.root().equals(ref.root())) {
      throw new UnavailableException(
          "The download of state \"%s\" has root %s instead of %s"
              .formatted(ref.name(), bytes.root(), ref.root()),
          null);
    }
    bytes.markStored();
    return StateTable.parse(ref.name(), bytes);
  }

  public StateTable table(String name) {
    return Objects.requireNonNullElseGet(tables.get(name), StateTable::new);
  }
}
