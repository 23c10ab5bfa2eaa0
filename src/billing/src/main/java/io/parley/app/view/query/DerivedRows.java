package io.parley.app.view.query;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.formula.Scope;
import io.parley.app.view.payload.Decimals;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a {@link Derivation} to the groups of one scan, which must come in the order of their
 * windows.
 */
public final class DerivedRows {
  private static final class Row implements Scope {
    final long start;
    final @Nullable Object[] slots;

    Row(long start, int size) {
      this.start = start;
      this.slots = new Object[size];
    }

    @Override
    public @Nullable Object get(Pointer name) {
      return slots[name.root()];
    }
  }

  private final ViewDefinition view;
  private final @Nullable Window window;
  private final Derivation derivation;
  private final List<Integer> outputs;
  private final boolean keepsRows;

  /**
   * The start of the query's range. An earlier window is incomplete, so {@code previous} skips it.
   */
  private final long from;

  /** The last row of each group. */
  private final Map<List<@Nullable String>, Row> last = new HashMap<>();

  /** All groups of the present window together. */
  private @Nullable Row whole;

  /**
   * The start of the window just before the present one. Only its rows count for {@code previous}.
   */
  private long previousStart;

  public DerivedRows(ViewDefinition view, TotalsQuery query) {
    this.view = view;
    this.from = query.selection().from();
    this.window = query.window();
    this.derivation = query.derivation();
    this.keepsRows = derivation.needsWindow();
    this.outputs =
        Stream.concat(query.values().stream(), query.sortedValues().stream())
            .filter(derivation::isDerived)
            .distinct()
            .toList();
  }

  /**
   * Fills in a group's derived values, and returns whether the result shows the group.
   *
   * @param wholes all groups together, by the start of their window, if a formula needs them
   */
  public boolean complete(Group group, Map<Long, Group> wholes) {
    if (derivation.steps().isEmpty()) {
      return true;
    }
    long start = group.name().start();
    if (whole == null || whole.start != start) {
      previousStart = keepsRows && window != null ? view.start(window, start - 1) : start;
      // A window can lack a total of all groups, because credits have cancelled all its
      // entries. A group without values then stands in, so that a running total is carried on
      // to the next window.
      Group none = new Group(new Group.Name(start, List.of()), new String[derivation.slots()]);
      whole = row(wholes.getOrDefault(start, none), whole, null);
    }
    Row row = row(group, keepsRows ? last.get(group.name().texts()) : null, whole);
    // The put remembers this row for the group's next window. Only a new group can pass the limit.
    if (keepsRows
        && last.put(group.name().texts(), row) == null
        && last.size() > ViewLimits.SERIES) {
      throw new InvalidInputException(
          "previous and running can follow at most %d groups. Group by fewer fields, or add a filter"
              .formatted(ViewLimits.SERIES));
    }
    // A window before derivation.from() was read only so that previous can refer to it.
    if (start < derivation.from()
        || (derivation.having().isPresent()
            && !Objects.equals(true, row.slots[derivation.having().getAsInt()]))) {
      return false;
    }
    for (int slot : outputs) {
      Object value = row.slots[slot];
      group.values()[slot] =
          value instanceof BigDecimal number
              ? number.toPlainString()
              : value == null ? null : value.toString();
    }
    return true;
  }

  /**
   * Computes the slots of one row. The row of all groups gets only those that {@code total} needs.
   *
   * @param before the group's last row, which may be several windows ago
   * @param all the row of all groups in the same window; null if this call computes that row
   */
  private Row row(Group group, @Nullable Row before, @Nullable Row all) {
    Row row = new Row(group.name().start(), derivation.slots());
    for (int slot : derivation.inputs()) {
      String text = group.values()[slot];
      row.slots[slot] =
          text == null || view.values().get(slot).kind() == Measure.Kind.LATEST
              ? text
              : new BigDecimal(text);
    }
    for (int slot = derivation.first(); slot < row.slots.length; slot++) {
      if (all == null && !derivation.totalled().contains(slot)) {
        continue;
      }
      Derivation.Step step = derivation.steps().get(slot - derivation.first());
      if (step instanceof Derivation.Computed computed) {
        row.slots[slot] = evaluate(computed, row);
      } else if (step instanceof Derivation.GroupText text) {
        row.slots[slot] = group.name().texts().get(text.position());
      } else if (step instanceof Derivation.Call call) {
        row.slots[slot] =
            switch (call.function()) {
              case TOTAL -> (all == null ? row : all).slots[call.argument()];
              case PREVIOUS ->
                  before != null && before.start == previousStart && before.start >= from
                      ? before.slots[call.argument()]
                      : null;
              case RUNNING ->
                  row.start < derivation.from()
                      ? null
                      : sum(before == null ? null : before.slots[slot], row.slots[call.argument()]);
            };
      }
    }
    return row;
  }

  private static @Nullable Object sum(@Nullable Object one, @Nullable Object other) {
    return one == null ? other : other == null ? one : ((BigDecimal) one).add((BigDecimal) other);
  }

  private @Nullable Object evaluate(Derivation.Computed step, Row row) {
    try {
      Object value = step.formula().value(row.in(view.zone()));
      return value instanceof BigDecimal number ? Decimals.checked(number) : value;
    } catch (UnreadableException e) {
      throw new InvalidInputException(
          "%s: it fails for a group: %s".formatted(step.name(), e.getMessage()), e);
    }
  }
}
