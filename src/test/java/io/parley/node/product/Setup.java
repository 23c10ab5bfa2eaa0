package io.parley.node.product;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What a seed decides before the first step.
 *
 * @param nodes of headquarters
 * @param hasTime whether the view reads an event's own time
 * @param hasGrace whether periods close by themselves
 */
record Setup(
    long seed, int nodes, int shops, boolean hasTime, boolean hasGrace, Set<Step.Kind> kinds) {
  private static final int STEPS = 50;

  /** Kinds of step that break a rule if they meet, so that a seed takes only one side. */
  private record Apart(Set<Step.Kind> some, Set<Step.Kind> others) {
    void separate(Set<Step.Kind> kinds, boolean keepsSome) {
      if (!Collections.disjoint(kinds, some) && !Collections.disjoint(kinds, others)) {
        kinds.removeAll(keepsSome ? others : some);
      }
    }
  }

  /** An entry's erasure misses the table's row of an equal copy that has expired before. */
  private static final Apart APART_WITH_EXPIRY =
      new Apart(
          Set.of(Step.Kind.RETRY), Set.of(Step.Kind.ERASE_ENTRY, Step.Kind.SHOP_ERASES_ENTRY));

  /** A key's erasure misses the row of a shop's copy that a hard limit takes during a split. */
  private static final Apart APART_WITH_HARD_LIMIT =
      new Apart(Set.of(Step.Kind.ERASE_KEY), Set.of(Step.Kind.SPLIT));

  /** A seed takes only some kinds of step, so that those meet each other often. */
  static Setup of(long seed, Set<Step.Kind> without) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Step.Kind> kinds = EnumSet.range(Step.Kind.SEND, Step.Kind.CLOSE);
    int percent = 20 + 20 * random.nextInt(3);
    Stream.of(Step.Kind.values()).filter(kind -> random.nextInt(100) < percent).forEach(kinds::add);
    kinds.removeAll(without);
    if (!Boolean.getBoolean("parley.sim.together")) {
      if (kinds.contains(Step.Kind.EXPIRE) || kinds.contains(Step.Kind.HARD_LIMIT)) {
        APART_WITH_EXPIRY.separate(kinds, seed / 2 % 2 == 0);
      }
      if (kinds.contains(Step.Kind.HARD_LIMIT)) {
        APART_WITH_HARD_LIMIT.separate(kinds, seed / 2 % 2 == 0);
      }
    }
    return new Setup(
        seed,
        List.of(1, 2, 2, 2, 3).get(random.nextInt(5)),
        List.of(0, 1, 1, 2).get(random.nextInt(4)),
        seed % 2 == 0,
        random.nextInt(4) == 0,
        kinds);
  }

  boolean has(Step.Kind kind) {
    return kinds.contains(kind);
  }

  List<Step> steps() {
    List<Step.Kind> urn =
        kinds.stream().flatMap(kind -> Collections.nCopies(kind.weight, kind).stream()).toList();
    SplittableRandom random = new SplittableRandom(~seed);
    return Stream.generate(() -> new Step(urn.get(random.nextInt(urn.size())), random.nextLong()))
        .limit(STEPS)
        .toList();
  }

  @Override
  public String toString() {
    return "nodes: %d, shops: %d, a view %s time and %s grace"
        .formatted(nodes, shops, hasTime ? "with" : "without", hasGrace ? "with" : "without");
  }
}
