package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.replica.ElementCell;
import io.parley.replica.EntryRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of an element that a caller has read. Its text is their stamps, joined by "+". */
public record ElementVersion(Set<EntryRef> writes) {
  private static final Pattern STAMP = Pattern.compile("([^:]+):([1-9][0-9]{0,11})");

  /** Empty for a text that no node has given. */
  public static Optional<ElementVersion> parse(String text) {
    Set<EntryRef> writes = new TreeSet<>();
    try {
      for (String stamp : text.split("\\+", -1)) {
        Matcher parts = STAMP.matcher(stamp);
        if (!parts.matches()) {
          return Optional.empty();
        }
        writes.add(new EntryRef(Origin.parse(parts.group(1)), Long.parseLong(parts.group(2))));
      }
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return Optional.of(new ElementVersion(writes));
  }

  static String text(List<ElementCell> values) {
    StringJoiner text = new StringJoiner("+");
    values.forEach(one -> text.add(Precondition.stamp(one.origin(), one.version())));
    return text.toString();
  }

  boolean names(ElementCell value) {
    return writes.contains(new EntryRef(value.origin(), value.version()));
  }
}
