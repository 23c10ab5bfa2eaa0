package io.parley.bench;

import static io.parley.bench.RetentionBenchmark.FEW;
import static io.parley.bench.RetentionBenchmark.KEPT;
import static io.parley.bench.RetentionBenchmark.MANY;
import static io.parley.bench.RetentionBenchmark.megabytes;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.crdt.VersionVector;
import io.parley.node.state.FeedService;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a database stops growing while all entries are kept in an archive, and how fast they are
 * read from there.
 */
final class ArchiveBenchmark {
  private static final int PAGE = 1000;

  /**
   * Writes never wait for the archive. The benchmark does, to append at the rate that it sustains.
   */
  private static final long MAX_BACKLOG = KEPT;

  private record Run(long early, long late, double appends, double reads) {}

  private ArchiveBenchmark() {}

  static List<Row> inFolder(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    for (boolean postgres : List.of(false, true)) {
      rows.addAll(
          compare(
              (postgres ? "PostgreSQL" : "H2") + ", folder",
              folder,
              postgres,
              new FolderStore(Files.createTempDirectory(folder, "archive"))));
    }
    return rows;
  }

  private static List<Row> compare(String name, Path folder, boolean postgres, ObjectStore objects)
      throws Exception {
    Run local = run(folder, postgres, null);
    Run archived = run(folder, postgres, objects);
    return List.of(
        Row.atMost(
            "%s: size after %s appends, beside that after %s"
                .formatted(name, Row.number((double) MANY), Row.number((double) FEW)),
            megabytes(archived.late()),
            megabytes(archived.early()),
            archived.late() / (double) archived.early(),
            1.5),
        Row.toCompare(
            name + ": size, beside no archive",
            megabytes(archived.late()),
            megabytes(local.late()),
            Row.number(archived.late() / (double) local.late())),
        Row.toCompare(
            name + ": appended and archived, beside only appended",
            Row.number(archived.appends()) + "/s",
            Row.number(local.appends()) + "/s",
            Row.number(archived.appends() / local.appends())),
        Row.atLeast(
            name + ": feed from the archive, beside the local feed",
            Row.number(archived.reads()) + "/s",
            Row.number(local.reads()) + "/s",
            archived.reads() / local.reads(),
            0.25));
  }

  private static Run run(Path folder, boolean postgres, @Nullable ObjectStore objects)
      throws Exception {
    try (CleanedNode node = new CleanedNode(folder, postgres, objects)) {
      long kept = objects == null ? 0 : KEPT;
      var policy =
          new StreamPolicy(
              Entry.DEFAULT_STREAM,
              RetentionLimits.NONE,
              RetentionLimits.NONE,
              true,
              new RetentionLimits(0, kept, 0));
      node.write(
          1,
          100,
          i ->
              batch -> {
                policy.write(batch);
                return policy;
              });
      appendUpTo(node, FEW, kept);
      long early = node.bytes();
      long began = System.nanoTime();
      appendUpTo(node, MANY, kept);
      double appends = (MANY - FEW) * 1e9 / (System.nanoTime() - began);
      long late = node.bytes();
      RetentionBenchmark.awaitCut(node, MANY, kept);
      read(node, MANY);
      return new Run(early, late, appends, read(node, MANY - KEPT));
    }
  }

  private static void appendUpTo(CleanedNode node, long total, long kept) throws Exception {
    for (long done = node.writer.state().entries();
        done < total;
        done = node.writer.state().entries()) {
      RetentionBenchmark.awaitCut(node, done - MAX_BACKLOG, kept);
      RetentionBenchmark.append(node, Math.min(total - done, MAX_BACKLOG / 10));
    }
  }

  /** Reads from the beginning, and returns the entries a second. */
  private static double read(CleanedNode node, long count) {
    FeedService feed = new FeedService(node.writer, node.store, node.index);
    VersionVector cursor = VersionVector.EMPTY;
    long began = System.nanoTime();
    long next = 0;
    while (next < count) {
      Feed page = feed.read(cursor, EntryFilter.ALL, PAGE);
      if (page.entries().isEmpty()) {
        throw new AssertionError("The feed ends at " + next);
      }
      for (Entry entry : page.entries()) {
        if (entry.sequence() != next++ || !entry.hasBody()) {
          throw new AssertionError("The feed lacks entry " + (next - 1));
        }
      }
      cursor = page.next();
    }
    return next * 1e9 / (System.nanoTime() - began);
  }
}
