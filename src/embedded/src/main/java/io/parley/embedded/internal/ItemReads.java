package io.parley.embedded.internal;

import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ElementType;
import io.parley.api.http.Names;
import io.parley.client.SetMember;
import io.parley.client.Stored;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.node.state.CounterService;
import io.parley.node.state.Element;
import io.parley.node.state.Precondition;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.ElementCell;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads counters, maxima, registers, members and keys as the client's values. Thread-safe. */
record ItemReads(NodeServices node) {
  private static final int PAGE_ITEMS = 1000;

  /** The item, if its cells are in memory. Any thread may ask, because it reads no file. */
  Optional<CompletableFuture<Optional<Item>>> cached(ItemType type, String name, String key) {
    String cells = cellName(type, name, key);
    return Optional.ofNullable(node.node().cached(described(type).kind(), cells))
        .map(found -> CompletableFuture.completedFuture(item(type, cells, found)));
  }

  Optional<Item> stored(ItemType type, String name, String key) {
    return stored(type, cellName(type, name, key));
  }

  private Optional<Item> stored(ItemType type, String cells) {
    return item(type, cells, node.data().cells().read(described(type).kind(), cells));
  }

  /** Its positions are the names of cells. */
  ItemPage page(ItemType type, String scope, Optional<String> after) {
    boolean ofElements = type == ItemType.SET || type == ItemType.MAP;
    String prefix = ofElements ? ElementCell.nameOf(Names.check(scope), "") : Names.prefix(scope);
    NamedPage<String> names = node.names(described(type), prefix, after.orElse(""), PAGE_ITEMS);
    node.data()
        .cells()
        .prefetch(names.map(name -> new CellKey(described(type).kind(), name)).items());
    SequencedMap<String, Item> items = new LinkedHashMap<>();
    for (String name : names.items()) {
      stored(type, name)
          .ifPresent(item -> items.put(ofElements ? ElementCell.keyOf(name) : name, item));
    }
    return new ItemPage(items, names.next());
  }

  private static DataType<?> described(ItemType type) {
    return switch (type) {
      case COUNTER -> DataTypes.COUNTER;
      case MAXIMUM -> DataTypes.MAXIMUM;
      case REGISTER -> DataTypes.REGISTER;
      case SET -> DataTypes.SET;
      case MAP -> DataTypes.MAP;
    };
  }

  private static String cellName(ItemType type, String name, String key) {
    return described(type) instanceof ElementType elements
        ? elements.cellName(name, key)
        : Names.check(name);
  }

  private Optional<Item> item(ItemType type, String name, List<? extends NamedCell> cells) {
    return switch (type) {
      case COUNTER ->
          CounterService.value(name, DataType.cellsOf(CounterCell.KIND, cells), node.state())
              .map(Item.Amount::new);
      case MAXIMUM ->
          MaxCell.greatest(DataType.cellsOf(MaxCell.KIND, cells))
              .map(cell -> new Item.Amount(BigInteger.valueOf(cell.value())));
      case REGISTER ->
          node.data()
              .registers()
              .shown(
                  cells.isEmpty() ? Optional.empty() : Optional.of((RegisterCell) cells.getFirst()))
              .filter(cell -> !cell.deleted())
              .map(cell -> new Item.RegisterValue(copy(cell, cell.value(), cell.expires())));
      case SET -> element(ElementCell.SET, cells).map(ItemReads::member);
      case MAP ->
          element(ElementCell.MAP, cells)
              .map(
                  key ->
                      new Item.Values(
                          key.version(),
                          key.values().stream()
                              .map(one -> copy(one, one.value(), one.expires()))
                              .toList()));
    };
  }

  private Optional<Element> element(CellKind<ElementCell> kind, List<? extends NamedCell> cells) {
    return Optional.of(node.data().elements().shown(DataType.cellsOf(kind, cells)))
        .filter(element -> !element.isAbsent());
  }

  private static Item member(Element member) {
    ElementCell latest = member.latest();
    return new Item.Member(
        new SetMember(
            ElementCell.keyOf(latest.name()),
            member.version(),
            time(latest.timestamp()),
            expiry(latest.expires())));
  }

  /** A codec may keep or change the bytes, which the node's cache still holds. */
  private static Stored<byte[]> copy(Cell cell, byte @Nullable [] bytes, long expires) {
    return new Stored<>(
        Objects.requireNonNull(bytes).clone(),
        stamp(cell),
        time(cell.timestamp()),
        expiry(expires));
  }

  static String stamp(Cell cell) {
    return Precondition.stamp(cell.origin(), cell.version());
  }

  static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  private static Optional<Instant> expiry(long micros) {
    return micros == 0 ? Optional.empty() : Optional.of(time(micros));
  }
}
