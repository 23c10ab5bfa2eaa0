package io.parley.embedded.internal;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.api.local.LocalHttpClient;
import io.parley.app.WithoutBilling;
import io.parley.client.Parley;
import io.parley.client.internal.direct.DirectNode;
import io.parley.client.internal.http.Failures;
import io.parley.embedded.NodeStatus;
import io.parley.embedded.ParleyNode;
import io.parley.embedded.Peers;
import io.parley.node.RunningNode;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.transaction.FullDisk;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * Gives a {@link RunningNode} what a server would: a database, a persistence unit, threads and
 * timers. Its client reaches it by {@link DirectCalls} and by a {@link RouteServer}. Thread-safe.
 */
public final class EmbeddedNode implements ParleyNode {
  private static final System.Logger LOG = System.getLogger(EmbeddedNode.class.getName());

  /**
   * Longer than a restarted node waits for absent peers. It has then joined, unless its peers have
   * removed it or its id is taken.
   */
  private static final Duration JOIN = Duration.ofSeconds(30);

  private static final Duration JOIN_RECHECK = Duration.ofMillis(10);

  private final NodeThreads threads;

  /** What to close, the last opened first. */
  private final Deque<AutoCloseable> opened;

  private final NodeServices node;
  private final Parley owned;
  private final Parley client;
  private final NodeAdministration administration;
  private boolean closed;

  /** An entry point for {@code NodeLoader}. A failure leaves nothing open. */
  public static ParleyNode start(Path folder, Map<String, String> settings, boolean temporary) {
    NodeThreads threads = new NodeThreads();
    Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    try {
      return threads.run(() -> new EmbeddedNode(folder, settings, temporary, threads, opened));
    } catch (RuntimeException e) {
      closeAll(threads, opened);
      // The application cannot name the exceptions of the node's class loader.
      throw e instanceof IllegalArgumentException || e instanceof IllegalStateException
          ? e
          : new IllegalStateException(
              "The node cannot start: " + FullDisk.explain(e).orElse(e.getMessage()), e);
    }
  }

  /** An entry point for {@code NodeLoader}. */
  public static String[] settingNames() {
    return new NodeThreads().run(EmbeddedSettings::names);
  }

  private EmbeddedNode(
      Path path,
      Map<String, String> given,
      boolean temporary,
      NodeThreads threads,
      Deque<AutoCloseable> opened) {
    this.threads = threads;
    this.opened = opened;
    Libraries.prepare();
    EmbeddedSettings settings = EmbeddedSettings.of(given);
    DataFolder folder = DataFolder.open(path, temporary);
    opened.push(folder);
    HikariDataSource pool =
        FolderDatabase.pool(
            folder.path(), settings.user(), settings.password(), threads.named("parley-pool"));
    opened.push(pool);
    // Hibernate takes longest to start, so the database is opened meanwhile.
    CompletableFuture<EntityManagerFactory> unit =
        CompletableFuture.supplyAsync(() -> FolderDatabase.unit(pool), threads.calls);
    opened.push(() -> unit.thenAccept(EntityManagerFactory::close).exceptionally(_ -> null).join());
    opened.push(threads::finishWork);
    FolderDatabase.connect(pool, folder.path());
    Libraries.loadLucene();
    EntityManagerFactory factory = unit.join();

    WithoutBilling billing = new WithoutBilling();
    RunningNode running =
        RunningNode.start(
            settings.node(),
            pool,
            factory,
            new LocalTransactions(factory),
            threads.workers,
            billing);
    opened.push(running);
    CommitSignal commits = new CommitSignal();
    var _ = running.onCommitQuickly(commits::wake);
    this.node = new NodeServices(running, billing, threads, commits);
    running.listen();
    NodeTimers timers = new NodeTimers(running, threads.timers);
    opened.push(timers::stop);
    opened.push(commits::close);
    timers.start();

    Gateway gateway = new Gateway(node);
    this.owned =
        Parley.at(DirectNode.ADDRESS)
            .login("", "")
            .httpClient(gateway)
            .timeout(settings.timeout())
            .level(settings.level())
            .connect();
    // Closing a view does nothing.
    this.client = owned.withTimeout(settings.timeout());
    this.administration = new NodeAdministration(node, Objects.requireNonNull(gateway.refusals));
    if (!commits.await(node::joined, JOIN_RECHECK, JOIN)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The node takes no writes yet: {0}",
          running.monitor.problems());
    }
  }

  /** The client's way to the node. */
  private static final class Gateway extends LocalHttpClient implements DirectNode.Source {
    private final NodeServices node;
    private @Nullable Refusals refusals;

    Gateway(NodeServices node) {
      super(new RouteServer(node), node.threads().calls, node.threads().deliveries);
      this.node = node;
    }

    @Override
    public DirectNode node(Failures failures) {
      refusals = new Refusals(node, failures);
      return new DirectCalls(node, refusals);
    }
  }

  @Override
  public String id() {
    return node.state().current().node();
  }

  @Override
  public Parley client() {
    return client;
  }

  @Override
  public boolean isReady() {
    return administration.isReady();
  }

  @Override
  public NodeStatus status() {
    return administration.status();
  }

  @Override
  public String metrics() {
    return administration.metrics();
  }

  @Override
  public Peers peers() {
    return administration.peers();
  }

  @Override
  public void drain(Duration timeout) {
    administration.drain(timeout);
  }

  @Override
  public void resume() {
    administration.resume();
  }

  @Override
  public String backup() {
    return administration.backup();
  }

  @Override
  public void confirmRestore() {
    administration.confirmRestore();
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      opened.push(owned);
      closeAll(threads, opened);
    }
  }

  private static void closeAll(NodeThreads threads, Deque<AutoCloseable> opened) {
    opened.addLast(threads::finishWork);
    var _ =
        threads.run(
            () -> {
              opened.forEach(EmbeddedNode::closeOne);
              return true;
            });
    threads.end();
  }

  /** A failure must not keep the folder locked. */
  private static void closeOne(AutoCloseable part) {
    try {
      part.close();
    } catch (Exception e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "A part of the node could not be closed. No acknowledged write is lost",
          e);
    }
  }

  @Override
  public String toString() {
    return "embedded node " + id();
  }
}
