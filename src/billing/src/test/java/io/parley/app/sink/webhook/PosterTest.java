package io.parley.app.sink.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.outbound.HttpCalls;
import io.parley.outbound.HttpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each receiver here would hold a client without a timeout for ever. */
@Timeout(60)
class PosterTest {
  private static final Duration SHORT = Duration.ofMillis(700);
  private static final Duration LONG = Duration.ofMinutes(2);

  private final HttpCalls poster = new HttpCalls(Thread::new, null, HttpProxy.SYSTEM);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger connections = new AtomicInteger();
  private ServerSocket server;

  @AfterEach
  void close() throws IOException {
    poster.close();
    server.close();
    threads.shutdownNow();
  }

  /** Responds to each request with a beginning, and then repeats the rest, if there is any. */
  private URI receiver(String beginning, String rest, long pauseNanos) throws IOException {
    server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    var _ =
        threads.submit(
            () -> {
              while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                  connections.incrementAndGet();
                  serve(socket, beginning, rest, pauseNanos);
                }
              }
              return null;
            });
    return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
  }

  private static void serve(Socket socket, String beginning, String rest, long pauseNanos)
      throws IOException {
    for (int read = 0; read >= 0; read = socket.getInputStream().read()) {
      if (read == '$') {
        socket.getOutputStream().write(beginning.getBytes(UTF_8));
        while (!rest.isEmpty()) {
          socket.getOutputStream().write(rest.getBytes(UTF_8));
          LockSupport.parkNanos(pauseNanos);
        }
      }
    }
  }

  private HttpCalls.Response post(URI url, Duration timeout) throws IOException {
    return poster.post(url, Map.of(), new byte[] {'$'}, timeout, Poster.RESPONSE_BYTES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x"})
  void aResponseThatNeverComesOrTricklesCostsTheTimeout(String trickle) throws IOException {
    URI url = receiver("", trickle, 20_000_000);
    assertEquals(
        "no response within 700 ms",
        assertThrows(IOException.class, () -> post(url, SHORT)).getMessage());
  }

  @Test
  void anEndlessBodyIsCutOffAndItsStatusCounts() throws IOException {
    URI url = receiver("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n", "2\r\nok\r\n", 0);
    assertEquals(200, post(url, LONG).status());
  }

  @Test
  void endlessHeadersFail() throws IOException {
    URI url = receiver("HTTP/1.1 200 OK\r\n", "A: b\r\n", 0);
    assertThrows(IOException.class, () -> post(url, LONG));
  }

  @Test
  void aRedirectIsNotFollowedAndTheConnectionIsKept() throws IOException {
    URI url =
        receiver(
            "HTTP/1.1 307 Moved\r\nLocation: /b\r\nRetry-After: 3\r\nContent-Length: 2\r\n\r\nno",
            "",
            0);
    HttpCalls.Response response = post(url, LONG);
    assertEquals(307, response.status());
    assertEquals(Optional.of("3"), response.header("Retry-After"));
    assertEquals("no", response.text());
    assertEquals(307, post(url, LONG).status());
    assertEquals(1, connections.get());
  }
}
