package io.parley.api.data;

import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.DataServices;
import io.parley.node.error.ParleyException;
import io.parley.node.monitor.ReplicaLag;
import io.parley.replica.CellKey;
import io.parley.replica.DamagedException;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The names of one request to {@code /reads}. Each gets the status of a single read, so one that is
 * unknown, forbidden or damaged affects no other. Used once.
 */
@NullMarked
public final class NamedReads {
  /** The request has an array of names under each of these. */
  public static final List<String> FIELDS = DataTypes.ALL.stream().map(DataType::plural).toList();

  static final int MAX_NAMES = 256;

  /** The limit on the registers' values in one response. */
  static final int MAX_VALUE_BYTES = 128 * 1024;

  /** About the longest item or problem, without a value. */
  private static final int ITEM_BYTES = 1024;

  private record Wanted(DataType<?> type, String name) {}

  private final List<Wanted> wanted;
  private int valueBytes;

  private NamedReads(List<Wanted> wanted) {
    this.wanted = wanted;
  }

  /** Throws a {@link RequestException} unless the request is valid. */
  public static NamedReads of(JsonFields request) {
    List<Wanted> wanted = new ArrayList<>();
    for (DataType<?> type : DataTypes.ALL) {
      for (String name : type.cellNames(request)) {
        wanted.add(new Wanted(type, name));
      }
    }
    if (wanted.isEmpty() || wanted.size() > MAX_NAMES) {
      throw RequestException.invalid(
          "body: got %d names, want 1 to %d in %s".formatted(wanted.size(), MAX_NAMES, FIELDS));
    }
    return new NamedReads(wanted);
  }

  long maxBytes() {
    return MAX_VALUE_BYTES + (long) ITEM_BYTES * wanted.size();
  }

  /**
   * The response, with the items in the order of {@link #FIELDS} and then of the request.
   *
   * @param lag present while this node is behind, so that an unknown name may still arrive
   * @param instance the request's path, for problems
   */
  public byte[] read(DataServices data, Rights rights, Optional<ReplicaLag> lag, String instance) {
    List<CellKey> readable = new ArrayList<>(wanted.size());
    for (Wanted one : wanted) {
      if (rights.mayReadName(one.type().nameForRights(one.name()))) {
        readable.add(new CellKey(one.type().kind(), one.name()));
      }
    }
    data.cells().prefetch(readable);
    JsonArrayBuilder items = Json.array();
    for (Wanted one : wanted) {
      try {
        rights.requireReadName(one.type().nameForRights(one.name()));
        items.add(Json.object().add("status", 200).add("body", body(data, one.type(), one.name())));
      } catch (ParleyException | ForbiddenException | RequestException | DamagedException e) {
        Problem plain = Problems.of(e);
        Problem why = lag.map(plain::at).orElse(plain);
        items.add(Json.object().add("status", why.status()).add("body", why.json(instance)));
      }
    }
    return Json.bytes(Json.object().add("items", items));
  }

  private <V> JsonObjectBuilder body(DataServices data, DataType<V> type, String name) {
    V state = type.require(data, name);
    int bytes = type.valueBytes(state);
    if (bytes > MAX_VALUE_BYTES - valueBytes) {
      throw RequestException.tooLarge(
          "The value of %s does not fit in this response, which takes %d bytes of values. Read it with a GET below /%s."
              .formatted(Quoted.of(type.nameForRights(name)), MAX_VALUE_BYTES, type.plural()));
    }
    valueBytes += bytes;
    return type.withValue(name, state);
  }
}
