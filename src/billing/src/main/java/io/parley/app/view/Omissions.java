package io.parley.app.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How totals or a statement would differ from the events that were sent. */
@NullMarked
public record Omissions(long rejected, long conflicts, Set<Doubt> doubts) {
  public static final Omissions NONE = new Omissions(0, 0, Set.of());

  /** A difference whose size is unknown. */
  public enum Doubt {
    BEHIND("may lack entries that the view has yet to read"),
    EXPIRED("may lack entries that have expired or were lost"),
    DEAD_LETTERS("may lack records that a producer could not deliver (dead letters)"),
    UNKNOWN_KEY("may lack entries that are not counted, and whose customer is unknown"),
    MAY_COUNT_VOIDED("may count events that were voided or replaced, because entries are gone"),
    INCLUDES_ERASED("may include billed entries that were erased since");

    private final String text;

    Doubt(String text) {
      this.text = text;
    }
  }

  public Omissions with(Doubt doubt, boolean applies) {
    return applies
        ? new Omissions(
            rejected,
            conflicts,
            Stream.concat(doubts.stream(), Stream.of(doubt)).collect(Collectors.toSet()))
        : this;
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Whole sentences about a subject, such as "These totals". */
  public String describe(String subject, String view) {
    List<String> parts = new ArrayList<>();
    if (rejected > 0) {
      parts.add("would leave out %s that the view cannot read".formatted(entries(rejected)));
    }
    if (conflicts > 0) {
      parts.add("would leave out %s in conflict".formatted(entries(conflicts)));
    }
    doubts.stream().sorted().forEach(doubt -> parts.add(doubt.text));
    String remedy =
        rejected + conflicts > 0 ? " To correct them, see parley views rejected " + view + "." : "";
    return subject + " " + String.join(", and ", parts) + "." + remedy;
  }

  private static String entries(long count) {
    return String.format(Locale.ROOT, count == 1 ? "%,d entry" : "%,d entries", count);
  }
}
