package io.parley.it.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.identity.CertificateFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/** A proxy on loopback that leads to one local port, and that a test can cut. Thread-safe. */
@NullMarked
public final class Relay implements AutoCloseable {
  private static final String PASSWORD = "secret";

  /** Prepares a new connection, and returns the socket whose bytes are passed on. */
  private interface Opening {
    Socket open(Socket accepted) throws IOException;
  }

  private interface Work {
    void run() throws IOException;
  }

  private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final int target;
  private final Opening opening;
  private volatile boolean cut;
  private volatile long largeRequest = Long.MAX_VALUE;

  private Relay(int target, Opening opening) throws IOException {
    this.target = target;
    this.opening = opening;
  }

  /** Creates a key for 127.0.0.1 in the folder, and writes its certificate to a PEM file. */
  public static SSLContext identity(Path folder, Path certificate)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path keys = Files.createTempDirectory(folder, "tls").resolve("keys");
    io.parley.Program.output(
        folder,
        Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
        "-genkeypair",
        "-keyalg",
        "EC",
        "-dname",
        "CN=proxy",
        "-ext",
        "san=ip:127.0.0.1",
        "-keystore",
        keys.toString(),
        "-storepass",
        PASSWORD);
    KeyStore store = KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray());
    CertificateFiles.write(certificate, store.getCertificate("mykey"));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(store, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  /** Starts a proxy that terminates TLS. */
  public static Relay tls(SSLContext identity, int target) throws IOException {
    return new Relay(
            target, accepted -> identity.getSocketFactory().createSocket(accepted, null, true))
        .start();
  }

  /** Starts a forward proxy that takes only a CONNECT to this port. */
  public static Relay forward(int target) throws IOException {
    return new Relay(target, accepted -> tunnel(accepted, target)).start();
  }

  private static Socket tunnel(Socket client, int target) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = client.getInputStream().read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    if (!head.toString().startsWith("CONNECT 127.0.0.1:" + target + " ")) {
      throw new IOException("request: got " + head + ", want a CONNECT to port " + target);
    }
    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
    return client;
  }

  private Relay start() {
    begin(
        () -> {
          while (true) {
            Socket accepted = listening.accept();
            begin(() -> serve(accepted));
          }
        });
    return this;
  }

  private void begin(Work work) {
    threads.execute(
        () -> {
          try {
            work.run();
          } catch (IOException e) {
            // One side has disconnected, or the proxy is cut or closed.
            return;
          }
        });
  }

  private void serve(Socket accepted) throws IOException {
    open.add(accepted);
    try (accepted) {
      if (cut) {
        return;
      }
      Socket client = opening.open(accepted);
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
        AtomicLong request = new AtomicLong();
        begin(
            () -> {
              try (accepted) {
                passResponses(server, client, request);
              }
            });
        InputStream in = client.getInputStream();
        byte[] buffer = new byte[16_384];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
          request.addAndGet(count);
          server.getOutputStream().write(buffer, 0, count);
        }
      }
    } finally {
      open.remove(accepted);
    }
  }

  private void passResponses(Socket server, Socket client, AtomicLong request) throws IOException {
    InputStream in = server.getInputStream();
    byte[] buffer = new byte[16_384];
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      if (request.getAndSet(0) >= largeRequest) {
        largeRequest = Long.MAX_VALUE;
        cut();
        return;
      }
      client.getOutputStream().write(buffer, 0, count);
    }
  }

  public int port() {
    return listening.getLocalPort();
  }

  /** Breaks the open connections, and refuses new ones. */
  public void cut() throws IOException {
    cut = true;
    for (Socket socket : open) {
      socket.close();
    }
  }

  /** Cuts once, in place of passing on the response to a request of at least this size. */
  public void cutAfterRequestOf(long bytes) {
    largeRequest = bytes;
  }

  public boolean isCut() {
    return cut;
  }

  public void mend() {
    cut = false;
  }

  @Override
  public void close() throws IOException {
    listening.close();
    cut();
    threads.shutdown();
  }
}
