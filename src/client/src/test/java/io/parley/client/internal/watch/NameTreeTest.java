package io.parley.client.internal.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The tree acts as a sorted map, keeps its earlier versions, and stays balanced. */
class NameTreeTest {
  @Test
  void itAgreesWithASortedMapAndEarlierVersionsStay() {
    Random random = new Random(1);
    NameTree<Integer> tree = new NameTree<>();
    Map<String, Integer> model = new TreeMap<>();
    for (int i = 0; i < 3000; i++) {
      NameTree<Integer> before = tree;
      List<Map.Entry<String, Integer>> entries = List.copyOf(before.entrySet());
      String name = "n" + random.nextInt(200);
      if (random.nextInt(3) == 0) {
        tree = tree.without(name);
        model.remove(name);
      } else {
        tree = tree.with(name, i);
        model.put(name, i);
      }
      assertEquals(model, tree);
      assertEquals(List.copyOf(model.keySet()), List.copyOf(tree.keySet()));
      assertEquals(entries, List.copyOf(before.entrySet()));
      assertBalanced(tree);
    }
  }

  @Test
  void namesInOrderKeepItBalanced() {
    NameTree<Integer> tree = new NameTree<>();
    for (int i = 10_000; i < 30_000; i++) {
      tree = tree.with("n" + i, i);
      assertBalanced(tree);
    }
    for (int i = 10_000; i < 30_000; i++) {
      tree = tree.without("n" + i);
      assertBalanced(tree);
    }
  }

  /** Checks the bound on the height of an AVL tree. */
  private static void assertBalanced(NameTree<?> tree) {
    assertTrue(tree.height() <= 1.45 * Math.log(tree.size() + 2) / Math.log(2));
  }
}
