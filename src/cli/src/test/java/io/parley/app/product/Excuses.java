package io.parley.app.product;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The events for which a run has accepted a difference, by the reason. */
final class Excuses {
  private final Map<String, Set<Integer>> sales = new TreeMap<>();

  /** Returns true, so that it can end the condition under which it applies. */
  boolean use(String reason, List<Model.Copy> event) {
    sales.computeIfAbsent(reason, first -> new HashSet<>()).add(event.get(0).sale.number());
    return true;
  }

  /** Adds the number of events for each reason. */
  void addTo(Map<String, Integer> counts) {
    sales.forEach((reason, numbers) -> counts.merge(reason, numbers.size(), Integer::sum));
  }
}
