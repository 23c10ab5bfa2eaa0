package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.PublicKeys;
import io.parley.node.erasure.ErasureStep;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.StatementHolds;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks by which one part of a node, such as the archive, takes part in the node's life
 * cycle. Each setter takes one callback, and a callback that is not set does nothing. Set them all
 * before handing the component to {@link Components}.
 */
public final class Component {
  final String name;
  Consumer<Metrics> metrics = _ -> {};
  Runnable start = () -> {};
  Runnable tick = () -> {};
  Supplier<List<String>> problems = List::of;
  Supplier<List<Warning>> warnings = List::of;
  ToLongFunction<VersionVector> unread = version -> 0;
  Consumer<Duration> stop = _ -> {};
  @Nullable BooleanSupplier work;
  @Nullable Consumer<Changes> committed;
  Consumer<WriteBatch> imported = _ -> {};
  BiFunction<Origin, Long, Optional<String>> senders = (origin, size) -> Optional.empty();
  BiFunction<Origin, List<PublicKeys>, Optional<String>> rewriters =
      (origin, keys) -> Optional.empty();
  @Nullable StatementHolds holds;
  Predicate<String> rereading = group -> false;
  @Nullable Function<String, Function<Entry, List<String>>> sites;
  final List<ErasureStep> erasureSteps = new ArrayList<>();

  /**
   * @param name for the server log, such as "the archive"
   */
  public Component(String name) {
    this.name = name;
  }

  /** Registers its metrics. */
  public Component metrics(Consumer<Metrics> step) {
    metrics = step;
    return this;
  }

  /** Runs once, before the node joins the cluster. An exception fails the deployment. */
  public Component start(Runnable step) {
    start = step;
    return this;
  }

  /** Runs once a second, and must not wait. */
  public Component tick(Runnable step) {
    tick = step;
    return this;
  }

  /**
   * Does what a tick would start, but in the caller's thread, and says whether more is due at once.
   * A node without threads runs it in place of the tick.
   */
  public Component work(BooleanSupplier step) {
    work = step;
    return this;
  }

  /** Runs on the writer after each commit, and must not wait. */
  public Component committed(Consumer<Changes> step) {
    committed = step;
    return this;
  }

  /** Runs in each commit that merges writes from a file. */
  public Component imported(Consumer<WriteBatch> step) {
    imported = step;
    return this;
  }

  /**
   * Sets a lookup that names the linked cluster, if any, that has already sent entries of an
   * origin's log beyond a size. An import asks, so that it does not add those entries again.
   */
  public Component senders(BiFunction<Origin, Long, Optional<String>> step) {
    senders = step;
    return this;
  }

  /** Sets the lookup that answers {@link io.parley.export.ExportHost#rewritingSender}. */
  public Component rewriters(BiFunction<Origin, List<PublicKeys>, Optional<String>> step) {
    rewriters = step;
    return this;
  }

  /**
   * Sets a test of whether a consumer group may read entries again; see {@link
   * StatementHolds#mayReread}.
   */
  public Component rereading(Predicate<String> groups) {
    rereading = groups;
    return this;
  }

  /** Sets the answer to {@link StatementHolds#sites}. Only one component may set it. */
  public Component sites(Function<String, Function<Entry, List<String>>> step) {
    sites = step;
    return this;
  }

  /** Sets the holds that keep entries from expiring. Only one component may set them. */
  public Component holds(StatementHolds step) {
    holds = step;
    return this;
  }

  /**
   * Adds a step that each erasure must pass. A component that keeps copies of entries needs one.
   */
  public Component erasure(ErasureStep step) {
    erasureSteps.add(step);
    return this;
  }

  /** Counts the writes up to a version that it has yet to read. Any thread may ask. */
  public Component unread(ToLongFunction<VersionVector> step) {
    unread = step;
    return this;
  }

  /** Says why the node is not ready. Any thread may ask. */
  public Component problems(Supplier<List<String>> step) {
    problems = step;
    return this;
  }

  /** Says what is wrong although the node stays ready. Any thread may ask. */
  public Component warnings(Supplier<List<Warning>> step) {
    warnings = step;
    return this;
  }

  /** The same for warnings that all have one code. */
  public Component warnings(String code, Supplier<List<String>> messages) {
    return warnings(() -> messages.get().stream().map(one -> new Warning(code, one)).toList());
  }

  /**
   * Ends its work, and waits for that no longer than the given time. It should use only classes
   * that are loaded already, because after a failed deployment Payara may load no more.
   */
  public Component stop(Consumer<Duration> step) {
    stop = step;
    return this;
  }
}
