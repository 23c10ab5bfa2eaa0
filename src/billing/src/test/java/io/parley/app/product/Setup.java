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
    long seed, int nodes, int shops, boolean hasTime, boolean hasGrace, Set<Draw.Kind> kinds) {
  static final String LONG_MARGIN = "30d";

  private static final int DRAWS = 50;

  /** A seed takes only some kinds of step, so that those meet each other often. */
  static Setup of(long seed, Set<Draw.Kind> with, Set<Draw.Kind> without) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Draw.Kind> kinds = EnumSet.range(Draw.Kind.SEND, Draw.Kind.CLOSE);
    int percent = 20 + 20 * random.nextInt(3);
    EnumSet.range(Draw.Kind.SEND, Draw.Kind.STANDARD_TIME).stream()
        .filter(kind -> random.nextInt(100) < percent)
        .forEach(kinds::add);
    if (Set.of(2L, 3L, 4L, 6L, 8L).contains(seed % 10)) {
      // Corrections and changed definitions meet each other, and whatever else the seed takes.
      kinds.addAll(EnumSet.range(Draw.Kind.CORRECT, Draw.Kind.REPRICE));
    }
    SplittableRandom further = new SplittableRandom(31 * seed);
    EnumSet.range(Draw.Kind.REBUILD, Draw.Kind.REFUND).stream()
        .filter(kind -> further.nextInt(100) < percent)
        .forEach(kinds::add);
    if (Math.floorMod(seed, 3) != 0) {
      // The bill must be exact unless these take entries, so most seeds go without them.
      kinds.removeAll(Set.of(Draw.Kind.HARD_LIMIT, Draw.Kind.SHOP_HARD_LIMIT, Draw.Kind.REDEFINE));
    }
    kinds.addAll(with);
    if (seed % 10 == 5) {
      // Ten seeds in a row should include a cut, which is seldom drawn.
      kinds.add(Draw.Kind.CUT);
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

  boolean has(Draw.Kind kind) {
    return kinds.contains(kind);
  }

  /** Headquarters can be restored only while the shops still have what they have sent. */
  String margin() {
    return has(Draw.Kind.RESTORE)
            || has(Draw.Kind.LOSE_SECONDS)
            || (nodes == 1 && has(Draw.Kind.RESTORE_NODE))
        ? LONG_MARGIN
        : "1s";
  }

  List<Draw> draws() {
    List<Draw.Kind> urn =
        kinds.stream().flatMap(kind -> Collections.nCopies(kind.weight, kind).stream()).toList();
    SplittableRandom random = new SplittableRandom(~seed);
    return Stream.generate(() -> new Draw(urn.get(random.nextInt(urn.size())), random.nextLong()))
        .limit(DRAWS)
        .toList();
  }
}
