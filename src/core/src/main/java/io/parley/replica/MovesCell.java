package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import java.util.List;

/**
 * The history of a consumer group's partitions moving between members, as far as one origin has
 * recorded it. The group's whole history consists of the cells of all origins.
 *
 * <p>Merge: the greater generation wins, and within it each origin's latest write. So deleting a
 * group takes only one empty cell of a later generation, which replaces the histories of all
 * origins.
 *
 * @param name the group's name
 * @param generation tells the group from an earlier one of the same name
 * @param total how many moves this origin has recorded, including those that no longer fit into
 *     {@code recent}
 * @param recent the latest moves, newest first
 */
public record MovesCell(Stamp stamp, String name, long generation, long total, List<Move> recent)
    implements NamedCell {
  /** The length of the history. */
  public static final int MAX_RECENT = 256;

  public static final CellKind<MovesCell> KIND =
      new CellKind<>(
          13,
          MovesCell.class,
          false,
          (stamp, in) ->
              new MovesCell(
                  stamp,
                  in.name(),
                  in.natural(),
                  in.natural(),
                  in.records(MAX_RECENT, Move::read)));

  static final KindBehavior<MovesCell> BEHAVIOR =
      new KindBehavior<>(KIND, "group", KindBehavior.InFork.DROP);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public MovesCell {
    GroupCell.requireName("group", name);
    Checks.range("moves", recent.size(), 0, MAX_RECENT);
    recent = List.copyOf(recent);
  }

  @Override
  public CellKind<MovesCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(generation).number(total).records(recent, Move::write);
  }

  @Override
  public boolean replaces(NamedCell other) {
    MovesCell rival = (MovesCell) other;
    return generation == rival.generation
        ? origin().equals(rival.origin()) && version() > rival.version()
        : generation > rival.generation;
  }

  @Override
  public boolean live() {
    return total > 0;
  }
}
