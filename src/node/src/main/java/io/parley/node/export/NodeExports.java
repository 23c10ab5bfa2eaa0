package io.parley.node.export;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.export.ExportHost;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Imports;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.PublicKeys;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.Limit;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.node.head.NodeHeads;
import io.parley.node.state.StorageLimits;
import io.parley.node.writer.Writer;
import io.parley.replica.LogStart;
import io.parley.replica.Replica;
import io.parley.replica.Usage;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives exports and imports access to a running node. Their reads and writes run on the writer in
 * small pieces, and the calling thread waits for each. Thread-safe.
 */
public final class NodeExports implements ExportHost {
  /**
   * The size that each write of an import declares to the writer, whatever its real size is. A
   * large write has a turn of its own, and leaves most of the writer's time to small ones.
   */
  private static final int WRITE_BYTES = 1 << 20;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long PAUSE_MILLIS = 100;

  /**
   * The parts of one node.
   *
   * @param clean starts the cleaner's work
   * @param damaged whether rows await repair
   * @param archived whether the archive has the entries before a cut
   * @param merged runs in each commit that has taken writes from a file
   * @param senders answers {@link #linkedSender}
   * @param rewriters answers {@link #rewritingSender}
   */
  public record Parts(
      Replica replica,
      Committer committer,
      Imports imports,
      Writer writer,
      NodeHeads heads,
      StateStorage storage,
      Runnable clean,
      BooleanSupplier damaged,
      Predicate<LogStart> archived,
      Consumer<WriteBatch> merged,
      BiFunction<Origin, Long, Optional<String>> senders,
      BiFunction<Origin, List<PublicKeys>, Optional<String>> rewriters) {}

  private final Parts parts;
  private final Writer writer;
  private final StorageLimits limits;
  private final boolean hasArchive;

  public NodeExports(Settings settings, StorageLimits limits, Parts parts) {
    this.parts = parts;
    this.writer = parts.writer();
    this.limits = limits;
    this.hasArchive = settings.get(ArchiveSettings.URL).isPresent();
  }

  /** For the node's status. */
  public static List<String> warnings(GossipStatus status) {
    return status.importing()
        ? List.of(
            "import: a file is partly merged. Retention waits until it is imported whole, or for a day. If the import was interrupted, import the same file again.")
        : List.of();
  }

  @Override
  public Replica replica() {
    return parts.replica();
  }

  @Override
  public Imports imports() {
    return parts.imports();
  }

  @Override
  public boolean isArchived(LogStart cut) {
    return hasArchive && parts.archived().test(cut);
  }

  @Override
  public Optional<String> linkedSender(Origin origin, long size) {
    return parts.senders().apply(origin, size);
  }

  @Override
  public Optional<String> rewritingSender(Origin origin, List<PublicKeys> keys) {
    return parts.rewriters().apply(origin, keys);
  }

  @Override
  public LogTiles tiles() {
    return parts.heads().tiles();
  }

  @Override
  public HeadsState heads() {
    return parts.heads().state();
  }

  @Override
  public States states() {
    return new ExportStates(parts.storage(), limits.bytes(), writer);
  }

  @Override
  public <T> T read(Supplier<T> action) {
    // An export would lack a damaged row, and its value would then look as if it were deleted.
    if (parts.damaged().getAsBoolean()) {
      throw new ReplicationException(
          "This node has damaged rows. Export after their repair, or at another node.");
    }
    return await(
        writer.control(
            gossip -> {
              parts.committer().refresh();
              return action.get();
            }));
  }

  @Override
  public <T> T write(Function<WriteBatch, T> action) {
    T result = await(writer.submit(batch -> stage(action, batch), WRITE_BYTES));
    // The result is unused. This call makes the writer publish its status, which says whether an
    // import is unfinished.
    await(writer.control(Gossip::writable));
    return result;
  }

  private <T> T stage(Function<WriteBatch, T> action, WriteBatch batch) {
    String draining = writer.draining();
    if (draining != null) {
      throw new ReplicationException(draining);
    }
    // The list only carries the result out of the lambda. If a limit is exceeded, all is undone.
    List<T> result = new ArrayList<>();
    Usage before = batch.usage();
    VersionVector had = batch.result().version();
    batch.together(
        () -> {
          result.add(action.apply(batch));
          requireRoom(limits.bytes(), before.bytes(), batch.usage().bytes());
          requireRoom(limits.names(), before.names(), batch.usage().names());
        });
    if (!had.covers(batch.result().version())) {
      parts.merged().accept(batch);
    }
    return result.get(0);
  }

  private static void requireRoom(Limit limit, long before, long after) {
    if (after > before) {
      limit.require(before, after - before);
    }
  }

  @Override
  public void adopt(String from, List<PublicKeys> keys, List<Head> heads) {
    await(parts.heads().call(one -> one.adopt(from, keys, heads)));
  }

  @Override
  public void pause() {
    parts.clean().run();
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static <T> T await(CompletableFuture<T> result) {
    try {
      return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw new ReplicationException(
          "The store has not responded for " + TIMEOUT.toSeconds() + " s. Try again.", e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static ReplicationException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new ReplicationException("This node is stopping.", e);
  }
}
