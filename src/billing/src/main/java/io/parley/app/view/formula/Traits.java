package io.parley.app.view.formula;

import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link Parser} has noticed about a formula, such as the zones that it uses and the
 * comparisons that are suspect. Warnings and the choice of a view's rules depend on it, but no
 * result does, except through {@link Formula#rounds}. It does not change after parsing.
 *
 * <p>The methods that note operands return the right one, so that the parser can call them inline.
 */
public final class Traits {
  /**
   * A comparison whose operands may both be times.
   *
   * @param evident whether one of them is a time in quotes or an {@code at time zone}
   * @param orders false if it only tests for equality
   * @param paths the names that they read
   */
  public record TimeComparison(boolean evident, boolean orders, List<Pointer> paths) {}

  /** Matches a text that begins like a date in any usual order, such as 2027-1-5 or 05.01.2027. */
  static final Pattern LIKE_A_DATE =
      Pattern.compile("(?s)(\\d{4}[-/.]\\d\\d?[-/.]\\d|\\d\\d?[-/.]\\d\\d?[-/.]\\d{4}).*");

  final List<ZoneId> zones = new ArrayList<>();
  final Set<String> extracted = new HashSet<>();
  final List<Pointer> divisors = new ArrayList<>();
  boolean dividesBySum;

  /** Each warning, with the names whose blank texts must be read as null for it to apply. */
  private final Map<String, List<Pointer>> neverTrue = new LinkedHashMap<>();

  private final List<TimeComparison> timeComparisons = new ArrayList<>();
  private final Set<String> unreadableTimes = new LinkedHashSet<>();
  private final List<Pointer> numbers = new ArrayList<>();
  private final List<Pointer> texts = new ArrayList<>();

  /** The call of {@code round} with decimal places that was parsed last. */
  @Nullable Node rounding;

  Traits() {}

  public List<TimeComparison> timeComparisons() {
    return List.copyOf(timeComparisons);
  }

  /** Whether it has an {@code extract} or an {@code at time zone}. */
  public boolean parsesTimes() {
    return !zones.isEmpty() || !extracted.isEmpty();
  }

  /** The names with which it calculates. */
  public List<Pointer> numbers() {
    return List.copyOf(numbers);
  }

  /** The names that it joins with {@code ||}, or compares with a text. */
  public List<Pointer> texts() {
    return List.copyOf(texts);
  }

  /** A sentence for each text in quotes that seems meant as a time, but is none. */
  public List<String> unreadableTimes() {
    return List.copyOf(unreadableTimes);
  }

  /** Notes the operands of an arithmetic operator, and returns the right one. */
  Node calculated(Node left, Node right) {
    Stream.of(left, right).flatMap(one -> Stream.ofNullable(one.name())).forEach(numbers::add);
    return right;
  }

  /** Notes two operands that are read as texts, and returns the right one. */
  Node joined(Node left, Node right) {
    Stream.of(left, right).flatMap(one -> Stream.ofNullable(one.name())).forEach(texts::add);
    return right;
  }

  /** Notes a call of one of the {@link Functions}, and returns it. */
  Node called(Lexer.Token function, List<Node> arguments, Node call) {
    if (function.is("round") && arguments.size() == 2) {
      rounding = call;
    } else if (function.is("nullif")) {
      related(arguments.get(0), arguments.get(1), false);
    } else if ((function.is("least") || function.is("greatest")) && call.type() == Type.TEXT) {
      for (int i = 1; i < arguments.size(); i++) {
        Node later = arguments.get(i);
        arguments.subList(0, i).forEach(earlier -> related(earlier, later, true));
      }
    }
    return call;
  }

  /** Notes what two operands that are compared may hold, and returns the right one. */
  Node related(Node left, Node right, boolean orders) {
    TimeOperand one = TimeOperand.of(left);
    TimeOperand other = TimeOperand.of(right);
    if (one != null && other != null) {
      timeComparisons.add(
          new TimeComparison(
              one.isTime() || other.isTime(),
              orders,
              Stream.concat(left.paths().stream(), right.paths().stream()).toList()));
    } else if (one != null || other != null) {
      noteUnreadableTime(one == null ? left : right, one == null ? right : left, orders);
    }
    return left.type() == Type.TEXT || right.type() == Type.TEXT ? joined(left, right) : right;
  }

  /**
   * Warns if {@code bound} is a text in quotes that is no time, although {@code value} seems to be
   * one. For an {@code at time zone} that is certain, and only ordering it against a year or a
   * month is harmless. A plain name is suspect only if it is ordered against a text that looks like
   * a date.
   */
  private void noteUnreadableTime(Node bound, Node value, boolean orders) {
    if (bound.literal() instanceof String text
        && (value.zone() == null
            ? orders && value.name() != null && LIKE_A_DATE.matcher(text).matches()
            : !(orders && TimeOperand.YEAR_OR_MONTH.matcher(text).matches()))) {
      unreadableTimes.add(
          "'%s' is no time, so it is compared as a text. Write a time such as '2027-01-31 09:30', or use extract for a part of one"
              .formatted(text));
    }
  }

  public List<ZoneId> zones() {
    return List.copyOf(zones);
  }

  public boolean extracts(String part) {
    return extracted.contains(part);
  }

  /** The names in all its divisors. */
  public List<Pointer> divisors() {
    return List.copyOf(divisors);
  }

  public boolean dividesBySum() {
    return dividesBySum;
  }

  /**
   * A sentence for each comparison that cannot hold, given the names whose blank texts are null.
   */
  public List<String> neverTrue(Predicate<Pointer> blankIsNull) {
    return neverTrue.entrySet().stream()
        .filter(one -> one.getValue().stream().allMatch(blankIsNull))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Notes a comparison of any kind, and returns its right side. */
  Node compared(Node left, Node right, boolean orders) {
    // An operand that has no type and reads no name can only be null.
    if (Stream.of(left, right).anyMatch(one -> one.type() == Type.ANY && one.paths().isEmpty())) {
      neverTrue.put(
          "a comparison with null is never true. Write is null, or is not null", List.of());
    }
    return related(left, right, orders);
  }

  /** Notes a test for equality, and returns its right side. */
  Node equated(Node left, Node right) {
    Node value = left.literal() == null ? left : right;
    Object literal = left.literal() == null ? right.literal() : left.literal();
    if (("".equals(literal) || "NULL".equals(literal)) && followsAbsence(value)) {
      neverTrue.put(
          "a comparison with '%s' can never be true%s, because an empty text and the text NULL are read as null. Write %s is null"
              .formatted(
                  literal,
                  value.name() == null ? " for an absent value" : "",
                  value.paths().get(0)),
          value.paths());
    }
    return right;
  }

  /** Whether a node reads one name, and gives null if that name has no value. */
  private static boolean followsAbsence(Node value) {
    try {
      return value.paths().size() == 1 && value.in(name -> null) == null;
    } catch (UnreadableException e) {
      return false;
    }
  }
}
