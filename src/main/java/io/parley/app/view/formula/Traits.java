package io.parley.app.view.formula;

import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the parser has noticed about a formula. It does not change after parsing. */
public final class Traits {
  final List<ZoneId> zones = new ArrayList<>();
  final Set<String> extracted = new HashSet<>();
  final List<Pointer> divisors = new ArrayList<>();
  boolean dividesBySum;
  private final Map<String, List<Pointer>> neverTrue = new LinkedHashMap<>();

  Traits() {}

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
  Node compared(Node left, Node right) {
    if (Stream.of(left, right).anyMatch(one -> one.type() == Type.ANY && one.paths().isEmpty())) {
      neverTrue.put(
          "a comparison with null is never true. Write is null, or is not null", List.of());
    }
    return right;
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

  private static boolean followsAbsence(Node value) {
    try {
      return value.paths().size() == 1 && value.in(name -> null) == null;
    } catch (UnreadableException e) {
      return false;
    }
  }
}
