package io.parley.replica;

import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The {@link KindBehavior} of retention policies and erasure locks. It adds each committed cell to
 * the {@link PolicyTable}.
 */
final class PolicyBehavior<C extends NamedCell> extends RetentionBehavior<C> {
  private final BiConsumer<PolicyTable, C> add;
  private final Function<C, String> subject;

  PolicyBehavior(CellKind<C> kind, BiConsumer<PolicyTable, C> add) {
    this(kind, add, NamedCell::name);
  }

  PolicyBehavior(CellKind<C> kind, BiConsumer<PolicyTable, C> add, Function<C, String> subject) {
    super(kind, "retention");
    this.add = add;
    this.subject = subject;
  }

  @Override
  public String subject(C cell) {
    return subject.apply(cell);
  }

  void addTo(PolicyTable table, C cell) {
    add.accept(table, cell);
  }

  @Override
  void committed(C cell, Removals removals) {
    addTo(removals.table(), cell);
  }
}
