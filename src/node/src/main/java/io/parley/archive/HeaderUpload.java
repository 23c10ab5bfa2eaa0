package io.parley.archive;

import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.merkle.Hash;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Stamp;
import io.parley.retention.ArchiveProgress;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import io.parley.tlog.TreeHead;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Uploads each log's headers and Merkle tiles to the archive, and then the signed head that covers
 * them. A head is the signed size and root hash of a log, and every size here is a number of
 * entries.
 *
 * <p>Suppose that the archive's head of n1's log has the size 300, so it covers one whole block of
 * 256. The body of entry 400 is due, but must wait until the archive has its block's headers. The
 * log is then <b>wanted</b>, as it is when a cut waits for headers.
 *
 * <ol>
 *   <li>{@link #chooseGoal} picks a head that covers the second block, say of size 600.
 *   <li>Nothing is written until every peer has those entries.
 *   <li>{@link #uploadBlocks} verifies or uploads the whole blocks, here up to 512. For a long log
 *       that takes several runs.
 *   <li>{@link #publish} uploads the other 88 headers, and the head last, so that a reader never
 *       finds a head whose tiles are missing.
 * </ol>
 *
 * <p>Every node does this for every log, so it often finds that a peer has done the work, and only
 * verifies it. A log that is not wanted gets a new head only for more cosignatures.
 */
final class HeaderUpload {
  /** How often an idle log's head is read, to notice an archive that has lost it. */
  private static final Duration RECHECK = Duration.ofMinutes(10);

  /**
   * The head to upload next. It is not replaced by newer heads, because on a busy log the peers
   * never have all of the newest.
   *
   * @param stable the write that every peer must have before the upload begins
   */
  private record Goal(Head head, Stamp stable) {}

  /** The archive's signed head, with size 0 if it has none, and the time when it was read. */
  private record Published(long size, int signatures, long read) {}

  private static final Published NONE = new Published(0, 0, 0);

  private final Uploads uploads;
  private final ObjectStore objects;
  private final ArchiveReader node;
  private final Supplier<HeadsState> heads;
  private final TileUpload tiles;
  private final Map<Origin, Goal> goals = new HashMap<>();
  private final Map<Origin, Published> published = new HashMap<>();

  HeaderUpload(Uploads uploads, ArchiveReader node, Supplier<HeadsState> heads) {
    this.uploads = uploads;
    this.objects = uploads.objects;
    this.node = node;
    this.heads = heads;
    this.tiles = new TileUpload(uploads, node);
  }

  /**
   * Throws unless the archive has this node's history of a log, and all that was uploaded of it.
   * Call it before writing or deleting any of the log's objects. Returns the size of the archive's
   * head.
   */
  long check(Run run, Origin origin) {
    published.remove(origin);
    long needed = sizeReliedOn(run, origin);
    String key = Layout.checkpoint(origin);
    Published head =
        parse(run, origin, objects.get(key).map(ObjectStore.Stored::bytes).orElse(null));
    if (head.size() < needed) {
      throw ArchiveException.damaged(
          objects,
          key,
          "covers %s entries, but %s were uploaded. It has lost objects, or is not the archive of this cluster. Check parley.archive.url, or restore the archive from your backup"
              .formatted(head.size(), needed));
    }
    // The head has gone back, but nothing is lost, so this node starts the log's upload again.
    if (head.size() < run.progress.headers(origin).signed()) {
      run.record(ArchiveProgress.ofHeaders(origin, ArchiveProgress.Headers.NONE));
      throw ArchiveException.behind(
          objects,
          key + " covers fewer entries than this node had verified, and is uploaded again");
    }
    published.put(origin, head);
    return head.size();
  }

  /**
   * Returns the size that the archive's head must have, because the database has given up data that
   * only the archive still has. It is 0 if there is no such data.
   */
  private long sizeReliedOn(Run run, Origin origin) {
    LogStart cut = node.logs.cut(node.logs.published(), origin);
    // Reading begins before the cut only if some headers there are archived, and not expired.
    boolean readsCutHeaders = node.logs.first(cut, EntryFilter.ALL).size() < LogMark.of(cut).size();
    long needed = readsCutHeaders ? LogMark.of(cut).size() : 0;
    boolean hasArchivedBodies =
        !RemovalRecords.of(run.tallies, origin).stream().allMatch(Tally::isEmpty);
    // Bodies are uploaded only below a head that this node has seen, so that head must still exist.
    return hasArchivedBodies ? Math.max(needed, run.progress.headers(origin).signed()) : needed;
  }

  /** Reads a head, which is null if it is missing. Throws unless it has this node's history. */
  private Published parse(Run run, Origin origin, byte @Nullable [] bytes) {
    if (bytes == null) {
      return new Published(0, 0, run.input.now());
    }
    String key = Layout.checkpoint(origin);
    SignedNote note;
    TreeHead head;
    try {
      note = SignedNote.parse(new String(bytes, StandardCharsets.UTF_8));
      head = TreeHead.parse(note.text());
    } catch (IllegalArgumentException e) {
      throw ArchiveException.needsRestore(objects, key, "is damaged: " + e.getMessage());
    }
    OriginState log = node.logs.published().of(origin);
    if (!matches(log, head)) {
      throw ArchiveException.damaged(
          objects,
          key,
          "does not match this node's log. A copy of this cluster may use the same archive. Give each cluster its own parley.archive.url");
    }
    return new Published(head.size(), note.signatures().size(), run.input.now());
  }

  /**
   * Whether the archive's head and this node's log have the same history. The head may be the
   * longer one: this node may lag, or the cluster may have been restored from backups.
   */
  private boolean matches(OriginState log, TreeHead head) {
    long size = log.log().size();
    if (head.size() <= size) {
      return head.size() < log.pruning().firstSequence()
          || node.localTiles.tree(log.origin(), head.size()).root().equals(head.root());
    }
    // Only whole blocks are compared, and their hashes outlive the expiry of the headers.
    long whole = size - size % Tile.WIDTH;
    return whole == 0
        || new TiledTree(tile -> download(log.origin(), tile), head.size())
            .consistency(whole)
            .verify(node.localTiles.tree(log.origin(), whole).root(), head.root());
  }

  private List<Hash> download(Origin origin, Tile tile) {
    String key = Layout.tile(origin, tile);
    return objects
        .get(key)
        .map(ObjectStore.Stored::bytes)
        .filter(bytes -> bytes.length == tile.width() * Hash.SIZE)
        .map(Tile::decode)
        .orElseThrow(
            () ->
                ArchiveException.behind(
                    objects, "it is ahead of this node, and lacks " + key + " to compare both"));
  }

  void run(Run run) {
    SortedSet<Origin> logs = run.logs();
    logs.addAll(run.wanted.keySet());
    logs.addAll(goals.keySet());
    run.each(logs, origin -> advance(run, origin));
  }

  /** Takes one log as far through the steps of the class comment as this run can. */
  private void advance(Run run, Origin origin) {
    ArchiveProgress.Headers done = run.progress.headers(origin);
    boolean wanted = run.wanted.containsKey(origin);
    if (wanted || run.hasPassed(RECHECK, published.getOrDefault(origin, NONE).read())) {
      long signedSize = check(run, origin);
      long size = Math.min(signedSize, run.input.state().of(origin).log().size());
      // A peer has already published further whole blocks, so verifying them is enough.
      if (wanted && size - size % Tile.WIDTH > Math.max(done.size(), uploadStart(origin).size())) {
        uploadBlocks(run, origin, size, signedSize);
        return;
      }
    }
    Goal goal = chooseGoal(origin, done, wanted);
    if (goal == null) {
      return;
    }
    // Some peer lacks the goal's entries. Report the write for which the wanting streams wait.
    if (goal.stable().version() > run.input.stable().get(origin)) {
      run.wanted
          .getOrDefault(origin, Set.of())
          .forEach(stream -> run.unstable.putIfAbsent(stream, goal.stable()));
      return;
    }
    long signedSize = check(run, origin);
    long size = goal.head().size();
    LogMark verified = uploadBlocks(run, origin, size, signedSize);
    boolean hasAllWholeBlocks = verified.size() + Tile.WIDTH > size;
    if (hasAllWholeBlocks) {
      goals.remove(origin);
      // The goal may be outdated by now: this node has got beyond it, or a peer has published a
      // longer head. It is then dropped, and a later run chooses another.
      if (verified.size() <= size && signedSize <= size) {
        publish(run, goal.head(), verified);
        run.record(
            ArchiveProgress.ofHeaders(
                origin, new ArchiveProgress.Headers(verified, check(run, origin))));
        tiles.deletePartialTiles(origin, signedSize, size);
      }
    }
  }

  /**
   * Returns the log's goal, and chooses one if there is none: a head that covers a further block if
   * an upload of bodies waits for headers, or else a head with more cosignatures than the
   * archive's.
   */
  private @Nullable Goal chooseGoal(Origin origin, ArchiveProgress.Headers done, boolean wanted) {
    Published present = published.getOrDefault(origin, NONE);
    long first = uploadStart(origin).size();
    // More cosignatures are of use only if the archive has a head, whose size is then at least 1,
    // and if that head does not end before the headers that this node could upload.
    boolean mayAddCosignatures = present.size() >= Math.max(1, first);
    if (!goals.containsKey(origin) && (wanted || mayAddCosignatures)) {
      // The least size of the goal. covering() takes the sequence of its last entry, so size - 1.
      long size =
          Math.max(
              done.verified().size(),
              wanted ? Math.max(done.size(), first) + Tile.WIDTH : present.size());
      heads
          .get()
          .log(origin)
          .covering(size - 1)
          .filter(head -> wanted || head.signatures().size() > present.signatures())
          .ifPresent(
              head -> {
                OriginState log = node.logs.published().of(origin);
                // This node must have the head's entries. The log's latest write is not before any
                // of them, so a peer that has that write has them all.
                if (head.size() <= log.log().size() && !log.isBeforeCut()) {
                  goals.put(
                      origin, new Goal(head, new Stamp(origin, log.version(), log.timestamp())));
                }
              });
    }
    return goals.get(origin);
  }

  /**
   * Returns where uploading begins. Earlier headers have expired, or were verified by the node that
   * cut them.
   */
  private LogMark uploadStart(Origin origin) {
    return LogMark.of(node.logs.cut(node.logs.published(), origin)).max(node.records.start(origin));
  }

  /**
   * Verifies the next whole blocks before {@code size}, uploads the missing ones, and returns where
   * they end.
   */
  private LogMark uploadBlocks(Run run, Origin origin, long size, long signedSize) {
    ArchiveProgress.Headers before = run.progress.headers(origin);
    Consumer<LogMark> save =
        mark -> {
          ArchiveProgress.Headers now = new ArchiveProgress.Headers(mark, signedSize);
          if (!now.equals(before)) {
            run.record(ArchiveProgress.ofHeaders(origin, now));
          }
        };
    LogMark at = before.verified().max(uploadStart(origin));
    save.accept(at);
    // A run handles four times as many headers as bodies, so it reaches the goal on a growing log.
    long limit = Math.min(size, at.size() + 4L * Run.ENTRIES);
    try (Transfers transfers = uploads.transfers()) {
      while (at.size() + Tile.WIDTH <= limit) {
        LogMark end = tiles.ensureBundle(transfers, origin, at, Tile.WIDTH, signedSize);
        // The block completes a tile of level 0, every 256th block also one of level 1, and so on.
        int level = 0;
        for (long hashes = end.size(); hashes % Tile.WIDTH == 0; hashes /= Tile.WIDTH) {
          tile(
              transfers,
              origin,
              new Tile(level++, hashes / Tile.WIDTH - 1, Tile.WIDTH),
              signedSize);
        }
        transfers.then(() -> save.accept(end));
        at = end;
      }
    }
    return at;
  }

  /**
   * Uploads the partial tiles after {@code verified}, and then the head, unless the archive has a
   * better one by now. The new head's signature settles what those tiles must hold, so any other
   * content is overwritten.
   */
  private void publish(Run run, Head head, LogMark verified) {
    Origin origin = head.origin();
    try (Transfers transfers = uploads.transfers()) {
      for (Tile tile : TileUpload.partialTiles(head.size())) {
        if (tile.level() == 0) {
          tiles.ensureBundle(transfers, origin, verified, tile.width(), head.size());
        }
        tile(transfers, origin, tile, head.size());
      }
    }
    byte[] note = head.note().toString().getBytes(StandardCharsets.UTF_8);
    Published mine = parse(run, origin, note);
    AtomicBoolean sent = new AtomicBoolean();
    uploads.update(
        Layout.checkpoint(origin),
        present -> {
          Published theirs = parse(run, origin, present);
          // The first attempt needs more signatures than the archive's head has. A later one also
          // replaces as many, because that head may be this node's upload with a damaged signature.
          boolean better = theirs.signatures() < mine.signatures() + (sent.getAndSet(true) ? 1 : 0);
          return theirs.size() < mine.size() || (theirs.size() == mine.size() && better)
              ? note
              : null;
        });
  }

  /** Starts to verify or upload one tile of hashes. */
  private void tile(Transfers transfers, Origin origin, Tile tile, long signedSize) {
    byte[] hashes = Tile.encode(node.localTiles.read(origin, tile));
    transfers.add(() -> tiles.ensure(Layout.tile(origin, tile), hashes, tile.existsAt(signedSize)));
  }
}
