package io.parley.bench;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards connections to a port of loopback, and delays and counts their bytes. It limits no
 * bandwidth, and TCP itself sees no delay, so there is no slow start.
 */
final class Relay implements Closeable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong returned = new AtomicLong();
  private volatile long oneWayNanos;

  Relay(int target) throws IOException {
    start(() -> accept(target));
  }

  private static void start(Runnable work) {
    Thread thread = new Thread(work, "relay");
    thread.setDaemon(true);
    thread.start();
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Only raise it, or later bytes would overtake earlier ones. */
  void delay(Duration roundTrip) {
    oneWayNanos = roundTrip.toNanos() / 2;
  }

  /** The bytes towards the target. */
  long sent() {
    return sent.get();
  }

  /** The bytes from the target. */
  long returned() {
    return returned.get();
  }

  private void accept(int target) {
    try {
      while (true) {
        Socket client = kept(listener.accept());
        Socket server = kept(new Socket(InetAddress.getLoopbackAddress(), target));
        start(() -> forward(client, server, sent));
        start(() -> forward(server, client, returned));
      }
    } catch (IOException e) {
      // Either the relay is closed, or its target is gone.
      close();
    }
  }

  private Socket kept(Socket socket) throws IOException {
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private void forward(Socket from, Socket to, AtomicLong count) {
    ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor();
    byte[] buffer = new byte[64 * 1024];
    try {
      InputStream in = from.getInputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        count.addAndGet(length);
        byte[] bytes = Arrays.copyOf(buffer, length);
        var _ = line.schedule(() -> write(to, bytes), oneWayNanos, TimeUnit.NANOSECONDS);
      }
    } catch (IOException e) {
      close(from);
    } finally {
      var _ = line.schedule(() -> close(to), oneWayNanos, TimeUnit.NANOSECONDS);
      line.shutdown();
    }
  }

  private static void write(Socket to, byte[] bytes) {
    try {
      to.getOutputStream().write(bytes);
    } catch (IOException e) {
      close(to);
    }
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is of no more use either way.
    }
  }

  @Override
  public void close() {
    close(listener);
    sockets.forEach(Relay::close);
  }
}
