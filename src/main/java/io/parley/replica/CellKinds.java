package io.parley.replica;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All kinds of {@link NamedCell}. Every kind listed here is replicated, stored, sent and tested.
 */
public final class CellKinds {
  public static final List<CellKind<?>> ALL =
      List.of(
          CounterCell.KIND,
          RegisterCell.KIND,
          BarrierCell.KIND,
          HeaderCell.KIND,
          AbortCell.KIND,
          RemovalCell.KIND,
          MaxCell.KIND,
          UserCell.KIND,
          GroupCell.KIND,
          MemberCell.KIND,
          PartitionCell.KIND,
          MovesCell.KIND,
          ReplayCell.KIND,
          RetentionCell.KIND,
          ErasureLockCell.KIND,
          ErasureCell.KIND,
          ExpiryCell.KIND,
          ArchiveCell.KIND,
          ArchiveStartCell.KIND,
          CopiesCell.KIND);

  private static final Map<Long, CellKind<?>> BY_TAG =
      ALL.stream().collect(Collectors.toMap(kind -> (long) kind.tag(), Function.identity()));

  private CellKinds() {}

  /** As {@link #read(Stamp, byte[], int)}, of any kind. */
  public static NamedCell read(Stamp stamp, byte[] content) {
    return read(stamp, content, Integer.MAX_VALUE);
  }

  /**
   * The cell with this stamp and {@link NamedCell#content}.
   *
   * @param version of the protocol; kinds from later versions count as unknown
   * @throws IllegalArgumentException if the kind is unknown or a value is out of bounds
   */
  public static NamedCell read(Stamp stamp, byte[] content, int version) {
    long tag = new CanonicalReader(content).number();
    CellKind<?> kind = BY_TAG.get(tag);
    if (kind == null || kind.since() > version) {
      throw new IllegalArgumentException(
          "kind: got "
              + Long.toUnsignedString(tag)
              + ", want one of "
              + ALL.stream().filter(known -> known.since() <= version).map(CellKind::tag).toList());
    }
    return kind.read(stamp, content);
  }
}
