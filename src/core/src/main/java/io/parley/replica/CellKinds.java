package io.parley.replica;

import io.parley.replica.internal.kind.DefinitionKind;
import io.parley.replica.internal.kind.KindTraits;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyWrites;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All kinds of {@link NamedCell}. Every kind listed here is replicated, stored, sent and tested.
 */
public final class CellKinds {
  static final List<KindBehavior<?>> BEHAVIORS =
      List.of(
          CounterCell.BEHAVIOR,
          RegisterCell.BEHAVIOR,
          BarrierCell.BEHAVIOR,
          HeaderCell.BEHAVIOR,
          AbortCell.BEHAVIOR,
          RemovalCell.BEHAVIOR,
          MaxCell.BEHAVIOR,
          UserCell.BEHAVIOR,
          GroupCell.BEHAVIOR,
          MemberCell.BEHAVIOR,
          PartitionCell.BEHAVIOR,
          MovesCell.BEHAVIOR,
          ReplayCell.BEHAVIOR,
          RetentionCell.BEHAVIOR,
          ErasureLockCell.BEHAVIOR,
          ErasureCell.BEHAVIOR,
          ExpiryCell.BEHAVIOR,
          ArchiveCell.BEHAVIOR,
          ArchiveStartCell.BEHAVIOR,
          CopiesCell.BEHAVIOR,
          IdentityBehaviors.WINDOW,
          IdentityBehaviors.CUT,
          OwnerCell.BEHAVIOR,
          MovedCell.BEHAVIOR,
          StartCell.BEHAVIOR,
          IdentityBehaviors.SOURCE,
          DefinitionCell.BEHAVIOR,
          PatternPolicyCell.BEHAVIOR,
          PatternLockCell.BEHAVIOR,
          RecordCell.BEHAVIOR,
          ElementBehavior.SET,
          ElementBehavior.MAP,
          BatchLanes.MARKS);

  public static final List<CellKind<?>> ALL =
      BEHAVIORS.stream().<CellKind<?>>map(KindBehavior::kind).toList();

  private static final Map<Integer, KindBehavior<?>> BEHAVIOR_BY_TAG =
      BEHAVIORS.stream().collect(Collectors.toMap(one -> one.kind().tag(), Function.identity()));

  private static final Map<Long, CellKind<?>> BY_TAG =
      ALL.stream().collect(Collectors.toMap(kind -> (long) kind.tag(), Function.identity()));

  private CellKinds() {}

  /** What a kind declares for Parley's other packages. Programs cannot use the result's type. */
  public static KindTraits<NamedCell> traits(CellKind<?> kind) {
    return behavior(kind);
  }

  /**
   * The cells of definitions, for Parley's other packages. Programs cannot use the result's type.
   */
  public static DefinitionKind<CellKind<?>, NamedCell, Stamp> definitions() {
    return DefinitionCell.ACCESS;
  }

  /** The cells of features' records, for Parley's other packages. */
  public static RecordKind<CellKind<?>, NamedCell, Stamp> records() {
    return RecordCell.ACCESS;
  }

  /**
   * All policies, for Parley's other packages. Programs cannot use the result's type.
   *
   * @param staged the cells that a batch is about to put into the store
   */
  public static Policies<RetentionCell, RetentionLimits> policies(
      Store store, List<NamedCell> staged) {
    return PolicyTable.of(store, staged);
  }

  /** The policies among some cells, for Parley's other packages. */
  public static Policies<RetentionCell, RetentionLimits> policies(List<NamedCell> cells) {
    return PolicyTable.of(cells);
  }

  /**
   * The policies that can concern one stream or pattern, for Parley's other packages.
   *
   * @param named {@code store::named} or {@code batch::named}
   */
  public static Policies<RetentionCell, RetentionLimits> policies(
      BiFunction<CellKind<?>, String, List<? extends NamedCell>> named, String name) {
    return PolicyTable.of(named, name);
  }

  /** As {@link #policies(Store, List)}, but only the result's locks are complete. */
  public static Policies<?, ?> locks(Store store, List<NamedCell> staged) {
    return PolicyTable.ofLocks(store, staged);
  }

  /** The locks that can concern one stream, for Parley's other packages. */
  public static Policies<?, ?> locks(WriteBatch batch, String stream) {
    return PolicyTable.ofLocks(batch, StreamPattern.requireName(stream));
  }

  /** For Parley's other packages. Programs cannot use the result's type. */
  public static PolicyWrites<RetentionLimits> policyWrites(WriteBatch batch) {
    return new BatchPolicies(batch);
  }

  /** Writes the tombstone of a value that {@link Store#expiredCells} has found. */
  public static void expire(NamedCell cell, WriteBatch batch) {
    behavior(cell).expire(cell, batch);
  }

  /** The behavior of a cell's kind. Pass it only cells of that kind. */
  static KindBehavior<NamedCell> behavior(NamedCell cell) {
    return behavior(cell.kind());
  }

  /** A program's own kind is not listed, and gets the defaults. */
  @SuppressWarnings("unchecked") // An override casts its argument to the kind's class.
  private static KindBehavior<NamedCell> behavior(CellKind<?> kind) {
    KindBehavior<?> listed = BEHAVIOR_BY_TAG.get(kind.tag());
    return (KindBehavior<NamedCell>)
        (listed != null && listed.kind().type().equals(kind.type())
            ? listed
            : new KindBehavior<>(kind, "other"));
  }

  /**
   * The cell with this stamp and {@link NamedCell#content}.
   *
   * @throws IllegalArgumentException if the kind is unknown or a value is out of bounds
   */
  public static NamedCell read(Stamp stamp, byte[] content) {
    long tag = new CanonicalReader(content).number();
    CellKind<?> kind = BY_TAG.get(tag);
    if (kind == null) {
      throw new IllegalArgumentException(
          "kind: got "
              + Long.toUnsignedString(tag)
              + ", want one of "
              + ALL.stream().map(CellKind::tag).toList());
    }
    return kind.read(stamp, content);
  }
}
