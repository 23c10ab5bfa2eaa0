package io.parley.app.statement.service;

import io.parley.app.view.Period;
import io.parley.app.view.service.SiteReports;
import java.util.ArrayList;
import java.util.List;

/** Names the nodes and sites that a period waits for. */
final class Missing {
  /** No node's id has a colon. */
  private static final String SITE = "site:";

  private static final int SHOWN = 20;

  private Missing() {}

  /**
   * The sites that have not sent everything up to the period's end, or cannot be asked whether they
   * have loaded more since, or have not answered a closing which asked at this time.
   */
  static List<String> sites(List<SiteReports.Sent> all, Period period, long asked) {
    return all.stream()
        .filter(one -> one.complete() < period.end() || !one.connected() || one.answered() < asked)
        .map(one -> SITE + one.site())
        .toList();
  }

  static String name(String site) {
    return SITE + site;
  }

  /** The nodes among the missing. The name {@code *} stands for nodes that were never met. */
  static List<String> nodes(List<String> missing) {
    return missing.stream().filter(one -> !one.startsWith(SITE)).toList();
  }

  /** Lists the missing nodes and sites in words. */
  static String text(List<String> missing) {
    List<String> nodes = nodes(missing);
    List<String> sites =
        missing.stream()
            .filter(one -> one.startsWith(SITE))
            .map(one -> one.substring(SITE.length()))
            .toList();
    List<String> parts = new ArrayList<>();
    if (!nodes.isEmpty()) {
      parts.add(
          nodes.equals(List.of("*")) ? "nodes that this one has never met" : "the nodes " + nodes);
    }
    if (!sites.isEmpty()) {
      parts.add("the sites " + sites.stream().limit(SHOWN).toList());
    }
    if (sites.size() > SHOWN) {
      parts.add((sites.size() - SHOWN) + " more");
    }
    return String.join(" and ", parts);
  }
}
