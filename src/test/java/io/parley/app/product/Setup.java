package io.parley.app.product;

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

  /** A seed takes only some kinds of step, so that those meet each other often. */
  static Setup of(long seed, Set<Step.Kind> with, Set<Step.Kind> without) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Step.Kind> kinds = EnumSet.range(Step.Kind.SEND, Step.Kind.CLOSE);
    int percent = 20 + 20 * random.nextInt(3);
    EnumSet.range(Step.Kind.SEND, Step.Kind.STANDARD_TIME).stream()
        .filter(kind -> random.nextInt(100) < percent)
        .forEach(kinds::add);
    if (Set.of(2L, 3L, 4L, 6L, 8L).contains(seed % 10)) {
      // Corrections and changed definitions meet each other, and whatever else the seed takes.
      kinds.addAll(EnumSet.range(Step.Kind.CORRECT, Step.Kind.REPRICE));
    }
    SplittableRandom further = new SplittableRandom(31 * seed);
    EnumSet.range(Step.Kind.REBUILD, Step.Kind.LOSE_DISK).stream()
        .filter(kind -> further.nextInt(100) < percent)
        .forEach(kinds::add);
    if (Math.floorMod(seed, 3) != 0) {
      // The bill must be exact unless these take entries, so most seeds go without them.
      kinds.removeAll(Set.of(Step.Kind.HARD_LIMIT, Step.Kind.SHOP_HARD_LIMIT, Step.Kind.REDEFINE));
    }
    kinds.addAll(with);
    if (seed % 10 == 5) {
      // Ten seeds in a row should include a cut, which is seldom drawn.
      kinds.add(Step.Kind.CUT);
    }
    kinds.removeAll(without);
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

  boolean restoresHq() {
    return has(Step.Kind.RESTORE) || (nodes == 1 && has(Step.Kind.RESTORE_NODE));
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
