package io.parley.app.product;

import io.parley.crdt.VersionVector;
import io.parley.node.error.MergeConflictException;
import java.time.Duration;
import java.util.function.Consumer;

/** The administrators who change the view's prices, one after another or at once. */
record Pricing(Company company, Model model, Comparison comparison, Consumer<String> say) {
  void change(Server node, String from) {
    requireLatest(node);
    var _ = define(node, from);
  }

  /**
   * Neither node has the other's price, so the second wins. Both reach all nodes before any closing
   * goes on. Returns false if a closed period has refused one of them.
   */
  boolean changeAtOnce(Server first, String firstFrom, Server second, String secondFrom) {
    requireLatest(first);
    requireLatest(second);
    Step.require(!first.equals(second));
    int lost = model.prices.next();
    boolean firstDefined = define(first, firstFrom);
    boolean secondDefined = define(second, secondFrom);
    boolean both = firstDefined && secondDefined;
    if (both) {
      model.prices.lost(lost);
      spread();
      model.rivalries.began(lost, company.clock.now());
    }
    return both;
  }

  /** Settles a conflict by defining the price that has won again. */
  void keep(Server node) {
    requireLatest(node);
    Step.require(model.rivalries.isOpen());
    company.defineView(node, model.prices.latest(), model.prices.latestFrom());
    model.rivalries.settled(company.clock.now());
    spread();
  }

  /** The model knows of no concurrent changes but those of {@link #changeAtOnce}. */
  private void requireLatest(Server node) {
    Step.require(
        company.agreesOnView()
            && company.hq.nodes().stream().allMatch(other -> defined(other) <= defined(node)));
  }

  private static long defined(Server node) {
    return node.views.get(Company.VIEW).stored().time();
  }

  private boolean define(Server node, String from) {
    comparison.releaseHold();
    try {
      company.defineView(node, model.prices.next(), from);
      model.prices.changed(from, company.clock.now());
      model.rivalries.settled(company.clock.now());
      comparison.losses.viewRebuilt();
      return true;
    } catch (MergeConflictException e) {
      say.accept("  refused: " + e.getMessage());
      Disagreement.unless(
          new Answers(node)
              .periods().stream()
                  .anyMatch(
                      one ->
                          Comparison.isClosed(one) && one.getString("period").compareTo(from) >= 0),
          "an open period can get a new definition",
          e.getMessage());
      return false;
    }
  }

  /** Connects all nodes, and lets them gossip but do no other work. */
  private void spread() {
    Cluster hq = company.hq;
    hq.isolate(null);
    VersionVector all =
        hq.nodes().stream()
            .map(node -> node.state().version())
            .reduce(VersionVector.EMPTY, VersionVector::merge);
    for (int i = 0; !hq.nodes().stream().allMatch(one -> one.state().version().covers(all)); i++) {
      Disagreement.unless(i < 100, "connected nodes get each other's writes", all);
      company.clock.pass(Duration.ofMillis(500));
      hq.gossip();
    }
  }
}
