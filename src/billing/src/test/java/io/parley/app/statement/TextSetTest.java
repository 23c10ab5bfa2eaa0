package io.parley.app.statement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextSetTest {
  private final TextSet.Numbers numbers = new TextSet.Numbers();

  @Test
  void itCountsExactlyWhetherTextsHaveNumbersOrNot() {
    Random random = new Random(1);
    for (int size : new int[] {3, 2_000, 150_000, 3, 2_000}) {
      TextSet set = new TextSet(numbers);
      Set<String> expected = new HashSet<>();
      for (int i = 0; i < size; i++) {
        String text = text(random);
        set.add(text);
        expected.add(text);
      }
      assertEquals(expected.size(), set.size());
      for (int i = 0; i < 50_000; i++) {
        String text = text(random);
        set.exclude(text);
        expected.remove(text);
      }
      assertEquals(expected.size(), set.remaining());
    }
  }

  private static String text(Random random) {
    int number = random.nextInt(400_000);
    return number % 10 == 0 ? "long ".repeat(20) + number : "u" + number;
  }

  @Test
  void valuesThatManyKeysShareTakeLessThanAByteEach() {
    for (int key = 0; key < 3; key++) {
      TextSet set = new TextSet(numbers);
      IntStream.range(0, 20_000).forEach(user -> set.add("u" + user));
      assertTrue(set.bytes() < set.size(), () -> set.bytes() + " bytes");
    }
  }
}
