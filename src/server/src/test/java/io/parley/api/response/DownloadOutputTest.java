package io.parley.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.api.problem.Problem;
import io.parley.api.problem.RequestException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DownloadOutputTest {
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final List<String> events = new ArrayList<>();

  private Optional<Problem> send(OutputStream client, Download.Body body) throws IOException {
    return DownloadOutput.send(
        new Download("text/plain", null, body, "failed"),
        new DownloadOutput.Target() {
          @Override
          public OutputStream begin() {
            events.add("begin");
            return client;
          }

          @Override
          public void abort() {
            events.add("abort");
          }
        });
  }

  private static void failAfter(OutputStream out, int bytes) throws IOException {
    out.write("x".repeat(bytes).getBytes(UTF_8));
    throw RequestException.invalid("no");
  }

  @Test
  void aWholeBodyEndsNormally() throws IOException {
    assertEquals(Optional.empty(), send(received, out -> out.write('x')));
    assertEquals("x", received.toString(UTF_8));
    assertEquals(List.of("begin"), events);
  }

  @Test
  void anEarlyFailureIsAProblem() throws IOException {
    assertEquals(400, send(received, out -> failAfter(out, 10)).orElseThrow().status());
    assertEquals(List.of(), events);
  }

  @Test
  void aLaterFailureMarksTheBodyAndBreaksTheConnection() throws IOException {
    assertEquals(Optional.empty(), send(received, out -> failAfter(out, 100_000)));
    assertEquals("x".repeat(100_000) + "failed", received.toString(UTF_8));
    assertEquals(List.of("begin", "abort"), events);
  }

  @Test
  void soDoesAnError() {
    assertThrows(
        OutOfMemoryError.class,
        () ->
            send(
                received,
                out -> {
                  out.flush();
                  throw new OutOfMemoryError();
                }));
    assertEquals(List.of("begin", "abort"), events);
  }

  @Test
  void aResponseToHeadEndsWithItsHeaders() throws IOException {
    assertEquals(Optional.empty(), send(null, out -> failAfter(out, 100_000)));
    assertEquals(List.of("begin"), events);
  }
}
