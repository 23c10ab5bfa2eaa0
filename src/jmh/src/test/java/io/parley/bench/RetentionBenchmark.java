package io.parley.bench;

import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Whether a database stops growing under retention, and what that costs. */
final class RetentionBenchmark {
  private static final int PAYLOAD_BYTES = 200;
  private static final List<String> DATABASES = List.of("H2", "PostgreSQL");

  private static final long[] SIZES =
      Stream.of(System.getProperty("parley.bench.sizes", "100000,400000,2000000").split(",", -1))
          .mapToLong(Long::parseLong)
          .toArray();
  static final long KEPT = SIZES[0];
  static final long FEW = SIZES[1];
  static final long MANY = SIZES[2];

  /**
   * @param early the database's bytes after {@link #FEW} appends
   * @param late the same at the end, without waiting for the cleaner
   * @param rate appends a second between the two, until the cleaner has caught up
   */
  private record Run(long early, long late, double rate) {}

  private RetentionBenchmark() {}

  static List<Row> appends(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    for (String database : DATABASES) {
      // Warms up: the space that awaits reuse grows with the rate.
      run(folder, database, KEPT, FEW);
      Run kept = run(folder, database, KEPT, MANY);
      Run all = run(folder, database, 0, MANY);
      String size =
          "%s: size after %s appends, beside that after %s"
              .formatted(database, Row.number((double) MANY), Row.number((double) FEW));
      rows.add(
          Row.atMost(
              size + ", retention of " + Row.number((double) KEPT),
              megabytes(kept.late()),
              megabytes(kept.early()),
              kept.late() / (double) kept.early(),
              1.5));
      rows.add(
          Row.toCompare(
              size + ", no retention",
              megabytes(all.late()),
              megabytes(all.early()),
              Row.number(all.late() / (double) all.early())));
      rows.add(
          Row.atLeast(
              database + ": appends with retention, beside none",
              Row.number(kept.rate()) + "/s",
              Row.number(all.rate()) + "/s",
              kept.rate() / all.rate(),
              0.8));
    }
    return rows;
  }

  private static Run run(Path folder, String database, long kept, long many) throws Exception {
    try (CleanedNode node = new CleanedNode(folder, !database.equals("H2"))) {
      var policy =
          new StreamPolicy(
              Entry.DEFAULT_STREAM, new RetentionLimits(0, kept, 0), RetentionLimits.NONE, true);
      node.write(
          1,
          100,
          i ->
              batch -> {
                policy.write(batch);
                return policy;
              });
      append(node, FEW);
      long early = node.bytes();
      awaitCut(node, FEW, kept);
      long began = System.nanoTime();
      append(node, many - FEW);
      long late = node.bytes();
      awaitCut(node, many, kept);
      return new Run(early, late, (many - FEW) * 1e9 / (System.nanoTime() - began));
    }
  }

  static void awaitCut(CleanedNode node, long appended, long kept) throws InterruptedException {
    long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    // A log is cut at a multiple of 256.
    while (kept > 0
        && appended - node.store.firstSequence(node.writer.state().current()) > kept + 256) {
      if (System.nanoTime() > end) {
        throw new AssertionError("The cleaner has not cut the log. " + node.archiveProblem());
      }
      node.cleaner.tick();
      Thread.sleep(10);
    }
  }

  static void append(CleanedNode node, long count) throws Exception {
    SplittableRandom random = new SplittableRandom(node.writer.state().entries());
    node.write(
        count,
        PAYLOAD_BYTES,
        i -> {
          byte[] payload = new byte[PAYLOAD_BYTES];
          random.nextBytes(payload);
          return batch -> batch.append("application/octet-stream", payload);
        });
  }

  static String megabytes(long bytes) {
    return Row.number(bytes / 1e6) + " MB";
  }
}
