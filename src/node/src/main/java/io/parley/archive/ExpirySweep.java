package io.parley.archive;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.Entry;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogMark;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.tlog.Tile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Deletes expired bodies from the archive, and the headers of each log's expired prefix.
 *
 * <p>Bodies are deleted for each stream, oldest object first. Headers are shared by all streams of
 * a log, so a block of them can go only when all its entries have expired. That takes two steps:
 * the sweep first records the log's new start in an {@link ArchiveStartCell}, and deletes the
 * headers once every peer has that cell. See {@link StableCells} for why it waits.
 *
 * <p>For example, n1's first 600 entries are orders, except for one audit entry at sequence 300.
 * When the orders expire, all their bodies are deleted, but only the headers 0 to 255. The block
 * from 256 on, and so all later ones, stay until the audit entry expires too.
 */
final class ExpirySweep {
  /**
   * The interval of full sweeps. A node that was behind may have uploaded expired data again, and
   * stopped before its own sweep.
   */
  private static final Duration REPEAT = Duration.ofHours(1);

  /** The most keys in one listing, and the most blocks by which one run advances a log's start. */
  private static final int MAX_PAGE = 128;

  /** The key of an object of bodies: its block, and for a large body its place in the block. */
  private static final Pattern BODY = Pattern.compile(".*/([0-9]{10})(-[0-9]{3})?");

  /**
   * The inputs of a finished sweep of bodies. It is not repeated while they stay the same.
   *
   * @param uploaded the version up to which any node has archived the part
   * @param verified the version up to which this node has read its bodies back
   */
  private record BodiesSwept(ExpiryCell expiry, long uploaded, long verified) {}

  /**
   * The inputs of a finished sweep of headers. It is not repeated while they stay the same.
   *
   * @param start the log's latest recorded start
   * @param stable the number of entries before the latest start that every peer has
   */
  private record HeadersSwept(
      List<ExpiryCell> expiries, List<Tally> tallies, LogMark start, long stable, long uploaded) {}

  private final Uploads uploads;
  private final ObjectStore objects;
  private final ArchiveReader node;
  private final HeaderUpload headers;
  private final StartMarker marker;
  private final Map<Part, BodiesSwept> sweptBodies = new HashMap<>();
  private final Map<Origin, HeadersSwept> sweptHeaders = new HashMap<>();
  private final StableCells<Part, ExpiryCell> expiries = new StableCells<>();
  private final StableCells<Origin, ArchiveStartCell> starts = new StableCells<>();

  /** When the current full sweep began, in microseconds. */
  private long began;

  ExpirySweep(Uploads uploads, ArchiveReader node, HeaderUpload headers) {
    this.uploads = uploads;
    this.objects = uploads.objects;
    this.node = node;
    this.headers = headers;
    this.marker = new StartMarker(uploads, node);
  }

  void run(Run run) {
    if (run.hasPassed(REPEAT, began)) {
      began = run.input.now();
      sweptBodies.clear();
      sweptHeaders.clear();
    }
    SortedSet<Origin> logs = run.logs();
    run.each(logs, origin -> marker.follow(run, origin));
    logs.removeIf(origin -> RemovalRecords.of(run.expiries, origin).isEmpty());
    run.each(
        logs.stream().flatMap(origin -> RemovalRecords.of(run.expiries, origin).stream()).toList(),
        latest ->
            expiries
                .get(run, new Part(latest.upTo().origin(), latest.name()), latest)
                .ifPresent(expiry -> sweepBodies(run, expiry)));
    run.each(logs, origin -> sweepHeaders(run, origin));
  }

  /** Deletes the bodies of one part that a stable expiry covers. */
  private void sweepBodies(Run run, ExpiryCell expiry) {
    Part part = new Part(expiry.upTo().origin(), expiry.name());
    BodiesSwept now =
        new BodiesSwept(
            expiry, run.tally(part).upTo(), run.progress.bodies(part.origin(), part.stream()));
    BodiesSwept last = sweptBodies.get(part);
    boolean archived =
        now.uploaded() > 0
            || run.policy(part.stream())
                .filter(policy -> !policy.archive().equals(RetentionLimits.NONE))
                .isPresent();
    // A stream without archived totals or a policy to archive normally has no objects, so it is not
    // listed again for each new expiry. It is still listed once in each full sweep, because a node
    // may have uploaded bodies, and stopped before it committed their totals.
    if (now.equals(last) || (last != null && !archived)) {
      return;
    }
    // This throws for another cluster's archive, in which nothing may be deleted.
    headers.check(run, part.origin());
    Set<String> kept = ConcurrentHashMap.newKeySet();
    String after = "";
    // Objects expire in the order of their keys, and usually few are due. So the pages begin small.
    for (int max = 2; max <= MAX_PAGE; max *= 2) {
      List<String> keys = objects.list(Layout.bodies(part.origin(), part.stream()), after, max);
      try (Transfers transfers = uploads.transfers()) {
        keys.stream()
            .filter(BODY.asMatchPredicate())
            .forEach(
                key ->
                    transfers.add(
                        () -> {
                          if (!expire(key, expiry)) {
                            kept.add(key);
                          }
                        }));
      }
      // The search ends at the second object that stays. One is not enough: a block's shared object
      // may stay, while large bodies of that block, whose keys follow it, have expired.
      if (keys.size() < max || kept.size() > 1) {
        sweptBodies.put(part, now);
        return;
      }
      after = WholeLogs.last(keys);
    }
    run.more = true;
  }

