package io.parley.persistence.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpanCacheTest {
  @Test
  void theLeastRecentlyUsedSpanGoesAtTheLimit() {
    var span = new LogTree.Span(1, 0, 256);
    var subtree = SpanCache.Subtree.of(Collections.nCopies(256, LogTree.UNKNOWN));
    SpanCache cache = new SpanCache(600);
    List.of(1, 2, 2).forEach(origin -> cache.put(origin, span, subtree));
    assertEquals(Optional.of(subtree), cache.get(1, span));
    cache.put(3, span, subtree);
    assertEquals(
        List.of(1, 3),
        Stream.of(1, 2, 3).filter(origin -> cache.get(origin, span).isPresent()).toList());
  }
}
