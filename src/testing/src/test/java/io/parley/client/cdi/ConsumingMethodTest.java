package io.parley.client.cdi;

import static io.parley.client.testing.ClientContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.RetentionLimits;
import io.parley.client.testing.InMemoryCluster;
import io.parley.it.support.Eventually;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Consumes} without a container, with a cursor below the cut. */
class ConsumingMethodTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final Parley parley = cluster.client();
  private final CursorStore cursors = CursorStore.inMemory();
  private final BlockingQueue<Entry> got = new LinkedBlockingQueue<>();

  @Consumes(group = "g")
  public void strict(List<Entry> entries) {
    got.addAll(entries);
  }

  @SkipExpired
  @Consumes(group = "g")
  public void continuing(List<Entry> entries) {
    got.addAll(entries);
  }

  @SkipExpired
  @IncludeAbsent
  @Consumes(group = "g")
  public void all(List<Entry> entries) {
    got.addAll(entries);
  }

  @BeforeEach
  void cut() {
    AtomicBatch batch = parley.batch();
    IntStream.range(0, 260).forEach(i -> batch.append("x", Codec.text()));
    batch.commit();
    cursors.advance(parley.log().read("", 1).next(), () -> {});
    parley.retention("default").confirmed().hardLimit(RetentionLimits.ofEntries(1));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private ConsumingMethod consuming(String name) throws NoSuchMethodException {
    return new ConsumingMethod(
        (method, arguments) -> method.invoke(this, arguments),
        getClass().getMethod(name, List.class),
        parley,
        cursors);
  }

  @Test
  void itStopsInsteadOfRetrying() throws Exception {
    assertTimeoutPreemptively(Eventually.DEADLINE, consuming("strict")::run);
    assertEquals(List.of(), List.copyOf(got));
  }

  @ParameterizedTest
  @CsvSource({"continuing, 259", "all, 256"})
  void annotationsChooseTheFirstEntry(String name, long sequence) throws Exception {
    try (ConsumingMethod method = consuming(name)) {
      new Thread(method).start();
      assertEquals(sequence, next(got).id().sequence());
    }
  }
}
