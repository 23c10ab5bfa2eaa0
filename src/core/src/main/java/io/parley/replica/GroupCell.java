package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A consumer group's definition. Its <b>epoch</b> rises with each rewind or deletion, which
 * invalidates its cursors. Merge: the greater epoch wins; then the one that began first, so that a
 * node which has not heard of a group cannot replace it by creating it; then the latest write.
 *
 * @param began the time at which this epoch began
 * @param generation the number of the epoch in which the group was created
 * @param assigned ascending by partition
 * @param checkpointRequested the time of the last request; 0: none
 */
public record GroupCell(
    Stamp stamp,
    String name,
    long epochNumber,
    long began,
    long generation,
    boolean deleted,
    GroupDefinition definition,
    List<Assigned> assigned,
    long checkpointRequested)
    implements NamedCell {

  public static final CellKind<GroupCell> KIND =
      new CellKind<>(
          10,
          GroupCell.class,
          false,
          (stamp, in) ->
              new GroupCell(
                  stamp,
                  in.name(),
                  in.natural(),
                  in.natural(),
                  in.natural(),
                  in.flag(),
                  GroupDefinition.read(in),
                  in.records(Partitions.MAX, one -> new Assigned(Partitions.read(one), one.name())),
                  in.natural()));

  static final KindBehavior<GroupCell> BEHAVIOR = new KindBehavior<>(KIND, "group");

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
  private static final int MAX_NAME_CHARS = 128;
  private static final Comparator<GroupCell> ORDER =
      Comparator.comparingLong(GroupCell::epochNumber)
          .thenComparingLong(cell -> -cell.began())
          .thenComparing(CellMerge.ORDER);

  /** A partition that an administrator gave to a member. */
  public record Assigned(int partition, String member) {
    /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
    public Assigned {
      requireName("member", member);
    }
  }

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public GroupCell {
    requireName("group", name);
    assigned = Records.ascending("assigned", assigned, Assigned::partition, Partitions.MAX);
  }

  /**
   * Returns a valid name of a group, member or state, or throws an {@link InvalidInputException}.
   */
  public static String requireName(String what, String name) {
    Checks.text(what, name, MAX_NAME_CHARS);
    if (!NAME.matcher(name).matches()) {
      throw new InvalidInputException(
          what
              + ": got \""
              + name
              + "\", want A-Z a-z 0-9 . _ -, beginning with a letter or digit");
    }
    return name;
  }

  /** The epoch that its cursors must have. */
  public GroupEpoch epoch() {
    return new GroupEpoch(epochNumber, definition.basis());
  }

  @Override
  public CellKind<GroupCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(epochNumber).number(began).number(generation).flag(deleted);
    definition
        .write(to)
        .records(assigned, (one, out) -> out.number(one.partition()).text(one.member()))
        .number(checkpointRequested);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return ORDER.compare(this, (GroupCell) other) > 0;
  }

  @Override
  public boolean live() {
    return !deleted;
  }
}
