package io.parley.api.data;

import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.response.DataWrite;
import io.parley.api.stream.WatchFilter;
import io.parley.api.stream.Watchable;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.Repetition;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.lane.Change;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Describes a type of named item, such as a counter or a register, to the routes, batches, watches
 * and the in-memory cluster. An item is stored as replicated <b>cells</b> ({@link NamedCell}) under
 * its name. {@link DataTypes} lists all types.
 *
 * @param <V> an item's merged state
 */
public interface DataType<V> {
  /** An item in a list. Watches need only the name, so the JSON is built on demand. */
  record Item(String name, Supplier<JsonObjectBuilder> json) {}

  /**
   * A write that a batch line can ask for.
   *
   * @param kind of the cells that it writes
   * @param fields those besides {@code op}, {@code name} and {@code key}
   */
  record BatchOp(
      CellKind<?> kind, String name, List<String> fields, Parser parser, Repeater repeater) {
    /** The name of the cells that a line writes. */
    public CellKey key(String item, JsonFields line) {
      return new CellKey(kind, DataTypes.of(kind).cellName(item, line));
    }

    /**
     * Parses a line. The supplier throws a {@link ForbiddenException} unless the rights allow it.
     */
    public Supplier<DataWrite<?>> parse(
        DataServices data, String item, JsonFields line, Rights rights) {
      Supplier<DataWrite<?>> write = parser.parse(data, item, line);
      boolean conditional = WriteTerms.isConditional(line);
      return () -> {
        if (conditional) {
          rights.requireReadName(item);
        }
        return NameRights.write(rights, item, write.get());
      };
    }

    /** How a valid line behaves in a request that has failed over. Only a reader sees the value. */
    public Repetition<JsonObjectBuilder> repetition(
        DataServices data, String item, JsonFields line, Rights rights) {
      Repetition<JsonObjectBuilder> plain = repeater.of(data, item, line);
      return new Repetition<>(
          WriteTerms.isConditional(line) ? Change.ONCE : plain.change(),
          plain.recall().andThen(json -> NameRights.shown(rights, item, json)));
    }
  }

  /** Invalid fields fail the whole batch; a refusal by the returned supplier fails one line. */
  interface Parser {
    Supplier<DataWrite<?>> parse(DataServices data, String name, JsonFields fields);
  }

  /** Describes a line for a failover, as if it had no condition and its caller had all rights. */
  interface Repeater {
    Repetition<JsonObjectBuilder> of(DataServices data, String name, JsonFields fields);
  }

  /** The watch parameter for a name, and the member that has the name in events. */
  String singular();

  /** The path, and the watch parameter for a prefix. */
  String plural();

  /** Tells the cursors of its lists from those of other lists. */
  default char cursorLetter() {
    return plural().charAt(0);
  }

  CellKind<?> kind();

  List<BatchOp> batchOps();

  /** The name of the cells that a batch line with this {@code name} writes. */
  default String cellName(String name, JsonFields line) {
    return name;
  }

  /** The names of the cells that a request to {@code /reads} asks for. */
  default List<String> cellNames(JsonFields request) {
    return request.texts(plural(), "names in strings").orElse(List.of()).stream()
        .map(Names::check)
        .toList();
  }

  /** The name by which rights apply to these cells. */
  default String nameForRights(String cellName) {
    return cellName;
  }

  /** Selects the cells that a watch of these names and prefixes follows. */
  default WatchFilter filter(Watchable cells, Set<String> names, Set<String> prefixes) {
    return new WatchFilter(cells, names, prefixes);
  }

  /** The state at this node, which may be a deletion; empty if it is unknown or was reset. */
  Optional<V> read(DataServices data, String name);

  /** The items that have a value and whose names follow {@code after}. */
  NamedPage<Item> list(
      NamedCellReader reader, NodeStatus node, String prefix, String after, int max);

  /** The response to a single write. */
  JsonObjectBuilder json(String name, V state);

  /** The item as {@link NamedReads} shows it. */
  default JsonObjectBuilder withValue(String name, V state) {
    return json(name, state);
  }

  /** The size of a value that can be large. */
  default int valueBytes(V state) {
    return 0;
  }

  /** Why the item has no value any more; empty if it has one. */
  default Optional<String> deletion(V state) {
    return Optional.empty();
  }

  /** The items that change with every log entry. Lists show them first. */
  default List<String> ofTheLog() {
    return List.of();
  }

  /**
   * The JSON that watchers receive for an item that has these cells in a state; empty if {@link
   * #read} would be.
   */
  Optional<byte[]> event(
      DataServices data, String name, List<? extends NamedCell> cells, ReplicaState state);

  /** Gives the cells that {@link #event} receives the type of their kind. */
  static <C extends NamedCell> List<C> cellsOf(CellKind<C> kind, List<? extends NamedCell> cells) {
    List<C> cast = new ArrayList<>(cells.size());
    for (NamedCell cell : cells) {
      cast.add(kind.type().cast(cell));
    }
    return cast;
  }

  /** The JSON that watchers receive for an item that was reset, or whose tombstone is purged. */
  default JsonObjectBuilder deletedEvent(String name) {
    return Json.object().add(singular(), name).add("deleted", true);
  }

  /** Whether the item has a value. */
  default boolean exists(DataServices data, String name) {
    return read(data, name).filter(state -> deletion(state).isEmpty()).isPresent();
  }

  /** Reads an item for a caller; throws {@link UnknownNameException} if it has no value. */
  default V require(DataServices data, String name) {
    V state = read(data, Names.check(name)).orElseThrow(() -> NamedList.unknown(singular(), name));
    Optional<String> deletion = deletion(state);
    if (deletion.isPresent()) {
      throw new UnknownNameException(
          "%s: got %s, which %s".formatted(singular(), Quoted.of(name), deletion.get()));
    }
    return state;
  }

  /** The JSON of the item that {@link #require} reads. */
  default JsonObjectBuilder show(DataServices data, String name) {
    return json(name, require(data, name));
  }
}
