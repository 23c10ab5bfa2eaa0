package io.parley.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.NullMarked;

/** The laws hold among the states of one history, because a dot must name one write. */
@NullMarked
class MvMapLawsTest {
  private static final int REPLICAS = 3;

  /** A replica puts a key, removes it, or merges what another has. */
  record Step(int action, int at, int other) {}

  /** One replica, with a model that keeps every write that it has heard of. */
  private static final class Replica {
    MvMap<Integer, Integer> map = MvMap.empty();
    OrSet<Integer> set = OrSet.empty();
    final Map<Integer, Integer> keyOfValue = new HashMap<>();
    final Set<Integer> replaced = new HashSet<>();

    Set<Integer> expected(int key) {
      return keyOfValue.keySet().stream()
          .filter(value -> keyOfValue.get(value) == key && !replaced.contains(value))
          .collect(Collectors.toSet());
    }

    void put(Origin origin, int key, int value) {
      replaced.addAll(expected(key));
      keyOfValue.put(value, key);
      map = map.put(origin, key, value);
      set = set.add(origin, key);
    }

    void remove(int key) {
      replaced.addAll(expected(key));
      map = map.remove(key);
      set = set.remove(key);
    }

    void merge(Replica other) {
      keyOfValue.putAll(other.keyOfValue);
      replaced.addAll(other.replaced);
      map = map.merge(other.map);
      set = set.merge(other.set);
    }
  }

  private static List<Replica> after(List<Step> steps) {
    List<Replica> replicas = Stream.generate(Replica::new).limit(REPLICAS).toList();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      Replica replica = replicas.get(step.at());
      switch (step.action()) {
        case 0, 1 -> replica.put(new Origin("n" + step.at(), 1), step.other(), i);
        case 2 -> replica.remove(step.other());
        default -> replica.merge(replicas.get(step.other()));
      }
    }
    return replicas;
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    Arbitrary<Integer> some = Arbitraries.integers().between(0, REPLICAS - 1);
    return Combinators.combine(Arbitraries.integers().between(0, 4), some, some)
        .as(Step::new)
        .list()
        .ofMaxSize(40);
  }

  @Property
  void aValueStaysUnlessAWriteHasSeenIt(@ForAll("steps") List<Step> steps) {
    for (Replica replica : after(steps)) {
      for (int key = 0; key < REPLICAS; key++) {
        assertEquals(replica.expected(key), Set.copyOf(replica.map.get(key).values()));
        assertEquals(!replica.expected(key).isEmpty(), replica.set.contains(key));
      }
      assertEquals(replica.map.keys(), replica.set.members());
    }
  }

  @Property
  void mapsAndSetsAreSemilattices(@ForAll("steps") List<Step> steps) {
    List<Replica> replicas = after(steps);
    assertLaws(MvMap::merge, replicas.stream().map(one -> one.map).toList());
    assertLaws(OrSet::merge, replicas.stream().map(one -> one.set).toList());
  }

  private static <T> void assertLaws(BinaryOperator<T> merge, List<T> states) {
    SemilatticeLaws<T> laws = merge::apply;
    laws.mergeIsCommutative(states.get(0), states.get(1));
    laws.mergeIsAssociative(states.get(0), states.get(1), states.get(2));
    laws.mergeIsIdempotent(states.get(0), states.get(1));
    laws.equalValuesHaveEqualHashCodes(states.get(0), states.get(1));
  }

  @Example
  void aWriteThatNamesWhatItReadLeavesLaterValuesOfItsOwnOrigin() {
    Origin origin = new Origin("n", 1);
    MvMap<String, Integer> first = MvMap.<String, Integer>empty().put(origin, "tea", 1);
    Set<MvMap.Dot> read = first.get("tea").keySet();
    MvMap<String, Integer> second = first.put(origin, "tea", 2);

    assertEquals(second, second.remove("tea", read));
    MvMap<String, Integer> both = second.put(origin, "tea", 3, read).merge(first);
    assertEquals(List.of(2, 3), List.copyOf(both.get("tea").values()));
  }
}
