package io.parley.it.page;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A SOCKS proxy (RFC 1928) that maps a browser's host names to local ports. It can remap them at
 * any time, like an attacker's name server.
 */
public final class NameProxy implements AutoCloseable {
  private static final byte VERSION = 5;
  private static final byte DONE = 0;
  private static final byte UNREACHABLE = 4;
  private static final byte BY_NAME = 3;

  private interface Work {
    void run() throws IOException;
  }

  private final ServerSocket listening;
  private final Map<String, Integer> ports = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  public NameProxy() throws IOException {
    listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    begin(this::listen);
  }

  int port() {
    return listening.getLocalPort();
  }

  /** New connections to {@code authority}, a name and a port, go to this port from now on. */
  public void lead(String authority, int port) {
    ports.put(authority, port);
  }

  private void begin(Work work) {
    threads.execute(
        () -> {
          try {
            work.run();
          } catch (IOException e) {
            // One side has disconnected, or the proxy is closed.
            return;
          }
        });
  }

  private void listen() throws IOException {
    while (true) {
      Socket browser = listening.accept();
      begin(() -> serve(browser));
    }
  }

  private void serve(Socket browser) throws IOException {
    try (browser) {
      DataInputStream in = new DataInputStream(browser.getInputStream());
      OutputStream out = browser.getOutputStream();
      in.readByte();
      in.readNBytes(in.readUnsignedByte());
      out.write(new byte[] {VERSION, 0});
      in.readNBytes(3);
      if (in.readByte() != BY_NAME) {
        out.write(answer(UNREACHABLE));
        return;
      }
      String name = new String(in.readNBytes(in.readUnsignedByte()), US_ASCII);
      Integer port = ports.get(name + ":" + in.readUnsignedShort());
      if (port == null) {
        out.write(answer(UNREACHABLE));
        return;
      }
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
        out.write(answer(DONE));
        begin(
            () -> {
              try (browser) {
                server.getInputStream().transferTo(out);
              }
            });
        in.transferTo(server.getOutputStream());
      }
    }
  }

  private static byte[] answer(byte status) {
    return new byte[] {VERSION, status, 0, 1, 0, 0, 0, 0, 0, 0};
  }

  @Override
  public void close() throws IOException {
    listening.close();
    threads.shutdownNow();
  }
}
