package io.parley.node;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What one part of a node does in the node's life cycle. A step that is not set does nothing. Set
 * the steps before handing it to {@link Components}.
 */
final class Component {
  final String name;
  Consumer<Metrics> metrics = unused -> {};
  Runnable start = () -> {};
  Runnable tick = () -> {};
  Supplier<List<String>> problems = List::of;
  Supplier<List<String>> warnings = List::of;
  Consumer<Duration> stop = unused -> {};

  /**
   * @param name for the server log, such as "the archive"
   */
  Component(String name) {
    this.name = name;
  }

  /** Registers its metrics. */
  Component metrics(Consumer<Metrics> step) {
    metrics = step;
    return this;
  }

  /** Runs once, before the node joins the cluster. An exception fails the deployment. */
  Component start(Runnable step) {
    start = step;
    return this;
  }

  /** Runs once a second, and must not wait. */
  Component tick(Runnable step) {
    tick = step;
    return this;
  }

  /** Says why the node is not ready. Any thread may ask. */
  Component problems(Supplier<List<String>> step) {
    problems = step;
    return this;
  }

  /** Says what is wrong although the node stays ready. Any thread may ask. */
  Component warnings(Supplier<List<String>> step) {
    warnings = step;
    return this;
  }

  /**
   * Ends its work, and waits for that no longer than the given time. It must use only classes that
   * are loaded already, because Payara loads none during undeployment.
   */
  Component stop(Consumer<Duration> step) {
    stop = step;
    return this;
  }
}
