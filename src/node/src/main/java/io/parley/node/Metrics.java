package io.parley.node;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.TransferRefusal;
import io.parley.checkpoint.TransferStatistics;
import io.parley.gossip.GossipStatistics;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.hazelcast.DropReason;
import io.parley.hazelcast.TransportStatistics;
import io.parley.node.checkpoint.CheckpointCounts;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.replica.Refusal;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** A node's Prometheus metrics. Thread-safe. */
public final class Metrics {
  private static final Duration[] LATENCIES = {
    Duration.ofMillis(1),
    Duration.ofMillis(5),
    Duration.ofMillis(20),
    Duration.ofMillis(100),
    Duration.ofMillis(500),
    Duration.ofSeconds(2),
    Duration.ofSeconds(10)
  };

  private static final double MICROS_PER_SECOND = 1e6;

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Timer answered;
  private final Timer committed;
  private final Timer converged;
  private final DistributionSummary batch;

  private final MultiGauge offsets;
  private volatile Supplier<List<Peer>> peers = List::of;
  private volatile LongSupplier losses = () -> 0;

  /** Strong references to the meters' sources, because the registry holds only weak ones. */
  private final List<Supplier<?>> sources = new CopyOnWriteArrayList<>();

  Metrics() {
    this.answered =
        timer("parley.write", "From the arrival of a write at the writer to its answer");
    this.committed = timer("parley.commit", "One transaction of the writer");
    this.converged =
        timer("parley.convergence", "From an entry's timestamp elsewhere to its commit here");
    this.offsets =
        MultiGauge.builder("parley.peer.clock.offset.seconds")
            .description("How far a peer's clock is ahead of the time that this node uses")
            .register(registry);
    this.batch =
        DistributionSummary.builder("parley.writer.batch")
            .description("Local writes of one transaction")
            .serviceLevelObjectives(1, 4, 16, 64, 256)
            .register(registry);
  }

  private Timer timer(String name, String description) {
    return Timer.builder(name)
        .description(description)
        .serviceLevelObjectives(LATENCIES)
        .register(registry);
  }

  /**
   * Watches a running node's state and the protocol's statistics, which are read when asked for.
   */
  void watch(Supplier<ReplicaState> state, Supplier<GossipStatus> status) {
    Supplier<GossipStatistics> gossip = () -> status.get().statistics();
    Supplier<List<Peer>> peers = () -> status.get().peers();
    sources.add(peers);
    this.peers = peers;
    gauge(
        "parley.forks",
        "Histories that differ at a peer",
        status,
        s -> s.forks().values().stream().mapToInt(List::size).sum());
    gauge("parley.log.entries", "Entries of all logs", state, ReplicaState::entries);
    gauge(
        "parley.log.contributing.nodes",
        "Nodes with entries",
        state,
        ReplicaState::contributingNodes);
    gauge("parley.origins", "Origins that are known", state, s -> s.states().size());
    gauge("parley.gossip.paused", "1 while gossip is paused here", status, s -> s.paused() ? 1 : 0);
    count("parley.gossip.rounds", "Rounds", gossip, GossipStatistics::rounds);
    count(
        "parley.gossip.syncs",
        "Deltas and pages that brought something new",
        gossip,
        GossipStatistics::syncs);
    count(
        "parley.gossip.incarnations",
        "New incarnations since the start",
        gossip,
        g -> g.incarnations() + losses.getAsLong());
    gauge(
        "parley.gossip.held",
        "Pushes that wait for what they build on",
        gossip,
        GossipStatistics::held);
    countByReason(
        "parley.gossip.refused",
        "Messages that the protocol refused",
        Refusal.values(),
        () -> gossip.get().refused());
    for (Peer.State one : Peer.State.values()) {
      Gauge.builder(
              "parley.peers", peers, p -> p.get().stream().filter(x -> x.state() == one).count())
          .description("Peers")
          .tag("state", label(one))
          .register(registry);
    }
  }

  /**
   * Adds a second source to the count of new incarnations. A node also starts one when its database
   * has lost commits, and gossip's statistics do not include those.
   */
  void watchLosses(LongSupplier losses) {
    this.losses = losses;
  }

  /** Watches what the transport counts. */
  void watchTransport(Supplier<TransportStatistics> transport) {
    count(
        "parley.messages.sent",
        "Messages handed to Hazelcast",
        transport,
        TransportStatistics::messagesSent);
    count(
        "parley.messages.received",
        "Messages taken in",
        transport,
        TransportStatistics::messagesReceived);
    count(
        "parley.messages.sent.bytes",
        "Encoded bytes of sent messages",
        transport,
        TransportStatistics::bytesSent);
    count(
        "parley.messages.received.bytes",
        "Encoded bytes of received messages",
        transport,
        TransportStatistics::bytesReceived);
    gauge("parley.outbox", "Messages that wait to be sent", transport, TransportStatistics::outbox);
    gauge(
        "parley.inbox", "Messages that wait for the writer", transport, TransportStatistics::inbox);
    countByReason(
        "parley.messages.dropped",
        "Messages that the transport dropped",
        DropReason.values(),
        () -> transport.get().dropped());
  }

