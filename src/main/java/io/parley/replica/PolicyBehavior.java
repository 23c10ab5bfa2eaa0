package io.parley.replica;

import java.util.function.BiConsumer;

/** The behavior of a kind whose cells make up a {@link PolicyTable}. */
final class PolicyBehavior<C extends NamedCell> extends RetentionBehavior<C> {
  private final BiConsumer<PolicyTable, C> add;

  PolicyBehavior(CellKind<C> kind, BiConsumer<PolicyTable, C> add) {
    super(kind, "retention");
    this.add = add;
  }

  void addTo(PolicyTable table, C cell) {
    add.accept(table, cell);
  }

  @Override
  void committed(C cell, Removals removals) {
    addTo(removals.table(), cell);
  }
}
