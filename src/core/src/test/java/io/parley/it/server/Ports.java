package io.parley.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Assigns free ports to the nodes that this JVM tests. A node keeps its ports. */
public final class Ports {
  /** Below the ephemeral range, so that no outgoing connection takes these ports. */
  private static final int FIRST = 20_000;

  private static final int END = 30_000;

  private static final Map<String, Integer> PORTS = new HashMap<>();

  /** Never closed: that would give the ports back. */
  private static final List<FileChannel> RESERVED = new ArrayList<>();

  private Ports() {}

  /** Where a node listens for this purpose. */
  public static synchronized int of(String node, String purpose) {
    return PORTS.computeIfAbsent(purpose + " of " + node, _ -> reserved());
  }

  /** A free port that no other test gets. */
  public static synchronized int reserved() {
    for (int attempt = 0; attempt < 100; attempt++) {
      int number = ThreadLocalRandom.current().nextInt(FIRST, END);
      if (isFree(number) && reserve(number)) {
        return number;
      }
    }
    throw new IllegalStateException("ports from " + FIRST + " on: got none free of 100, want one");
  }

  /** The first of {@code count} consecutive free ports that no other test gets. */
  public static synchronized int reserved(int count) {
    while (true) {
      int first = reserved();
      if (IntStream.range(first + 1, first + count)
          .allMatch(next -> isFree(next) && reserve(next))) {
        return first;
      }
    }
  }

  /** Reserves the port against other test JVMs, because the node may not be listening yet. */
  private static boolean reserve(int number) {
    try {
      Path folder =
          Path.of(System.getProperty("it.nodes", "target/it/nodes")).resolveSibling("ports");
      FileChannel file =
          FileChannel.open(
              Files.createDirectories(folder).resolve(Integer.toString(number)),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE);
      RESERVED.add(file);
      return file.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFree(int number) {
    try (ServerSocket socket = new ServerSocket()) {
      // As for a server, a socket in TIME_WAIT does not block the port.
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), number));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
