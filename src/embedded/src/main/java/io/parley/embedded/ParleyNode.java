package io.parley.embedded;

import io.parley.client.Parley;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A node in this JVM, which keeps its data in a folder. It has the guarantees of a server's node,
 * but serves no HTTP and does no billing. Thread-safe.
 *
 * {@snippet :
 * try (ParleyNode node = ParleyNode.builder(Path.of("data")).start()) {
 *   node.client().counter("visits").add(1);
 * }
 * }
 *
 * <p>A write is on the disk when its call returns. The application's callbacks never run on the
 * node's threads, and an interrupt never harms the node.
 *
 * <p>Its calls fail with the exceptions of the {@linkplain Parley client}. Applications must not
 * implement this interface.
 *
 * @since 2.0.0
 */
public interface ParleyNode extends AutoCloseable {
  /** Begins to describe a node. The folder is created if it is missing. */
  static Builder builder(Path folder) {
    return new Builder(folder);
  }

  /** The node's name in its cluster. */
  String id();

  /**
   * The client of this node, which calls no other. It ends with the node, so closing it does
   * nothing.
   */
  Parley client();

  /** Whether the node takes writes, and nothing is wrong with it. It never throws. */
  boolean isReady();

  NodeStatus status();

  /** All metrics, in the text format of Prometheus. */
  String metrics();

  /** The other nodes of the cluster. */
  Peers peers();

  /**
   * Stops taking writes, and waits until the peers have all of this node's data. The node's folder
   * may then be deleted. The node takes writes again after {@link #resume} or a restart.
   *
   * @throws io.parley.client.UnavailableException at the timeout, naming what it still waits for.
   *     The drain goes on
   */
  void drain(Duration timeout);

  /** Ends a drain. */
  void resume();

  /**
   * Writes a full backup into {@code parley.backup.folder}, and waits until it is complete.
   *
   * @return its name in that folder
   */
  String backup();

  /** Ends the warning that follows a restore, and lets the backups from before it be deleted. */
  void confirmRestore();

  /**
   * Waits for the client's open writes, leaves the cluster, and ends all threads. An interrupt does
   * not cut it short.
   */
  @Override
  void close();

  /** The folder and the settings of a node. For one thread. */
  final class Builder {
    private final Path folder;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private boolean temporary;

    private Builder(Path folder) {
      this.folder = Objects.requireNonNull(folder, "folder");
    }

    /**
     * Sets a setting by the name that it has at a server, such as {@code parley.node-id}. The node
     * reads no system properties and no environment variables.
     */
    public Builder set(String name, String value) {
      settings.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, name));
      return this;
    }

    /** The names of all settings, for looking them up in a configuration that cannot be listed. */
    public Set<String> settingNames() {
      return NodeLoader.settingNames(folder);
    }

    /** Accepts a folder in memory, which a restart of the machine loses. Use it only for tests. */
    public Builder temporary() {
      temporary = true;
      return this;
    }

    /**
     * Starts the node, and returns once it takes writes. After a restart, it waits up to 20 seconds
     * for peers that are away. An interrupt does not cut it short.
     *
     * @throws IllegalArgumentException if a setting or the folder is wrong
     * @throws IllegalStateException if another node has the folder or the port, or the database
     *     cannot be opened
     */
    public ParleyNode start() {
      return NodeLoader.start(folder, Map.copyOf(settings), temporary);
    }
  }
}
