package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.List;

/**
 * The lease of a consumer group's member, which runs from the cell's timestamp. Merge: a member's
 * cell with the greatest serial wins. It also replaces every cell that is {@link #WINDOW} serials
 * older, so that former members disappear without a sweep.
 *
 * @param name the group
 * @param serial one more than the greatest in the group that its writer knew
 * @param joined the serial with which the member joined
 * @param partitions those that it holds, ascending
 */
public record MemberCell(
    Stamp stamp,
    String name,
    String member,
    long serial,
    long joined,
    boolean left,
    List<Integer> partitions)
    implements NamedCell {
  /**
   * The distance in serials at which a cell replaces another member's. It is more than the cells
   * that the largest group writes during one lease, so a member that renews its lease is not
   * replaced.
   */
  public static final int WINDOW = 1024;

  public static final CellKind<MemberCell> KIND =
      new CellKind<>(
          11,
          MemberCell.class,
          false,
          (stamp, in) ->
              new MemberCell(
                  stamp,
                  in.name(),
                  in.name(),
                  in.natural(),
                  in.natural(),
                  in.flag(),
                  in.records(Partitions.MAX, Partitions::read)));

  static final KindBehavior<MemberCell> BEHAVIOR =
      new KindBehavior<>(KIND, "group", KindBehavior.InFork.DROP) {
        /* Even an idle group replaces its leases. */
        @Override
        public InSnapshot inSnapshot() {
          return InSnapshot.READ_FIRST;
        }

        @Override
        public boolean isHeartbeat(MemberCell cell) {
          return true;
        }
      };

  private static final Comparator<MemberCell> ORDER =
      Comparator.comparingLong(MemberCell::serial).thenComparing(CellMerge.ORDER);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public MemberCell {
    GroupCell.requireName("group", name);
    GroupCell.requireName("member", member);
    Checks.atLeast("serial", serial, 0);
    partitions = Records.ascending("partitions", partitions, one -> one, Partitions.MAX);
  }

  @Override
  public CellKind<MemberCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name)
        .text(member)
        .number(serial)
        .number(joined)
        .flag(left)
        .records(partitions, (one, out) -> out.number(one));
  }

  @Override
  public boolean replaces(NamedCell other) {
    MemberCell rival = (MemberCell) other;
    return member.equals(rival.member)
        ? ORDER.compare(this, rival) > 0
        : serial - rival.serial >= WINDOW;
  }

  @Override
  public boolean live() {
    return !left;
  }
}
