package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Versions;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Only the headers of a download have the short deadline. */
class DownloadsTest {
  private final UnreliableNode node = new UnreliableNode(1, 0);
  private final Calls calls =
      new Calls(
          threads -> HttpClient.newBuilder().executor(threads).build(),
          () -> "Bearer test",
          new ClientFailures());

  DownloadsTest() throws IOException {}

  @AfterEach
  void close() {
    calls.close();
    node.close();
  }

  private CompletableFuture<HttpResponse<byte[]>> download(Duration forHeaders) {
    return calls.read(node.uri(), "state", "", Versions.NONE, forHeaders, Eventually.DEADLINE);
  }

  /** A JDK may apply the request's own timeout to the body. */
  @Test
  void theRequestsOwnTimeoutIsThatOfTheWholeDownload() {
    assertEquals(
        Optional.of(Eventually.DEADLINE),
        download(Eventually.DEADLINE.dividedBy(2)).join().request().timeout());
  }

  @Test
  void lateHeadersEndIt() {
    node.freeze();
    assertInstanceOf(
        HttpTimeoutException.class,
        assertThrows(CompletionException.class, download(Duration.ofMillis(20))::join).getCause());
  }

  @Test
  void aSlowBodyDoesNot() {
    node.stall();
    // On a busy machine, the headers may miss a deadline that is this short.
    Duration forHeaders = Duration.ofMillis(100);
    eventually(
        "a download outlasts the deadline of its headers",
        () -> {
          CompletableFuture<?> download = download(forHeaders);
          calls.after(forHeaders.multipliedBy(2)).join();
          assertFalse(download.isDone());
        });
  }
}
