package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.PublicKeys;
import io.parley.node.erasure.ErasureStep;
import io.parley.replica.Changes;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.StatementHolds;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes a node's components through its life cycle. They stop in the reverse order of the list, and
 * take every other step in its order. Thread-safe.
 */
public final class Components {
  private static final System.Logger LOG = System.getLogger(Components.class.getName());

  private final List<Component> all;
  private final List<Consumer<Changes>> commitListeners;

  public Components(Component... all) {
    this(List.of(all));
  }

  public Components(List<Component> all) {
    this.all = List.copyOf(all);
    this.commitListeners = all.stream().flatMap(one -> Stream.ofNullable(one.committed)).toList();
  }

  /** These, followed by others. */
  Components and(Components later) {
    return new Components(Stream.concat(all.stream(), later.all.stream()).toList());
  }

  /**
   * Registers all metrics, and then starts each component. The first failure is thrown: later
   * components do not start, and earlier ones are not stopped.
   */
  void start(Metrics metrics) {
    all.forEach(one -> one.metrics.accept(metrics));
    all.forEach(one -> one.start.run());
  }

  public void tick() {
    all.forEach(one -> one.tick.run());
  }

  /**
   * The {@linkplain Component#work work} of each component that has any, by its name and in order.
   */
  public Map<String, BooleanSupplier> work() {
    Map<String, BooleanSupplier> work = new LinkedHashMap<>();
    for (Component one : all) {
      if (one.work != null) {
        work.put(one.name, one.work);
      }
    }
    return work;
  }

  public void committed(Changes changes) {
    commitListeners.forEach(one -> one.accept(changes));
  }

  void imported(WriteBatch batch) {
    all.forEach(one -> one.imported.accept(batch));
  }

  Optional<String> rewritingSender(Origin origin, List<PublicKeys> keys) {
    return all.stream().flatMap(one -> one.rewriters.apply(origin, keys).stream()).findFirst();
  }

  Optional<String> senderBeyond(Origin origin, long size) {
    return all.stream().flatMap(one -> one.senders.apply(origin, size).stream()).findFirst();
  }

  public StatementHolds holds() {
    return all.stream()
        .flatMap(one -> Stream.ofNullable(one.holds))
        .reduce(
            (one, other) -> {
              throw new IllegalStateException("Retention can wait for only one component");
            })
        .orElse(StatementHolds.NONE)
        .with(
            group -> all.stream().anyMatch(one -> one.rereading.test(group)),
            all.stream()
                .flatMap(one -> Stream.ofNullable(one.sites))
                .findFirst()
                .orElse(StatementHolds.NONE::sites));
  }

  public List<ErasureStep> erasureSteps() {
    return all.stream().flatMap(one -> one.erasureSteps.stream()).toList();
  }

  public long unread(VersionVector version) {
    return all.stream().mapToLong(one -> one.unread.applyAsLong(version)).sum();
  }

  List<String> problems() {
    return all.stream().flatMap(one -> one.problems.get().stream()).toList();
  }

  List<Warning> warnings() {
    return all.stream().flatMap(one -> one.warnings.get().stream()).toList();
  }

  /**
   * Stops each component. A failure must not skip the others, or a port, threads and their classes
   * would leak.
   *
   * @param deadline how long each component may wait for its work to end
   */
  public void stop(Duration deadline) {
    // No lambda: Payara loads no classes during undeployment.
    for (int i = all.size() - 1; i >= 0; i--) {
      Component one = all.get(i);
      try {
        one.stop.accept(deadline);
      } catch (RuntimeException | LinkageError e) {
        LOG.log(
            System.Logger.Level.WARNING, "Ending " + one.name + " failed; shutdown continues", e);
      }
    }
  }
}
