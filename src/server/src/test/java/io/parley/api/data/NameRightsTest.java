package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.persistence.query.NamedPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameRightsTest {
  private final Random random = new Random(1);

  private List<String> names(int count, int maxLength) {
    return Stream.generate(
            () ->
                random
                    .ints(1 + random.nextInt(maxLength), 'a', 'd')
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining()))
        .limit(count)
        .distinct()
        .toList();
  }

  @Test
  void pagesAreFullAndHaveEachReadableNameOnceWithoutReadingAHiddenOne() {
    for (int round = 0; round < 2000; round++) {
      List<String> stored = names(30, 4).stream().sorted().toList();
      Rights rights = RightsFormat.of(Map.of("readNames", names(random.nextInt(6), 3)));
      String asked = random.nextBoolean() ? "" : names(1, 2).get(0);

      assertEquals(
          stored.stream()
              .filter(name -> name.startsWith(asked) && rights.mayReadName(name))
              .toList(),
          listed(stored, rights, asked, 1 + random.nextInt(5)));
    }
  }

  private static List<String> listed(List<String> stored, Rights rights, String asked, int limit) {
    NameRights.Pages<String> store =
        (prefix, after, max) -> {
          assertTrue(rights.mayReadName(prefix), prefix);
          return NamedPage.first(
              max,
              stored.stream().filter(n -> n.startsWith(prefix) && n.compareTo(after) > 0).toList(),
              name -> name);
        };
    List<String> listed = new ArrayList<>();
    Optional<String> next = Optional.of("");
    while (next.isPresent()) {
      NamedPage<String> page =
          NameRights.page(
              rights, new NamedList('c', asked, limit, next.get()), store, name -> name);
      next = page.next();
      assertTrue(next.isPresent() ? page.items().size() == limit : page.items().size() <= limit);
      assertTrue(listed.isEmpty() || !page.items().isEmpty(), "an empty last page");
      listed.addAll(page.items());
    }
    return listed;
  }
}
