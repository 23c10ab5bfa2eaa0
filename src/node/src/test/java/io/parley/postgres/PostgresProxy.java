package io.parley.postgres;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A proxy for PostgreSQL that breaks a connection at a chosen statement. Clients must always send
 * statements as text, which {@link #url} ensures. Thread-safe.
 */
public final class PostgresProxy implements Closeable {
  /** The trailing zero byte keeps this from matching READ COMMITTED. */
  public static final String COMMIT = "COMMIT\0";

  private static final String ENTRY = "insert into parley_entry";

  private static final int BUFFER = 64 * 1024;

  /** Says whether the connection breaks before or after the statement. */
  public enum Cut {
    /** The server never gets the statement. */
    BEFORE,
    /** The server runs the statement, but the answer is lost. */
    AFTER
  }

  private record Armed(String statement, Cut cut) {}

  private final PostgresServer server;
  private final ServerSocket listening;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Armed> armed = new AtomicReference<>();

  /** Creates a proxy for this server. */
  public PostgresProxy(PostgresServer server) throws IOException {
    this.server = server;
    this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  /** A database's JDBC URL by way of the proxy. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:"
        + listening.getLocalPort()
        + "/"
        + database
        + "?prepareThreshold=0";
  }

  /**
   * Breaks the connection at the next statement that contains this text, once. A commit matches
   * only if it wrote log entries, because other transactions can run at any time.
   */
  public void cut(String statement, Cut cut) {
    armed.set(new Armed(statement, cut));
  }

  /** Returns whether the requested cut has happened. */
  public boolean hasCut() {
    return armed.get() == null;
  }

  private static void start(Runnable work) {
    Thread thread = new Thread(work, "postgres-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    while (!listening.isClosed()) {
      try {
        Socket client = listening.accept();
        open.add(client);
        try {
          Socket database = new Socket(InetAddress.getLoopbackAddress(), server.port());
          open.add(database);
          AtomicReference<Cut> losing = new AtomicReference<>();
          start(() -> pass(client, database, losing, true));
          start(() -> pass(database, client, losing, false));
        } catch (IOException e) {
          client.close();
        }
      } catch (IOException e) {
        // The proxy is closed, or a client gave up.
      }
    }
  }

  /** One direction of one connection, until it ends or is cut. */
  private void pass(Socket from, Socket to, AtomicReference<Cut> losing, boolean statements) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[BUFFER];
      boolean entries = false;
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (statements) {
          String text = new String(buffer, 0, read, StandardCharsets.ISO_8859_1);
          boolean commit = text.contains(COMMIT);
          entries |= text.contains(ENTRY);
          Armed next = armed.get();
          if (next != null
              && text.contains(next.statement)
              && (entries || !commit)
              && armed.compareAndSet(next, null)) {
            losing.set(next.cut);
          }
          entries &= !commit;
        }
        // Bytes from the server are the answer to drop. The statement has already run.
        if (losing.get() == (statements ? Cut.BEFORE : Cut.AFTER)) {
          return;
        }
        out.write(buffer, 0, read);
      }
    } catch (IOException e) {
      // One side has closed, so close the other.
    } finally {
      open.remove(from);
      open.remove(to);
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    for (Socket socket : open) {
      socket.close();
    }
  }
}
