package io.parley.cli.signer;

import io.parley.app.view.Measure;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.Sums;
import io.parley.tlog.VerificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Checks how a statement's line divides its counts and sums among streams and sites. */
public final class Shares {
  private Shares() {}

  /** Throws a {@link VerificationException} if a line's groups differ from those of its entries. */
  public static void compare(List<Measure> measures, List<Cell> signed, List<Cell> found) {
    Map<String, Sums> said = byName(measures, signed);
    Map<String, Sums> got = byName(measures, found);
    Set<String> names = new TreeSet<>(said.keySet());
    names.addAll(got.keySet());
    for (String name : names) {
      Sums one = said.get(name);
      Sums other = got.get(name);
      if (one == null || other == null || !agree(measures, one, other)) {
        throw new VerificationException(
            "the signed line has other totals for %s than its entries give".formatted(name));
      }
    }
  }

  private static boolean agree(List<Measure> measures, Sums one, Sums other) {
    return one.count() == other.count()
        && IntStream.range(0, measures.size())
            .filter(i -> measures.get(i).kind() == Measure.Kind.SUM)
            .allMatch(i -> Objects.equals(one.text(i), other.text(i)));
  }

  private static Map<String, Sums> byName(List<Measure> measures, List<Cell> groups) {
    Map<String, Sums> shares = new HashMap<>();
    for (Cell group : groups) {
      String place = group.site() == null ? "headquarters" : "site " + group.site();
      shares
          .computeIfAbsent("stream " + group.stream() + " at " + place, first -> new Sums(measures))
          .add(group.sums());
    }
    return shares;
  }
}
