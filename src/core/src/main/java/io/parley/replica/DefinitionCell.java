package io.parley.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.internal.CounterExpiry;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.kind.DefinitionKind;
import io.parley.replica.internal.scan.CellMerge;
import org.jspecify.annotations.Nullable;

/**
 * Replicates a {@link Definition}, such as a view's or a sink's. Merge: the latest write wins.
 *
 * @param name the definition's kind, a slash, and its name
 * @param json null if it was deleted
 */
record DefinitionCell(Stamp stamp, String name, @Nullable String json) implements NamedCell {
  static final CellKind<DefinitionCell> KIND =
      new CellKind<>(
          32,
          DefinitionCell.class,
          false,
          (stamp, in) -> new DefinitionCell(stamp, in.name(), in.text()));

  static final KindBehavior<DefinitionCell> BEHAVIOR =
      new KindBehavior<>(KIND, "definition") {
        @Override
        boolean definesCounterExpiry(DefinitionCell cell) {
          return cell.name().startsWith(CounterExpiry.KIND);
        }
      };

  static final DefinitionKind<CellKind<?>, NamedCell, Stamp> ACCESS =
      new DefinitionKind<>() {
        @Override
        public CellKind<?> kind() {
          return KIND;
        }

        @Override
        public String cellName(String kind, String name) {
          return kind + "/" + GroupCell.requireName(kind, name);
        }

        @Override
        public NamedCell cell(Stamp stamp, String kind, String name, @Nullable String json) {
          return new DefinitionCell(stamp, cellName(kind, name), json);
        }

        @Override
        public @Nullable Definition read(NamedCell cell) {
          String json = ((DefinitionCell) cell).json();
          int slash = cell.name().indexOf('/');
          return json == null
              ? null
              : new Definition(
                  cell.name().substring(0, Math.max(0, slash)),
                  cell.name().substring(slash + 1),
                  json,
                  cell.timestamp());
        }
      };

  DefinitionCell {
    Checks.name(name);
    // A deletion has no JSON, and passes the check with a size of 1.
    int bytes = json == null ? 1 : json.getBytes(UTF_8).length;
    if (bytes < 1 || bytes > Definition.MAX_BYTES) {
      throw new InvalidInputException(
          "definition: got " + bytes + " bytes, want 1 to " + Definition.MAX_BYTES);
    }
  }

  @Override
  public CellKind<DefinitionCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(json);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  @Override
  public boolean live() {
    return json != null;
  }

  @Override
  public boolean confidential() {
    return true;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
