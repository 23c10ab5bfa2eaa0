package io.parley.replica;

/**
 * The {@link KindBehavior} of the kinds that {@link Removals} keeps in memory, such as erasures,
 * expiries and retention policies.
 */
abstract class RetentionBehavior<C extends NamedCell> extends KindBehavior<C> {
  RetentionBehavior(CellKind<C> kind, String label) {
    super(kind, label);
  }

  /** Takes note of a committed cell. */
  abstract void committed(C cell, Removals removals);

  /** Takes note of a cell that only the other side of a fork has. */
  void onlyThere(C theirs, PeerRemovals removals) {}
}
