package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.group.ProcessorContext;
import io.parley.client.internal.group.ProcessorOptions;
import io.parley.client.internal.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Processor}. The first one creates the group, which fixes its streams, partitions
 * and start. A setting of the group that is not given here keeps its value. Not thread-safe.
 *
 * @since 1.0.0
 */
public final class ProcessorBuilder {
  private static final int MAX_STATES = 32;

  private final Nodes nodes;
  private final String group;
  private final Map<String, Object> definition = new LinkedHashMap<>();
  private final Map<String, State<?>> states = new HashMap<>();
  private final Set<String> dropped = new HashSet<>();
  private @Nullable String member;
  private Duration checkpointInterval = Duration.ofSeconds(10);
  private Duration backoff = Duration.ofMillis(100);
  private boolean rebuild;
  private boolean includesAbsent;
  private boolean skipsCorrections;
  private boolean skipsExpired;
  private Processor.Listener listener = new Processor.Listener() {};
  private Executor executor;

  ProcessorBuilder(Nodes nodes, String group) {
    this.nodes = nodes;
    this.group = Arguments.name("group", group);
    this.executor = nodes.calls().threads();
  }

  private ProcessorBuilder define(String field, Object json) {
    definition.put(field, json);
    return this;
  }

  /** Sets the group's streams, with patterns as in {@link Parley#streams}. */
  public ProcessorBuilder streams(String... patterns) {
    return define(
        "streams",
        Json.array(
            patterns.length == 0 ? List.of("**") : LogFilter.of(patterns).patterns(),
            Json::quoted));
  }

  /** Sets the group's number of partitions, 1 to 256. The default is 16. */
  public ProcessorBuilder partitions(int count) {
    return define("partitions", count);
  }

  /** Makes a new group skip the entries written so far. */
  public ProcessorBuilder fromNow() {
    return define("start", Json.quoted("now"));
  }

  /** Makes a new group skip the entries written before this time. */
  public ProcessorBuilder from(Instant time) {
    return define("start", Json.quoted(time.toString()));
  }

  /** Sets how long the group waits for a dead member, 1 s to 1 h. The default is 15 s. */
  public ProcessorBuilder lease(Duration lease) {
    return define("lease", Json.quoted(lease.toString()));
  }

  /**
   * Makes the group <b>park</b> an entry after this many failures, so that later entries overtake
   * it. The default is {@link Integer#MAX_VALUE}: the partition waits until the handler succeeds.
   */
  public ProcessorBuilder maxTries(int tries) {
    return define("maxTries", tries);
  }

  /** Sets how many checkpoints the group keeps of each partition. The default is 3. */
  public ProcessorBuilder keep(int checkpoints) {
    return define("keep", checkpoints);
  }

  /** Declares states, up to 32. One that no checkpoint has yet starts empty. */
  public ProcessorBuilder states(State<?>... declared) {
    for (State<?> state : declared) {
      if (states.putIfAbsent(state.name(), state) != null) {
        throw new IllegalArgumentException(
            "states: got \"" + state.name() + "\" twice, want distinct names");
      }
    }
    Arguments.range("states", states.size(), 0, MAX_STATES);
    return this;
  }

  /** Leaves these stored states out of new checkpoints. Any other undeclared one is an error. */
  public ProcessorBuilder dropStates(String... names) {
    Stream.of(names).forEach(name -> dropped.add(Arguments.name("state", name)));
    return this;
  }

  /**
   * Sets a name that no other running member has. The default is random. With a fixed name, a
   * processor that restarts after a crash need not wait for its old lease to end.
   */
  public ProcessorBuilder member(String name) {
    member = Arguments.name("member", name);
    return this;
  }

  /** Sets how often a changed partition is stored, 1 ms to 1 day. The default is 10 s. */
  public ProcessorBuilder checkpointInterval(Duration interval) {
    checkpointInterval =
        Arguments.range("checkpointInterval", interval, Duration.ofMillis(1), Duration.ofDays(1));
    return this;
  }

  /**
   * Sets the pause after an entry's first failure. It doubles up to 1 min. The default is 100 ms.
   */
  public ProcessorBuilder backoff(Duration first) {
    backoff = Arguments.range("backoff", first, Duration.ZERO, PartitionUnit.MAX_BACKOFF);
    return this;
  }

