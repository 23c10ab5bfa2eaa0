package io.parley.archive;

import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.tlog.Tile;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an object in the archive, the <b>marker</b>, that says how many of a log's headers have
 * expired and were deleted.
 *
 * <p>Suppose that a node is backed up on Monday, when entries 0 to 767 of its log are only in the
 * archive. On Tuesday the first 512 expire: it writes expiry records, raises the marker to 512, and
 * deletes their objects. On Wednesday it is restored from Monday's backup. It has lost the records,
 * so it would report the deleted objects as damage, and without their headers it cannot plan the
 * expiry again. {@link #follow} recreates the records from the marker.
 *
 * <p>Nobody signs the marker, and an expiry cannot be undone. So the marker is believed only if the
 * headers are really gone, and if the streams' policies can explain that.
 */
final class StartMarker {
  private final Uploads uploads;
  private final ArchiveReader node;

  /** By log, its first unexpired position when the marker last had nothing new to say. */
  private final Map<Origin, LogMark> checkedAt = new HashMap<>();

  StartMarker(Uploads uploads, ArchiveReader node) {
    this.uploads = uploads;
    this.node = node;
  }

  /** Raises the marker to {@code size} entries. Call it before deleting their headers. */
  void raise(Origin origin, long size) {
    uploads.update(
        Layout.start(origin),
        present ->
            parse(present) < size ? (size + "\n").getBytes(StandardCharsets.US_ASCII) : null);
  }

  /** The marker's number, rounded down to whole blocks; 0 if it is missing or damaged. */
  private static long parse(byte @Nullable [] bytes) {
    String text = bytes == null ? "" : new String(bytes, StandardCharsets.US_ASCII);
    return text.matches("[0-9]{1,15}\n")
        ? Long.parseLong(text.strip()) / Tile.WIDTH * Tile.WIDTH
        : 0;
  }

  /**
   * Recreates the expiry records for entries that both the database and the archive have deleted,
   * if the marker is ahead of this node's records. Throws if no retention policy explains the
   * expiry.
   */
  void follow(Run run, Origin origin) {
    LogStart cut = node.logs.cut(run.input.state(), origin);
    LogMark first = node.logs.first(origin);
    // Only headers between first and the cut are read from the archive, so without any there is
    // nothing to miss. To save requests, the marker is read once for each value of first. A log is
    // also left for a later run while some peer lacks entries before the cut.
    if (cut == null
        || first.size() >= cut.size()
        || first.equals(checkedAt.get(origin))
        || run.input.stable().get(origin) < cut.version()) {
      return;
    }
    // The database still has the headers after its cut, so ordinary retention can expire those.
    long size = Math.min(cut.size(), read(origin));
    if (size <= first.size() || hasBlockBefore(origin, size)) {
      checkedAt.put(origin, first);
      return;
    }
    LogMark start = size == cut.size() ? LogMark.of(cut) : positionAt(origin, size).orElse(first);
    // The streams whose archived entries begin before the new start. Each needs an expiry record.
    List<Part> parts =
        run.tallies.keySet().stream()
            .filter(
                part ->
                    part.origin().equals(origin)
                        && !run.tally(part).isEmpty()
                        && run.tally(part).from() <= start.version())
            .toList();
    if (!parts.stream().allMatch(part -> mayHaveExpired(run, part))) {
      throw ArchiveException.damaged(
          uploads.objects,
          Layout.start(origin),
          "says that "
              + size
              + " entries have expired, which the retention of their streams does not explain");
    }
    for (Part part : parts) {
      // A stream's archived entries may end before the new start, and only those are expired.
      EntryRef last = new EntryRef(origin, Math.min(start.version(), run.tally(part).upTo()));
      run.cells.add(stamp -> new ExpiryCell(stamp, part.stream(), last, null, start.timestamp()));
    }
    run.cells.add(stamp -> new ArchiveStartCell(stamp, origin.toString(), start));
  }

  private long read(Origin origin) {
    return parse(
        uploads.objects.get(Layout.start(origin)).map(ObjectStore.Stored::bytes).orElse(null));
  }

  /**
   * Whether the archive still has the last block of headers that a marker of this size calls
   * deleted. The marker is raised before the deletion, so it alone does not show that they are
   * gone.
   */
  private boolean hasBlockBefore(Origin origin, long size) {
    return uploads
        .objects
        .get(Layout.bundle(origin, new Tile(0, size / Tile.WIDTH - 1, Tile.WIDTH)))
        .isPresent();
  }

  /**
   * Returns the position after the first {@code size} entries. The last of those has no header any
   * more, so its version and timestamp are unknown. Those of the next entry, less one, cover the
   * same entries.
   *
   * <p>It is empty if that next entry has expired too since the caller looked. The caller then
   * falls back to the start that it knew, which expires nothing new.
   */
  private Optional<LogMark> positionAt(Origin origin, long size) {
    return node.headers(origin, size, size + 1).stream()
        .map(next -> new LogMark(size, next.version() - 1, next.timestamp() - 1))
        .findFirst();
  }

  /**
   * Whether the stream's policy can explain an expiry. Any limit on entries or bytes can, because
   * the restore may have lost any number of entries.
   */
  private static boolean mayHaveExpired(Run run, Part part) {
    return run.policy(part.stream()).stream()
        .flatMap(policy -> Stream.of(policy.retention(), policy.hardLimit()))
        .anyMatch(
            limits ->
                limits.isExceeded(
                    run.input.now() - run.tally(part).first(), Long.MAX_VALUE, Long.MAX_VALUE));
  }
}