  /** Watches state transfers and the status of checkpoints. */
  void watchCheckpoints(
      Supplier<List<CheckpointView>> checkpoints,
      Supplier<TransferStatistics> transfer,
      Supplier<TransportStatistics> lane,
      CheckpointCounts counts) {
    sources.add(checkpoints);
    for (Checkpoint.Status status : Checkpoint.Status.values()) {
      Gauge.builder(
              "parley.checkpoints",
              checkpoints,
              c -> c.get().stream().filter(view -> view.status() == status).count())
          .description("Checkpoints that are kept")
          .tag("status", label(status))
          .register(registry);
    }
    Gauge.builder(
            "parley.checkpoint.series",
            checkpoints,
            c ->
                c.get().stream()
                    .map(view -> view.checkpoint().series())
                    .filter(Objects::nonNull)
                    .distinct()
                    .count())
        .description("Series that have checkpoints")
        .register(registry);
    count(
        "parley.checkpoint.failed.verifications",
        "Roots that were stated wrong, and chunks that were found damaged",
        () -> counts,
        CheckpointCounts::failedVerifications);
    gauge(
        "parley.transfer.states.missing",
        "States that have not fully arrived",
        transfer,
        t -> t.wanted() - t.whole());
    count("parley.transfer.requests", "Requests sent", transfer, TransferStatistics::requestsSent);
    count(
        "parley.transfer.sent.bytes",
        "Bytes of chunks and lists sent",
        transfer,
        TransferStatistics::bytesSent);
    count(
        "parley.transfer.received.bytes",
        "Bytes of chunks and lists received",
        transfer,
        TransferStatistics::bytesReceived);
    count(
        "parley.transfer.retries",
        "Requests that were not answered, or not with what was asked for",
        transfer,
        TransferStatistics::retries);
    count(
        "parley.transfer.healed",
        "Damaged chunks that were repaired from a peer",
        transfer,
        TransferStatistics::healed);
    countByReason(
        "parley.transfer.dropped",
        "Transfer messages that the transport dropped",
        DropReason.values(),
        () -> lane.get().dropped());
    countByReason(
        "parley.transfer.refused",
        "Transfer messages that were refused",
        TransferRefusal.values(),
        () -> transfer.get().refused());
  }

  private <R extends Enum<R>> void countByReason(
      String name, String description, R[] reasons, Supplier<Map<R, Long>> counts) {
    sources.add(counts);
    for (R reason : reasons) {
      FunctionCounter.builder(name, counts, all -> all.get().getOrDefault(reason, 0L))
          .description(description)
          .tag("reason", label(reason))
          .register(registry);
    }
  }

  static String label(Enum<?> value) {
    return value.name().toLowerCase(java.util.Locale.ROOT);
  }

  public <T> void gauge(
      String name, String description, Supplier<T> source, ToDoubleFunction<T> value) {
    sources.add(source);
    Gauge.builder(name, source, s -> value.applyAsDouble(s.get()))
        .description(description)
        .register(registry);
  }

  public <T> void count(
      String name, String description, Supplier<T> source, ToDoubleFunction<T> value) {
    sources.add(source);
    FunctionCounter.builder(name, source, s -> value.applyAsDouble(s.get()))
        .description(description)
        .register(registry);
  }

  /** The registry of all metrics, with a row for each current peer. */
  public PrometheusMeterRegistry registry() {
    offsets.register(
        peers.get().stream()
            .filter(peer -> peer.clock().offset().isPresent())
            .map(
                peer ->
                    MultiGauge.Row.of(
                        Tags.of("peer", peer.node()),
                        peer.clock().offset().getAsLong() / MICROS_PER_SECOND))
            .toList(),
        true);
    return registry;
  }

  /** Records a commit's duration and its number of local writes. */
  void committed(int writes, long commitNanos) {
    committed.record(commitNanos, TimeUnit.NANOSECONDS);
    if (writes > 0) {
      batch.record(writes);
    }
  }

  /** Records the delay from an entry's timestamp at another node to its commit here. */
  void converged(long micros) {
    converged.record(micros, TimeUnit.MICROSECONDS);
  }

  /** Records the latency of a local write. */
  void answered(long nanos) {
    answered.record(nanos, TimeUnit.NANOSECONDS);
  }
}
