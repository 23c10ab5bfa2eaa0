package io.parley.node.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How a node signs the heads of its logs. */
public final class SigningSettings {
  /** Where the private key is kept. */
  public static final Setting<Optional<Path>> KEY_FILE =
      Setting.file(
          "parley.tlog.key-file",
          "A file with this node's signing key, which others may not read. A missing file is created. Left out: the key is in the database.");

  /** The time between heads. */
  public static final Setting<Duration> INTERVAL =
      Setting.duration(
          "parley.tlog.interval",
          Duration.ofSeconds(1),
          Duration.ofSeconds(1),
          Duration.ofHours(1),
          "Time between signed heads, rounded down to seconds. A new entry's receipt waits for the next one.");

  static final List<Setting<?>> ALL = List.of(KEY_FILE, INTERVAL);

  private SigningSettings() {}
}
