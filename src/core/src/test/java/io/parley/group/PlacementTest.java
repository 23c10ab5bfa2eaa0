package io.parley.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementTest {
  private final Random random = new Random(1);

  private SortedMap<String, List<Integer>> someClaims(int partitions, int members) {
    SortedMap<String, List<Integer>> claims = new TreeMap<>();
    for (int i = 0; i < members; i++) {
      claims.put("m" + i, new ArrayList<>());
    }
    for (int partition = 0; partition < partitions; partition++) {
      claims.getOrDefault("m" + random.nextInt(members + 1), new ArrayList<>()).add(partition);
    }
    return claims;
  }

  @Test
  void targetsAreBalancedAndMoveAsFewAsPossible() {
    for (int i = 0; i < 500; i++) {
      int partitions = 1 + random.nextInt(40);
      SortedMap<String, List<Integer>> claims = someClaims(partitions, 1 + random.nextInt(8));
      Placement placement = new Placement(partitions, claims, Map.of());
      int least = partitions / claims.size();
      for (String member : claims.keySet()) {
        int size = placement.targetsOf(member).size();
        assertTrue(size == least || size == least + 1, claims.toString());
      }
      long canStay =
          claims.values().stream().mapToInt(held -> Math.min(least, held.size())).sum()
              + Math.min(
                  partitions % claims.size(),
                  claims.values().stream().filter(held -> held.size() > least).count());
      assertEquals(
          canStay,
          IntStream.range(0, partitions)
              .filter(one -> placement.owner(one).equals(placement.target(one)))
              .count());
    }
  }

  @Test
  void targetsStayWhileTheMovesAreCarriedOutInAnyOrder() {
    for (int i = 0; i < 200; i++) {
      int partitions = 1 + random.nextInt(20);
      SortedMap<String, List<Integer>> claims = someClaims(partitions, 1 + random.nextInt(6));
      Map<Integer, String> assigned = Map.of(random.nextInt(partitions), "m" + random.nextInt(6));
      Placement planned = new Placement(partitions, claims, assigned);
      for (int step = 0; step < 3 * partitions; step++) {
        Integer partition = random.nextInt(partitions);
        Placement now = new Placement(partitions, claims, assigned);
        claims
            .keySet()
            .forEach(member -> assertEquals(planned.targetsOf(member), now.targetsOf(member)));
        if (now.owner(partition).isEmpty()) {
          claims.get(now.target(partition).orElseThrow()).add(partition);
        } else if (!now.owner(partition).equals(now.target(partition))) {
          claims.get(now.owner(partition).orElseThrow()).remove(/* element */ partition);
        }
      }
    }
  }
}
