package io.parley.replica;

import io.parley.crdt.PnCounter;

/**
 * One origin's share of a counter. Merge: an origin's later cell includes the counts of its earlier
 * cell and replaces it.
 */
public record CounterCell(Stamp stamp, String name, PnCounter.Share share) implements NamedCell {
  public static final CellKind<CounterCell> KIND =
      new CellKind<>(
          2,
          0,
          CounterCell.class,
          true,
          (stamp, in) ->
              new CounterCell(stamp, in.name(), new PnCounter.Share(in.natural(), in.natural())));

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public CounterCell {
    Checks.name(name);
  }

  @Override
  public CellKind<CounterCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(share.increments()).number(share.decrements());
  }

  @Override
  public boolean replaces(NamedCell other) {
    return other.origin().equals(origin()) && other.version() < version();
  }

  /** A share only grows. */
  @Override
  public boolean follows(NamedCell earlier) {
    return ((CounterCell) earlier).share.merge(share).equals(share);
  }

  /** A counter with only this origin's share. */
  PnCounter counter() {
    return PnCounter.of(origin(), share);
  }
}
