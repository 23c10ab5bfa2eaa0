package io.parley.api.response;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.node.error.ReplicationException;
import io.parley.replica.InDoubtException;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A 503 invites a repeat, so it must never follow a write that may have happened. */
class PendingResponseTest {
  private final ReplicationException stopping = new ReplicationException("node: stopping");

  private static PendingResponse<String> of(CompletableFuture<String> result) {
    return new PendingResponse<>(result, text -> Response.ok().build(), "/", Duration.ZERO);
  }

  @Test
  void aTimeoutIsUnconfirmedOnlyForAWrite() {
    assertEquals(500, of(new CompletableFuture<>()).timeout(false).status());
    assertEquals(503, of(new CompletableFuture<>()).timeout(true).status());
  }

  @Test
  void aFailureAfterTheCommitIsUnconfirmed() {
    assertEquals(
        "urn:parley:problem:unconfirmed",
        of(CompletableFuture.completedFuture("written")).failure(stopping, false).type());
    assertEquals(
        503, of(CompletableFuture.completedFuture("read")).failure(stopping, true).status());
    assertEquals(
        503, of(CompletableFuture.failedFuture(stopping)).failure(stopping, false).status());
  }

  @Test
  void aCommitInDoubtOutsideTheWriterIsUnconfirmed() {
    InDoubtException doubt = new InDoubtException("no response", new IOException());
    assertEquals(
        "urn:parley:problem:unconfirmed",
        of(CompletableFuture.failedFuture(doubt)).failure(doubt, false).type());
  }
}
