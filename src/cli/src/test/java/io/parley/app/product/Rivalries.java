package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** When a price had lost to a concurrent one, and nobody had defined the view since. */
final class Rivalries {
  private static final class Rivalry {
    final int lostFactor;

    /** Since when all nodes have both prices. */
    final long since;

    long settled = Long.MAX_VALUE;

    Rivalry(int lostFactor, long since) {
      this.lostFactor = lostFactor;
      this.since = since;
    }
  }

  private final List<Rivalry> all = new ArrayList<>();

  void began(int lostFactor, long time) {
    all.add(new Rivalry(lostFactor, time));
  }

  void settled(long time) {
    open().ifPresent(one -> one.settled = time);
  }

  void restore(long time) {
    all.removeIf(one -> one.since > time);
    all.stream().filter(one -> one.settled > time).forEach(one -> one.settled = Long.MAX_VALUE);
  }

  boolean isOpen() {
    return open().isPresent();
  }

  private Optional<Rivalry> open() {
    return all.stream().filter(one -> one.settled == Long.MAX_VALUE).findAny();
  }

  /** Call it while the product is at rest. */
  void check(Server node, List<JsonObject> periods, List<JsonObject> statements) {
    requireNamed("the status", node.apps.conflicts().review().toString());
    for (JsonObject period : periods) {
      requireNamed("the next closing", String.valueOf(period.get("warnings")));
    }
    for (JsonObject statement : statements) {
      long opened = Clock.micros(statement.getString("opened"));
      unless(
          statement.containsKey("by")
              || all.stream().noneMatch(one -> one.since < opened && opened < one.settled),
          "nothing closes unasked while a price is in conflict",
          statement);
      if (open().filter(one -> one.since < opened).isPresent()) {
        requireNamed("a statement", String.valueOf(statement.get("warnings")));
      }
    }
  }

  private void requireNamed(String where, String warnings) {
    unless(
        warnings.contains("has a conflict") == isOpen(),
        where + " has a conflict exactly while one is open",
        warnings);
    unless(
        open().stream().allMatch(one -> warnings.contains(Company.formula(one.lostFactor))),
        where + " names the price that has lost",
        warnings);
  }
}
