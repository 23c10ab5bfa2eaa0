package io.parley.bench;

import io.parley.Program;
import io.parley.cli.MockNode;
import io.parley.cli.SampleLog;
import io.parley.it.server.Server;
import io.parley.merkle.Hash;
import io.parley.tlog.Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Measures {@code audit} as a whole process in a small heap, beside SHA-256 of the same entries.
 */
@NullMarked
final class AuditRate implements Measurement {
  private static final int LARGEST = Integer.getInteger("parley.bench.entries", 10_000_000);
  private static final Pattern TENURED = Pattern.compile("Tenured: \\S+->(\\d+)K");

  @Override
  public List<Row> run(Path folder) throws Exception {
    // Otherwise each response of the JDK's server waits for a delayed ACK.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    Path logs = folder.resolve("logs").toAbsolutePath();
    SampleLog log = new SampleLog(logs, 1);
    List<Row> rows = new ArrayList<>();
    try (MockNode node = new MockNode(logs)) {
      for (int size : new int[] {LARGEST / 100, LARGEST / 10, LARGEST}) {
        log.growTo(size, "entry");
        double plain =
            hashesPerSecond(
                Bundle.decode(Files.readAllBytes(log.folder.resolve("tile/entries/000"))));
        rows.add(audit(folder, "from a folder", log.folder.toString(), size, plain));
        rows.add(audit(folder, "from a static HTTP server", node.url(), size, plain));
      }
    }
    Server.delete(logs);
    return rows;
  }

  private static Row audit(Path folder, String how, String source, int size, double plain)
      throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String jar = Path.of("target/parley-cli.jar").toAbsolutePath().toString();
    long start = System.nanoTime();
    String output =
        Program.output(
            folder,
            java,
            "-Xmx32m",
            "-XX:+UseSerialGC",
            "-Xlog:gc+heap:file=gc.log::filecount=0",
            "-jar",
            jar,
            "audit",
            source,
            "--full",
            "--key",
            SampleLog.NODE_KEY.toString());
    double rate = size * 1e9 / (System.nanoTime() - start);
    if (!output.contains(" " + size + " entries checked")) {
      throw new AssertionError(output);
    }
    long kib =
        TENURED
            .matcher(Files.readString(folder.resolve("gc.log")))
            .results()
            .mapToLong(found -> Long.parseLong(found.group(1)))
            .max()
            .orElseThrow();
    return Row.toCompare(
        "Audit of %s entries %s, heap of 32 MiB".formatted(Row.number(size), how),
        "%s entries/s; at most %s MiB tenured"
            .formatted(Row.number(rate), Row.number(kib / 1024.0)),
        Row.number(plain) + "/s (one SHA-256 of each, in memory)",
        Row.number(rate / plain));
  }

  /** The best of several rounds on one thread. */
  private static double hashesPerSecond(List<byte[]> entries) throws GeneralSecurityException {
    MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
    byte[] hash = new byte[Hash.SIZE];
    int count = LARGEST / 10;
    double best = 0;
    for (int round = 0; round < 5; round++) {
      long start = System.nanoTime();
      for (int i = 0; i < count; i++) {
        sha256.update(entries.get(i % entries.size()));
        sha256.digest(hash, 0, hash.length);
      }
      best = Math.max(best, count * 1e9 / (System.nanoTime() - start));
    }
    return best;
  }
}
