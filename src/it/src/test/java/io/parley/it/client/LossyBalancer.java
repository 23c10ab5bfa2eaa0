package io.parley.it.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** Leads to the first node until it has lost the response to a batch, then to each node in turn. */
final class LossyBalancer implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicBoolean losing = new AtomicBoolean(true);

  LossyBalancer(List<URI> nodes) throws IOException {
    threads.execute(() -> accept(nodes));
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  boolean hasLostIt() {
    return !losing.get();
  }

  private void accept(List<URI> nodes) {
    try {
      for (int turn = 0; ; ) {
        Socket client = listener.accept();
        URI address = nodes.get(hasLostIt() ? ++turn % nodes.size() : 0);
        Socket node = new Socket(address.getHost(), address.getPort());
        sockets.addAll(List.of(client, node));
        threads.execute(() -> copy(client, node));
        threads.execute(() -> copy(node, client));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8192];
    try (from;
        to) {
      for (int read; (read = from.getInputStream().read(buffer)) > 0; ) {
        String text = new String(buffer, 0, read, StandardCharsets.ISO_8859_1);
        if (text.contains("{\"items\":") && losing.getAndSet(false)) {
          return;
        }
        to.getOutputStream().write(buffer, 0, read);
      }
    } catch (IOException closed) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
