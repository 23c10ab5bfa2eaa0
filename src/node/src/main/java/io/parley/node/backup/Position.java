package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.persistence.h2.BackupFolder;
import io.parley.replica.ReplicaState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Where a chain ends. The file {@code SERIES.latest} holds it, so that a restarted node continues
 * the chain, and a restore notices that the last increments are missing.
 *
 * @param chain the file name of the chain's full backup
 * @param part the number of the chain's last part; 0 is the full backup
 * @param time up to when the chain has all writes
 * @param history a text that changes when the node's past is rewritten, which needs a new chain
 * @param timestamp the time of the node's latest own write; it falls if writes get new timestamps
 * @param answers the time of the latest idempotency key
 * @param audit the number of the latest event of the audit
 * @param version the writes that the chain has
 */
record Position(
    String chain,
    long part,
    Instant time,
    String history,
    long timestamp,
    long answers,
    long audit,
    VersionVector version) {
  /**
   * The lines after the checksum that hold the fields before {@code version}. Each origin follows
   * with two lines, its name and its version.
   */
  private static final int FIXED_LINES = 7;

  static Path file(Path folder, String series) {
    return folder.resolve(series + ".latest");
  }

  /** Empty if the file is missing or damaged. */
  static Optional<Position> read(Path file) {
    try {
      String[] signed = Files.readString(file).split("\n", 2);
      if (signed.length < 2 || !signed[0].equals(checksum(signed[1]))) {
        return Optional.empty();
      }
      String[] lines = signed[1].split("\n", -1);
      Map<Origin, Long> version = new HashMap<>();
      for (int i = FIXED_LINES; i < lines.length; i += 2) {
        version.put(Origin.parse(lines[i]), Long.parseLong(lines[i + 1]));
      }
      return Optional.of(
          new Position(
              lines[0],
              Long.parseLong(lines[1]),
              Instant.parse(lines[2]),
              lines[3],
              Long.parseLong(lines[4]),
              Long.parseLong(lines[5]),
              Long.parseLong(lines[6]),
              VersionVector.of(version)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  void write(Path file) throws IOException {
    StringJoiner lines = new StringJoiner("\n");
    Stream.of(chain, part, time, history, timestamp, answers, audit)
        .forEach(one -> lines.add(one.toString()));
    version.asMap().forEach((origin, last) -> lines.add(origin + "\n" + last));
    BackupFolder.replace(
        file, draft -> Files.writeString(draft, checksum(lines.toString()) + "\n" + lines));
  }

  private static String checksum(String text) {
    return Hash.sha256(text.getBytes(UTF_8)).hex();
  }

  /**
   * Whether a replica has all writes up to this position, so that an increment can follow it. The
   * versions alone do not show that, because restamping gives existing versions earlier timestamps.
   */
  boolean leadsTo(ReplicaState state) {
    return state.version().covers(version) && state.of(state.current()).timestamp() >= timestamp;
  }
}
