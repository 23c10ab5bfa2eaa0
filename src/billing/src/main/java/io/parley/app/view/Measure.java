package io.parley.app.view;

import io.parley.app.view.aggregate.Aggregate;
import io.parley.app.view.aggregate.Average;
import io.parley.app.view.aggregate.Extreme;
import io.parley.app.view.aggregate.Latest;
import io.parley.app.view.aggregate.NumberAggregate;
import io.parley.app.view.aggregate.Stateless;
import io.parley.app.view.aggregate.Sum;
import io.parley.json.Pointer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One of a view's {@code values}: a named figure of each group of entries, such as the sum of their
 * amounts.
 *
 * @param path null for a count
 * @param optional whether an entry may lack the value; otherwise such an entry is rejected
 * @param unit for display only
 * @param decimals the places to display
 */
public record Measure(
    String name,
    Kind kind,
    @Nullable Pointer path,
    boolean optional,
    @Nullable String unit,
    @Nullable Integer decimals) {
  /** How the values of a group's entries are combined. */
  public enum Kind {
    COUNT,
    SUM,
    MIN,
    MAX,
    AVG,
    UNIQUE,
    LATEST;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Whether each entry's value must be a number. Its aggregate is then a {@link NumberAggregate}.
     */
    public boolean readsNumbers() {
      return switch (this) {
        case SUM, MIN, MAX, AVG -> true;
        case COUNT, UNIQUE, LATEST -> false;
      };
    }

    /** Whether totals can take an entry back out of it. */
    public boolean canBeCredited() {
      return this == COUNT || this == SUM || this == AVG;
    }

    /** A new, empty aggregate of this kind. */
    public Aggregate aggregate() {
      return switch (this) {
        case COUNT -> Stateless.COUNT;
        case SUM -> new Sum();
        case MIN, MAX -> new Extreme(this == MAX);
        case AVG -> new Average();
        case UNIQUE -> Stateless.UNIQUE;
        case LATEST -> new Latest();
      };
    }

    /** The member of a statement's group that holds its {@link Aggregate#parts}. */
    public String partsMember() {
      return this == LATEST ? "order" : "parts";
    }
  }

  Measure withoutDisplay() {
    return new Measure(name, kind, path, optional, null, null);
  }
}
