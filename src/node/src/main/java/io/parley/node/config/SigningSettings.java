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
          "A private file with this node's signing key. The node creates the file if it is"
              + " missing. If unset, the key is kept in the database.");

  /** The time between heads. */
  public static final Setting<Duration> INTERVAL =
      Setting.duration(
          "parley.tlog.interval",
          Duration.ofSeconds(1),
          Duration.ofSeconds(1),
          Duration.ofHours(1),
          "How often the node signs the head of its log, rounded down to whole seconds. A"
              + " new entry's receipt is available only after the next head is signed.");

  static final List<Setting<?>> ALL = List.of(KEY_FILE, INTERVAL);

  private SigningSettings() {}
}