  /** Removes the expired bodies from one object, and returns whether the whole object is gone. */
  private boolean expire(String key, ExpiryCell expiry) {
    AtomicBoolean gone = new AtomicBoolean();
    uploads.rewrite(
        expiry.upTo().origin(),
        key,
        present -> {
          Collection<BodyObject.Item> items =
              present == null
                  ? new ArrayList<>()
                  : CheckedObjects.items(objects, key, present).values();
          boolean any =
              items.removeIf(
                  item ->
                      expiry.covers(
                          new Stamp(expiry.upTo().origin(), item.version(), item.timestamp())));
          gone.set(items.isEmpty());
          if (any && items.isEmpty()) {
            objects.delete(key);
          }
          return any && !items.isEmpty() ? BodyObject.encode(items) : null;
        });
    return gone.get();
  }

  /**
   * Takes both steps for one log's headers. It deletes the blocks before the latest start that
   * every peer has, and then records a later start if further blocks have expired. A later run
   * deletes those, once that record is stable in turn.
   */
  private void sweepHeaders(Run run, Origin origin) {
    HeadersSwept now =
        new HeadersSwept(
            List.copyOf(RemovalRecords.of(run.expiries, origin)),
            List.copyOf(RemovalRecords.of(run.tallies, origin)),
            node.records.start(origin),
            node.records
                .startCell(origin)
                .flatMap(latest -> starts.get(run, origin, latest))
                .map(cell -> cell.start().size())
                .orElse(0L),
            run.progress.headers(origin).size());
    if (now.equals(sweptHeaders.get(origin))) {
      return;
    }
    long signed = headers.check(run, origin);
    // The blocks before this index are deleted. The one with the head's last entry stays, so that
    // the signed head can still be checked.
    long before = Math.min(now.stable(), signed - 1) / Tile.WIDTH;
    if (before > 0) {
      marker.raise(origin, before * Tile.WIDTH);
    }
    // The bundles of headers go first, and their tiles of hashes once no more bundles may be left.
    // Tiles of higher levels stay.
    boolean more =
        before > 0
            && (deleteTiles(origin, "tile/entries/", Tile::parseBundle, before)
                || deleteTiles(origin, "tile/0/", Tile::parse, before));
    LogMark start =
        now.start().size() + Tile.WIDTH <= signed
            ? expiredPrefix(run, origin, now, signed)
            : now.start();
    if (start.size() > now.start().size()) {
      run.cells.add(stamp -> new ArchiveStartCell(stamp, origin.toString(), start));
    } else if (!more) {
      sweptHeaders.put(origin, now);
    }
    run.more |= more;
  }

  /**
   * Returns the end of the leading blocks in which every entry has expired. It stops before any
   * entry that a {@link Tally} still counts, because subtracting that entry needs its header.
   */
  private LogMark expiredPrefix(Run run, Origin origin, HeadersSwept now, long signed) {
    // The search ends just before the oldest entry that any stream's tally still counts.
    long upTo =
        now.tallies().stream()
            .filter(one -> !one.isEmpty())
            .mapToLong(one -> one.from() - 1)
            .reduce(run.input.state().version(origin), Math::min);
    LogMark start = now.start().max(node.logs.first(origin));
    for (int blocks = 0; blocks < MAX_PAGE && start.size() + Tile.WIDTH <= signed; blocks++) {
      List<Entry> block = node.logs.headers(origin, start.version(), upTo);
      if (block.size() < Tile.WIDTH
          || !block.stream()
              .allMatch(
                  entry -> {
                    ExpiryCell expiry = run.expiries.get(new Part(origin, entry.stream()));
                    return expiry != null && expiry.covers(entry.stamp());
                  })) {
        break;
      }
      start = LogMark.after(WholeLogs.last(block));
    }
    return start;
  }

  /** Deletes some tiles before an index, and returns whether more may be left. */
  private boolean deleteTiles(
      Origin origin, String folder, Function<String, Tile> parse, long before) {
    String prefix = origin + "/" + folder;
    String after = "";
    while (true) {
      List<String> keys = objects.list(prefix, after, MAX_PAGE);
      List<String> expired =
          keys.stream()
              .filter(key -> isBefore(parse, folder + key.substring(prefix.length()), before))
              .toList();
      try (Transfers transfers = uploads.transfers()) {
        expired.forEach(key -> transfers.add(() -> objects.delete(key)));
      }
      if (keys.size() < MAX_PAGE || !expired.isEmpty()) {
        return keys.size() == MAX_PAGE;
      }
      // Nothing on this full page has expired. That ends the search only if the keys are in the
      // order of their tiles, which fails from a million tiles on. A path has the tile's index in
      // groups of three digits, so a listing has:
      //   x001/999        tile 1,999
      //   x001/x000/000   tile 1,000,000, and up to a million more under x001/x
      //   x002/000        tile 2,000, which may have expired
      // If the page ends among the longer paths, continue at x001/y, which sorts after them all.
      String last = WholeLogs.last(keys);
      int deeper = last.indexOf("/x", prefix.length());
      if (deeper < 0) {
        return false;
      }
      after = last.substring(0, deeper) + "/y";
    }
  }

  private static boolean isBefore(Function<String, Tile> parse, String path, long index) {
    try {
      return parse.apply(path).index() < index;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
