package io.parley.node.head;

import io.parley.head.NodeKeys;
import io.parley.identity.PrivateFile;
import io.parley.node.config.SigningSettings;
import io.parley.persistence.head.JpaHeadStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Finds or creates the secret from which a node's keys derive. */
public final class SigningSeed {
  private static final System.Logger LOG = System.getLogger(SigningSeed.class.getName());
  private static final int DIGITS = 2 * NodeKeys.SEED_BYTES;
  private static final int MAX_FILE_BYTES = 4096;

  private SigningSeed() {}

  /**
   * Returns the node's keys. A new seed is on disk by then.
   *
   * @param path the key file; without one, the seed is in the database
   * @throws IllegalArgumentException naming the file and what is wrong with it, but not its content
   */
  public static NodeKeys open(String node, Optional<Path> path, JpaHeadStore store) {
    Optional<byte[]> stored = store.seed(node);
    if (path.isEmpty()) {
      byte[] seed = stored.orElseGet(SigningSeed::random);
      if (stored.isEmpty()) {
        store.saveSeed(node, seed);
        LOG.log(System.Logger.Level.INFO, "A new signing key is in the database");
      }
      return new NodeKeys(node, seed);
    }
    PrivateFile file = file(path.get());
    // A dangling link suggests a missing volume, not a lost key.
    if (Files.notExists(file.path(), LinkOption.NOFOLLOW_LINKS)) {
      file.createDurably(HexFormat.of().formatHex(stored.orElseGet(SigningSeed::random)));
      LOG.log(
          System.Logger.Level.INFO,
          "{0} signing key is now in {1}; back it up",
          stored.isEmpty() ? "A new" : "The",
          file.path());
    }
    byte[] seed = read(file);
    if (stored.isPresent() && !Arrays.equals(stored.get(), seed)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The signing key in {0} replaces the one in the database. Verifiers need the new public key for later receipts",
          file.path());
    }
    // Otherwise a replaced key would come back if the file were lost.
    store.deleteSeed();
    return new NodeKeys(node, seed);
  }

  static PrivateFile file(Path path) {
    return new PrivateFile(SigningSettings.KEY_FILE.name(), path, MAX_FILE_BYTES);
  }

  static byte[] read(PrivateFile file) {
    String want =
        ", want one line of "
            + DIGITS
            + " hexadecimal digits, as from openssl rand -hex "
            + NodeKeys.SEED_BYTES;
    if (Files.isDirectory(file.path())) {
      throw file.refused("is a folder, want a file");
    }
    List<String> lines = file.lines();
    if (lines.size() != 1) {
      throw file.refused("has " + lines.size() + " lines" + want);
    }
    String line = lines.get(0);
    if (!line.chars().allMatch(HexFormat::isHexDigit)) {
      throw file.refused("has characters other than 0-9 and a-f" + want);
    }
    if (line.length() != DIGITS) {
      throw file.refused("has " + line.length() + " digits" + want);
    }
    return HexFormat.of().parseHex(line);
  }

  private static byte[] random() {
    byte[] seed = new byte[NodeKeys.SEED_BYTES];
    new SecureRandom().nextBytes(seed);
    return seed;
  }
}
