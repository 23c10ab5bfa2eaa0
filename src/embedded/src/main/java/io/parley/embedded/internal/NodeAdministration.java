package io.parley.embedded.internal;

import io.parley.access.Rights;
import io.parley.api.admin.DataMetrics;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.client.State;
import io.parley.client.UnavailableException;
import io.parley.crdt.Origin;
import io.parley.embedded.NodeStatus;
import io.parley.embedded.Peers;
import io.parley.gossip.Peer;
import io.parley.node.RunningNode;
import io.parley.node.admin.Administration;
import io.parley.node.admin.Backup;
import io.parley.node.admin.BackupRefusedException;
import io.parley.node.admin.Backups;
import io.parley.node.admin.DrainView;
import io.parley.node.admin.GossipChange;
import io.parley.node.admin.PeerView;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/** An operator's calls. They run on the node's threads, while the caller waits. Thread-safe. */
record NodeAdministration(NodeServices node, Refusals refusals) {
  private static final Duration RECHECK = Duration.ofMillis(100);

  private <T> T call(Supplier<T> work) {
    try {
      return CompletableFuture.completedFuture(work)
          .thenApplyAsync(
              same -> {
                node.requireOpen();
                return same.get();
              },
              node.threads().calls)
          .get();
    } catch (ExecutionException e) {
      throw refusals.of(Objects.requireNonNull(e.getCause())).forCaller();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "the wait was interrupted, and the node may still make the call", e);
    }
  }

  private <T> T ask(Function<Administration, CompletionStage<T>> request) {
    return call(() -> request.apply(node.node().administration).toCompletableFuture().join());
  }

  boolean isReady() {
    try {
      return call(node::ready);
    } catch (RuntimeException e) {
      return false;
    }
  }

  NodeStatus status() {
    RunningNode running = node.node();
    return call(
        () ->
            new NodeStatus(
                running.monitor.problems(),
                running.monitor.warnings().stream()
                    .map(one -> new NodeStatus.Warning(one.code(), one.message()))
                    .toList(),
                running.backups.upTo(),
                running.erasures.status().unfinished()));
  }

  String metrics() {
    RunningNode running = node.node();
    return call(
        () ->
            new DataMetrics(node, running.data, running.cleaner, running::isWipePending)
                .scrape(running.metrics.registry(), Rights.ALL, _ -> {}));
  }

  void drain(Duration timeout) {
    var _ = ask(administration -> administration.drain().start());
    Supplier<DrainView> progress =
        () -> node.node().administration.drain().progress().toCompletableFuture().join();
    DrainView last =
        call(
            () -> {
              var _ =
                  node.commits()
                      .await(
                          () -> progress.get().state() != DrainView.State.DRAINING,
                          RECHECK,
                          timeout);
              return progress.get();
            });
    if (last.state() != DrainView.State.DRAINED) {
      throw new UnavailableException(
          last.state() == DrainView.State.SERVING
              ? "the drain was ended before the peers had all data"
              : "the node is not drained yet, so keep its data. It waits for "
                  + String.join("; ", last.waitingFor()),
          null);
    }
  }

  void resume() {
    var _ = ask(administration -> administration.drain().cancel());
  }

  String backup() {
    return call(
        () -> {
          Backups backups = node.node().backups.full();
          String name = begin(backups).name();
          Supplier<Optional<Backup>> ended =
              () ->
                  backups.list().items().stream()
                      .filter(one -> one.name().equals(name) && one.state() != Backup.State.RUNNING)
                      .findFirst();
          // Each look reads the folder, so commits must not cause one.
          while (node.started() && isRunning(backups, name)) {
            LockSupport.parkNanos(RECHECK.toNanos());
          }
          node.requireOpen();
          Optional<Backup> backup = ended.get();
          if (backup.filter(one -> one.state() == Backup.State.COMPLETE).isEmpty()) {
            throw new RequestException(
                ProblemKind.BACKUP_UNAVAILABLE,
                "Backup %s has failed: %s"
                    .formatted(name, backup.map(Backup::error).orElse("its file is gone")));
          }
          return name;
        });
  }

  private static boolean isRunning(Backups backups, String name) {
    return backups.list().items().stream()
        .anyMatch(one -> one.name().equals(name) && one.state() == Backup.State.RUNNING);
  }

  /** A running backup may lack the latest writes, so the caller's own begins after it. */
  private Backup begin(Backups backups) {
    while (true) {
      try {
        return backups.start();
      } catch (BackupRefusedException e) {
        if (e.running().isEmpty()) {
          throw new RequestException(
              ProblemKind.BACKUP_UNAVAILABLE, String.valueOf(e.getMessage()));
        }
        node.requireOpen();
        LockSupport.parkNanos(RECHECK.toNanos());
      }
    }
  }

  void confirmRestore() {
    var _ =
        call(
            () -> {
              node.node().backups.confirmRestore();
              return true;
            });
  }

  Peers peers() {
    return new NodePeers(this, Confirmation.NONE);
  }

  private record NodePeers(NodeAdministration node, Confirmation confirmation) implements Peers {
    @Override
    public List<Peer> list() {
      return node.ask(Administration::peers).stream().map(NodePeers::peer).toList();
    }

    private static Peer peer(PeerView view) {
      State state =
          switch (view.peer().state()) {
            case LIVE -> State.LIVE;
            case REMOVED -> State.REMOVED;
            default -> State.UNREACHABLE;
          };
      return new Peer(view.peer().node(), state, view.inSync(), view.behind(), view.ahead());
    }

    @Override
    public void add(String id) {
      var _ = node.ask(administration -> administration.register(Origin.requireNodeId(id)));
    }

    @Override
    public void remove(String id) {
      var _ =
          node.ask(
              administration ->
                  administration.remove(Origin.requireNodeId(id), confirmation::require));
    }

    @Override
    public Peers confirmed() {
      return new NodePeers(node, new Confirmation(true));
    }

    @Override
    public void splitFrom(Set<String> ids) {
      GossipChange split = new GossipChange(null, null, null, null, Set.copyOf(ids));
      var _ = node.ask(administration -> administration.change(split));
    }
  }
}