  /**
   * Handles a partition again from the group's start if all its checkpoints are damaged or
   * unavailable. By default it stops or waits.
   */
  public ProcessorBuilder rebuildLostState() {
    rebuild = true;
    return this;
  }

  /**
   * Makes the handler also get entries that have an {@link Entry#absence}. By default it skips
   * erased entries, and the processor ends at the others.
   */
  public ProcessorBuilder includeAbsent() {
    includesAbsent = true;
    return this;
  }

  /**
   * Leaves out corrections, so that the states keep the original values. By default the processor
   * ends at one, unless it is started {@link #withCorrections}.
   *
   * @since 2.0.0
   */
  public ProcessorBuilder skipCorrections() {
    skipsCorrections = true;
    return this;
  }

  /**
   * Logs a warning and goes on if entries have expired or were lost before they were handled. By
   * default the processor ends.
   *
   * @since 2.0.0
   */
  public ProcessorBuilder skipExpired() {
    skipsExpired = true;
    return this;
  }

  /** Sets who is told of restores, parked entries and errors. */
  public ProcessorBuilder listener(Processor.Listener listener) {
    this.listener = Objects.requireNonNull(listener, "listener");
    return this;
  }

  /**
   * Runs the processor on this executor, such as a server's managed one, instead of the client's
   * daemon threads. It occupies two threads until it ends: the handler's and the lease's.
   */
  public ProcessorBuilder executor(Executor executor) {
    this.executor = Objects.requireNonNull(executor, "executor");
    return this;
  }

  /**
   * Creates the group if need be, joins it and starts processing.
   *
   * @throws RefusedException if a setting is out of range, the group has other streams or
   *     partitions, or the user lacks a right
   * @throws UnavailableException if no node accepts it within the client's timeout
   */
  public Processor start(Processor.Handler handler) {
    return join(context(Objects.requireNonNull(handler, "handler"), null));
  }

  private Processor join(ProcessorContext context) {
    try {
      context.membership().join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProcessorException(group, "Interrupted while joining", e);
    }
    return Processor.start(context, executor);
  }

  /**
   * As {@link #start}, but returns at once, and retries until a node is available. A refusal goes
   * to the listener and to {@link Processor#await}.
   */
  public Processor startInBackground(Processor.Handler handler) {
    return Processor.start(context(Objects.requireNonNull(handler, "handler"), null), executor);
  }

  /**
   * Makes the processor follow corrections. All members of the group must do so. Rewind a group
   * that has already skipped some.
   *
   * @since 1.1.0
   */
  public WithCorrections withCorrections() {
    return new WithCorrections();
  }

  /**
   * Starts a processor whose handler gets each {@link EventChange}.
   *
   * @since 1.1.0
   */
  public final class WithCorrections {
    private WithCorrections() {}

    /** As {@link ProcessorBuilder#start}. */
    public Processor start(Processor.ChangeHandler handler) {
      return join(context(null, Objects.requireNonNull(handler, "handler")));
    }

    /** As {@link ProcessorBuilder#startInBackground}. */
    public Processor startInBackground(Processor.ChangeHandler handler) {
      return Processor.start(context(null, Objects.requireNonNull(handler, "handler")), executor);
    }
  }

  private ProcessorContext context(
      Processor.@Nullable Handler handler, Processor.@Nullable ChangeHandler changeHandler) {
    if (!dropped.isEmpty()
        && (states.isEmpty() || !Collections.disjoint(dropped, states.keySet()))) {
      throw new IllegalArgumentException(
          "dropStates: got %s with the declared states %s, want undeclared names and a state that remains; rewind the group to drop all"
              .formatted(dropped, states.keySet()));
    }
    String name =
        member != null
            ? member
            : "java-" + HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits(), 12);
    return ProcessorContext.of(
        nodes,
        Entry::from,
        new ProcessorOptions(
            group,
            name,
            Json.object(definition),
            Map.copyOf(states),
            Set.copyOf(dropped),
            checkpointInterval,
            backoff,
            rebuild,
            includesAbsent,
            skipsCorrections,
            skipsExpired,
            handler,
            changeHandler,
            listener));
  }
}
