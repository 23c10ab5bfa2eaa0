package io.parley.client.cdi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Absence;
import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import io.parley.client.testing.InMemoryCluster;
import io.parley.it.support.Eventually;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Processes} without a container. {@code BesideOthersIT} deploys it. */
class ProcessingMethodTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final Parley parley = cluster.client();

  static class Words {
    private static final State<Long> WORDS = State.of("words", Codec.longs());

    @FromNow
    @Processes(group = "words", streams = "text.*")
    public void count(Entry entry, Partition partition) {
      partition.state(WORDS).merge(entry.as(Codec.text()), 1L, Long::sum);
    }
  }

  static class Configured extends Words implements Processes.Configurer {
    @Override
    public void configure(ProcessorBuilder processor) {
      processor.partitions(2);
    }
  }

  static class Overriding extends Words {
    @Override
    @Processes(group = "other")
    public void count(Entry entry, Partition partition) {}
  }

  static class InstanceState extends Words {
    final State<Long> own = State.of("own", Codec.longs());
  }

  static class NullState extends Words {
    static State<Long> unset;
  }

  static class RepeatedState extends Words {
    static final State<String> AGAIN = State.of("words", Codec.text());
  }

  static class UnnamedState extends Words {
    static final State<String> UNNAMED = State.of("", Codec.text());
  }

  static class Reasons {
    private static final State<Long> REASONS = State.of("reasons", Codec.longs());

    @IncludeAbsent
    @Processes(group = "reasons")
    public void count(Entry entry, Partition partition) {
      partition
          .state(REASONS)
          .merge(entry.absence().flatMap(Absence::reason).orElseThrow(), 1L, Long::sum);
    }
  }

  static class Wrong {
    @Processes(group = "g")
    public void noPartition(Entry entry) {}

    @Processes(group = "g")
    void notPublic(Entry entry, Partition partition) {}

    @Processes(group = "g")
    public boolean result(Entry entry, Partition partition) {
      return false;
    }

    @Processes(group = "")
    public void group(Entry entry, Partition partition) {}

    @Processes(group = "g", checkpointInterval = "5")
    public void noUnit(Entry entry, Partition partition) {}

    @Processes(group = "g", checkpointInterval = "0s", executor = "java:app/missing")
    public void zero(Entry entry, Partition partition) {}
  }

  @Test
  void itAppliesAnnotationsInheritedStatesAndTheConfigurer() {
    parley.stream("text.a").append("early", Codec.text());
    cluster.advance(Duration.ofSeconds(1));
    try (Processor processor = prepare(Configured.class, "count").get()) {
      processor.awaitCaughtUp(Eventually.DEADLINE);
      parley.stream("text.a").append("tea", Codec.text());
      parley.stream("other").append("milk", Codec.text());
      processor.awaitCaughtUp(Eventually.DEADLINE);
      assertEquals(Set.of(0, 1), processor.partitions());
    }
    assertEquals(Map.of("tea", 1L), parley.group("words").read(Words.WORDS));
  }

  @Test
  void itGetsErasedEntriesIfItAsksForThem() {
    parley.erasures().erase(parley.log().append("x", Codec.text()), "asked");
    try (Processor processor = prepare(Reasons.class, "count").get()) {
      processor.awaitCaughtUp(Eventually.DEADLINE);
    }
    assertEquals(Map.of("asked", 1L), parley.group("reasons").read(Reasons.REASONS));
  }

  @ParameterizedTest
  @CsvSource({
    "Wrong, noPartition, takes an Entry and a Partition",
    "Wrong, notPublic, want a public void method",
    "Wrong, result, want a public void method",
    "Wrong, group, group: got",
    "Wrong, noUnit, checkpointInterval: got \"5\"",
    "Wrong, zero, checkpointInterval: got PT0S",
    "InstanceState, count, own must be static",
    "NullState, count, unset: got null",
    "RepeatedState, count, got \"words\" twice",
    "UnnamedState, count, state: got"
  })
  void anErrorNamesTheMethodAndTheCause(String bean, String method, String cause) throws Exception {
    Class<?> type = getClass().getClassLoader().loadClass(getClass().getName() + "$" + bean);
    String message = assertRefused(cause, () -> prepare(type, method));
    assertTrue(message.contains(bean + "." + method + ": "), message);
  }

  @Test
  void aGroupAndABeanHaveOneMethodEach() {
    assertRefused(
        "Configured.count has the group \"words\" too",
        () ->
            method(Words.class, "count")
                .check(Set.of(Words.class), Set.of(method(Configured.class, "count"))));
    assertRefused(
        "use a bean for each group",
        () ->
            method(Wrong.class, "zero")
                .check(Set.of(Wrong.class), Set.of(method(Wrong.class, "group"))));
  }

  @Test
  void aBeanBehindAnInterfaceIsRefused() {
    assertRefused(
        "@LocalBean",
        () ->
            method(Configured.class, "count").check(Set.of(Processes.Configurer.class), Set.of()));
  }

  @Test
  void anOverrideReplacesTheInheritedDeclaration() {
    Method inherited = method(Words.class, "count").method();
    assertTrue(ProcessingMethod.isInEffect(Configured.class, inherited));
    assertFalse(ProcessingMethod.isInEffect(Overriding.class, inherited));
    assertTrue(
        ProcessingMethod.isInEffect(Overriding.class, method(Overriding.class, "count").method()));
  }

  @Test
  void aMissingExecutorIsNamed() {
    assertRefused("no executor java:app/missing", method(Wrong.class, "zero")::executor);
  }

  private static String assertRefused(String cause, Executable deployment) {
    String message = assertThrows(IllegalArgumentException.class, deployment).getMessage();
    assertTrue(message.contains(cause), message);
    return message;
  }

  private Supplier<Processor> prepare(Class<?> bean, String name) {
    ProcessingMethod method = method(bean, name);
    method.check(Set.of(bean), Set.of());
    return method.prepare(
        parley,
        task -> new Thread(task).start(),
        (called, arguments) ->
            called.invoke(bean.getDeclaredConstructor().newInstance(), arguments));
  }

  private static ProcessingMethod method(Class<?> bean, String name) {
    Method method =
        Stream.concat(Stream.of(bean.getDeclaredMethods()), Stream.of(bean.getMethods()))
            .filter(one -> one.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return new ProcessingMethod(bean, method, method.getAnnotation(Processes.class));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }
}
