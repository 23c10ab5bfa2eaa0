package io.parley.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.testing.MapTestSuiteBuilder;
import com.google.common.collect.testing.SetTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.TestStringSetGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.features.SetFeature;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.testing.LoopbackCluster;
import io.parley.it.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import junit.framework.TestFailure;
import junit.framework.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Guava's suites for {@code java.util} on {@code asMap} and {@code asSet}. */
class CollectionViewsTest {
  private int collections;

  @Test
  void atAnEmbeddedNode(@TempDir Path folder) {
    try (ParleyNode node =
        ParleyNode.builder(folder).temporary().set("parley.db.sync", "false").start()) {
      assertConforms(node.client());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void overHttp() throws IOException {
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("test", "test").connect()) {
      assertConforms(parley);
    }
  }

  /** A test has few collections at once, and the in-memory cluster scans all names for a list. */
  private String name() {
    return "c" + collections++ % 4;
  }

  private void assertConforms(Parley parley) {
    TestResult result = new TestResult();
    MapTestSuiteBuilder.using(
            new TestStringMapGenerator() {
              @Override
              protected Map<String, String> create(Map.Entry<String, String>[] entries) {
                Map<String, String> map = parley.map(name(), Codec.text()).asMap();
                map.clear();
                Stream.of(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
                return map;
              }
            })
        .named("map")
        .withFeatures(
            MapFeature.GENERAL_PURPOSE,
            MapFeature.ALLOWS_ANY_NULL_QUERIES,
            CollectionFeature.SUPPORTS_ITERATOR_REMOVE,
            CollectionSize.ANY)
        .createTestSuite()
        .run(result);
    SetTestSuiteBuilder.using(
            new TestStringSetGenerator() {
              @Override
              protected Set<String> create(String[] members) {
                Set<String> set = parley.set(name()).asSet();
                set.clear();
                Collections.addAll(set, members);
                return set;
              }
            })
        .named("set")
        .withFeatures(
            SetFeature.GENERAL_PURPOSE, CollectionFeature.ALLOWS_NULL_QUERIES, CollectionSize.ANY)
        .createTestSuite()
        .run(result);
    assertEquals(
        List.of(),
        Stream.of(result.errors(), result.failures())
            .flatMap(failures -> Collections.list(failures).stream())
            .map(TestFailure::toString)
            .toList());
    assertTrue(result.runCount() > 1000, "tests: " + result.runCount());
  }
}
