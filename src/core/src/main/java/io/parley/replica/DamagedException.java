package io.parley.replica;

import java.util.List;
import java.util.function.Supplier;

/** A read found damaged data. The rest of the store works, so a batch need not be abandoned. */
public final class DamagedException extends StoreException {
  private static final long serialVersionUID = 1;

  private final transient List<Damage> damage;
  private final transient List<NamedCell> intact;

  /** For a read that ended at the first damage. */
  public DamagedException(Damage damage) {
    this(List.of(damage), List.of());
  }

  /**
   * For a read of several named cells.
   *
   * @param damage not empty
   */
  public DamagedException(List<Damage> damage, List<? extends NamedCell> intact) {
    super(damage.get(0) + " is damaged in this node's database", null);
    this.damage = List.copyOf(damage);
    this.intact = List.copyOf(intact);
  }

  /** What is damaged. */
  public List<Damage> damage() {
    return damage;
  }

  /** The undamaged named cells that the same read found. */
  public List<NamedCell> intact() {
    return intact;
  }

  /** Runs a read of cells by name, and leaves out the damaged ones. */
  static <C extends NamedCell> List<C> skipping(CellKind<C> kind, Supplier<List<C>> read) {
    try {
      return read.get();
    } catch (DamagedException e) {
      return e.intact.stream().map(kind.type()::cast).toList();
    }
  }
}
