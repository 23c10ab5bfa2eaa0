package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.json.DefinitionJson;
import io.parley.node.state.DefinitionConflict.Change;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.kind.RecordKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Detects concurrent changes to one definition, such as a view, or to one user. The definition's
 * own cell keeps only the latest write, so each change also writes its text as a record, of which
 * concurrent ones all stay. Records with different texts are a conflict, and the next change
 * replaces them all.
 *
 * <p>A stored definition may have no matching record. It is then later than all records, so it ends
 * their conflict.
 */
record ChangeRecords(String kind, String name) {
  static final RecordKind<CellKind<?>, NamedCell, Stamp> CELLS = CellKinds.records();

  private static final String PREFIX = "changes/";

  /**
   * The kinds whose changes get records, which are those that people define. Other kinds are
   * written by the nodes themselves, and the last write wins without a conflict.
   */
  private static final Set<String> KINDS =
      Set.of("view", "sink", "site", "site-template", "threshold", DefinitionConflict.USER);

  /** Reads the cells of a kind and name, from a store or a batch. */
  interface Cells extends BiFunction<CellKind<?>, String, List<? extends NamedCell>> {}

  /**
   * Returns the records that a cell concerns, because it is one of them, or is their definition or
   * user.
   */
  static Optional<ChangeRecords> of(NamedCell cell) {
    int tag = cell.kind().tag();
    if (tag == UserCell.KIND.tag()) {
      return Optional.of(new ChangeRecords(DefinitionConflict.USER, cell.name()));
    }
    if (tag == CellKinds.definitions().kind().tag()) {
      return parse(cell.name());
    }
    return tag == CELLS.kind().tag() && cell.name().startsWith(PREFIX)
        ? parse(cell.name().substring(PREFIX.length()))
        : Optional.empty();
  }

  private static Optional<ChangeRecords> parse(String path) {
    String[] parts = path.split("/", 2);
    return parts.length == 2 && KINDS.contains(parts[0])
        ? Optional.of(new ChangeRecords(parts[0], parts[1]))
        : Optional.empty();
  }

  boolean areKept() {
    return KINDS.contains(kind);
  }

  private String cellName() {
    return PREFIX + kind + "/" + name;
  }

  /** The earliest first. */
  List<Change> read(Cells cells) {
    return cells.apply(CELLS.kind(), cellName()).stream()
        .sorted(Comparator.comparingLong(NamedCell::timestamp).thenComparing(NamedCell::origin))
        .map(
            cell -> {
              byte[] text = CELLS.value(cell);
              return new Change(
                  cell.origin().node(),
                  cell.timestamp(),
                  text.length == 0 ? null : new String(text, UTF_8));
            })
        .toList();
  }

  /** The conflict among the changes that {@link #read} has given. */
  Optional<DefinitionConflict> conflict(List<Change> changes, Cells cells) {
    if (changes.size() < 2) {
      return Optional.empty();
    }
    Optional<? extends NamedCell> definition = definition(cells);
    String text = definition.map(ChangeRecords::text).orElse(null);
    long written = definition.map(NamedCell::timestamp).orElse(0L);
    // The lost changes are those with another text than the definition, each text once.
    Set<@Nullable String> seen = new HashSet<>();
    seen.add(text);
    List<Change> lost = changes.stream().filter(one -> seen.add(one.json())).toList();
    // A change writes its record after the definition. Without such a later record of the same
    // text, the definition ends the conflict.
    return changes.stream()
        .filter(one -> !lost.isEmpty() && one.time() > written && Objects.equals(one.json(), text))
        .findFirst()
        .map(kept -> new DefinitionConflict(kind, name, kept, lost));
  }

  /** Replaces all records by one of the definition that the batch now has. */
  void write(WriteBatch batch) {

    byte[] text = definition(batch::named).map(ChangeRecords::text).orElse("").getBytes(UTF_8);
    List<? extends NamedCell> present = batch.named(CELLS.kind(), cellName());
    batch.write(stamp -> CELLS.cell(stamp, cellName(), present, text));
  }

  private Optional<? extends NamedCell> definition(Cells cells) {
    var definitions = CellKinds.definitions();
    return (kind.equals(DefinitionConflict.USER)
            ? cells.apply(UserCell.KIND, name)
            : cells.apply(definitions.kind(), definitions.cellName(kind, name)))
        .stream().findFirst();
  }

  private static @Nullable String text(NamedCell cell) {
    if (cell instanceof UserCell user) {
      return user.live() ? text(user.redacted()) : null;
    }
    Definition definition = CellKinds.definitions().read(cell);
    return definition == null ? null : definition.json();
  }

  /**
   * Returns a user's text for a record. The user must be {@linkplain UserCell#redacted redacted},
   * because an export hides the password hashes of users, but copies records as they are.
   */
  private static String text(UserCell redacted) {
    return DefinitionJson.object()
        .add("roles", DefinitionJson.strings(redacted.roles()))
        .add("password", Objects.requireNonNull(redacted.passwordHash()))
        .add("rights", Objects.requireNonNullElse(redacted.rights(), "unrestricted"))
        .build()
        .toString();
  }
}
