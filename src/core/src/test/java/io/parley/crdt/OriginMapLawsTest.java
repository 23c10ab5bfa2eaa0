package io.parley.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** An {@link OriginMap} behaves like a sorted map, and its shape does not depend on its history. */
class OriginMapLawsTest {
  private static final OriginMap.Fold<Integer, String> SHAPE =
      new OriginMap.Fold<>(Object::toString, Object::toString);

  @Property(tries = 60)
  void itEqualsAPlainMapAfterTheSameChanges(@ForAll long seed) {
    Random random = new Random(seed);
    Map<Origin, Integer> first = some(random);
    Map<Origin, Integer> changes = some(random);
    OriginMap<Integer> before = OriginMap.of(first);
    String shape = before.fold(Bucket.ALL, SHAPE);
    OriginMap<Integer> after = before.withAll(changes);

    Map<Origin, Integer> both = new TreeMap<>(first);
    both.putAll(changes);
    assertHolds(both, after);
    assertEquals(first, before.sorted(Bucket.ALL));
    assertEquals(first.equals(both), shape.equals(after.fold(Bucket.ALL, SHAPE)));
    assertEquals(first.equals(both), before.equals(after));
    both.entrySet().removeAll(first.entrySet());
    assertEquals(both.entrySet(), Set.copyOf(after.differences(before)));
  }

  @Property(tries = 60)
  void aBucketCanBeReplaced(@ForAll long seed) {
    Random random = new Random(seed);
    Map<Origin, Integer> plain = some(random);
    OriginMap<Integer> into = OriginMap.of(plain);
    OriginMap<Integer> source = OriginMap.of(some(random));
    int depth = random.nextInt(4);
    Bucket bucket = new Bucket(depth, random.nextInt(1 << (4 * depth)));

    plain.keySet().removeAll(into.sorted(bucket).keySet());
    plain.putAll(source.sorted(bucket));
    assertHolds(plain, into.with(bucket, source));
  }

  private static void assertHolds(Map<Origin, Integer> want, OriginMap<Integer> got) {
    assertEquals(want, got.sorted(Bucket.ALL));
    assertEquals(want.size(), got.size());
    want.forEach((origin, value) -> assertEquals(value, got.get(origin)));
    assertEquals(OriginMap.of(want).fold(Bucket.ALL, SHAPE), got.fold(Bucket.ALL, SHAPE));
  }

  private static Map<Origin, Integer> some(Random random) {
    Map<Origin, Integer> some = new TreeMap<>();
    for (int i = random.nextInt(random.nextBoolean() ? 24 : 600); i > 0; i--) {
      some.put(new Origin("n" + random.nextInt(30), random.nextInt(30)), random.nextInt(3));
    }
    return some;
  }
}
