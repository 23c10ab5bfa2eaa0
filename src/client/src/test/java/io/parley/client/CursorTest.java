package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One client writes at n1, and another reads at n2, which gets writes only when a test says so. */
class CursorTest {
  private static final BigInteger SEVEN = BigInteger.valueOf(7);
  private static final String FORGED = "n9~1~1~1";

  private final UnreliableNode n1 = new UnreliableNode(1, 0).named("n1");
  private final UnreliableNode n2 = new UnreliableNode(2, 0).named("n2");
  private final Parley writer = connect(n1.uri());
  private final Parley reader = connect(n2.uri());

  CursorTest() throws IOException {
    n1.has("");
    n2.has("");
  }

  @AfterEach
  void close() {
    writer.close();
    reader.close();
    n1.close();
    n2.close();
  }

  /** The cursors of the requests for a counter that a node has got. */
  private static List<String> demanded(UnreliableNode node, String counter) {
    return node.received().stream()
        .filter(request -> request.uri().getPath().endsWith("/counters/" + counter))
        .map(request -> String.valueOf(request.headers().getFirst("Parley-Cursor")))
        .toList();
  }

  @Test
  void aReadWaitsUntilItsNodeHasTheOtherClientsWrite() {
    writer.counter("x").add(1);
    CompletableFuture<BigInteger> read = reader.after(writer.cursor()).counter("x").valueAsync();
    eventually("it is repeated", () -> demanded(n2, "x").size(), asked -> asked > 2);
    assertFalse(read.isDone());
    n2.has(n1.versions());
    assertEquals(SEVEN, read.join());
  }

  @Test
  void aReadMovesOnToANodeThatHasTheWrite() {
    writer.counter("x").add(1);
    try (Parley both = connect(n2.uri(), n1.uri())) {
      assertEquals(SEVEN, both.after(writer.cursor()).counter("x").value());
      assertEquals(List.of(n1.versions()), demanded(n1, "x"));
    }
  }

  @Test
  void aViewReadsItsOwnWritesAndPassesItsCursorOn() {
    writer.counter("x").add(1);
    Parley later = reader.after(writer.cursor());
    later.counter("x").add(1);
    assertEquals("n2~1~1~n1~1~1~2", later.cursor());
    assertEquals("n2~1~1~1", reader.cursor());
    n2.has(n1.versions());
    later.counter("x").value();
    assertEquals(List.of(n2.versions()), demanded(n2, "x"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 64})
  void aCursorIsShortAndHasTheLastWriteHoweverManyOriginsThereAre(int idLength) {
    n1.named("a".repeat(idLength));
    n1.has(
        IntStream.range(0, 60)
            .mapToObj(i -> "%s~%016x=%d".formatted("b".repeat(idLength), -1L - i, 1L << 59))
            .collect(Collectors.joining(" ")));
    writer.counter("x").add(1);
    String cursor = writer.cursor();
    assertTrue(cursor.matches("[A-Za-z0-9._~-]{1,200}"), cursor);

    writer.after(cursor).counter("x").value();
    n2.has(n1.versions());
    reader.after(cursor).counter("x").value();
    String header = demanded(n2, "x").getFirst();
    assertTrue(header.contains(" ") && n1.versions().startsWith(header), header);
  }

  @Test
  void aNewClientsCursorDemandsNothing() {
    assertEquals(SEVEN, reader.after(writer.cursor()).counter("x").value());
    assertEquals(List.of("null"), demanded(n2, "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1",
        "nonsense",
        "n1~1~1",
        "n1~1~1~",
        "n1~1~1~2",
        "n1~1~0~1",
        "n1~01~1~1",
        "n1~1~-1~1",
        "n1~1~zzzzzzzzzzzz~1",
        "n1~zzzzzzzzzzzzz~1~1",
        "n1~1~1~n1~1~2~2",
        "n 1~1~1~1",
        "n1~1~1~1\r\nParley-Target: n2",
        "n1~0000000000000001=1"
      })
  void aMalformedCursorIsRefusedWithoutARequest(String cursor) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> reader.after(cursor)).getMessage();
    assertTrue(message.matches("cursor: got \\d+ characters that are no cursor, .*"), message);
    assertEquals(0, n2.asked());
  }

  @Test
  void aForgedCursorHoldsUpOnlyItsViewAndLeavesTheSessionAlone() {
    writer.counter("x").add(1);
    String cursor = writer.cursor();
    // Otherwise the next response would restore a session that was reset.
    n1.hideVersions();
    CompletableFuture<BigInteger> forged = writer.after(FORGED).counter("forged").valueAsync();
    eventually("several rounds", () -> demanded(n1, "forged").size(), asked -> asked > 2);

    assertEquals(SEVEN, writer.counter("plain").value());
    assertEquals(SEVEN, writer.after(cursor).counter("plain").value());
    assertEquals(List.of(n1.versions(), n1.versions()), demanded(n1, "plain"));
    assertFalse(writer.cursor().contains("n9"));
    assertFalse(forged.isDone());
    n1.knowsOfLoss();
    assertTrue(
        forged.handle((_, failure) -> failure.getCause()).join() instanceof RefusedException);
  }

  @Test
  void eachKindOfReadIsRefusedOnceTheCursorsWritesAreLost() {
    n2.knowsOfLoss();
    Parley forged = reader.after(FORGED);
    for (Runnable read :
        List.<Runnable>of(forged.counter("x")::value, forged::replica, forged::listViews)) {
      String message = assertThrows(RefusedException.class, read::run).getMessage();
      assertTrue(message.contains("no node has"), message);
    }
    forged.counter("x").add(1);
    assertEquals(List.of("x"), n2.entries());
  }

  @Test
  void aViewIsNotRefusedForTheSessionsLostWrites() {
    writer.counter("x").add(1);
    n2.has(n1.versions() + " n3~0000000000000001=1");
    reader.counter("x").value();
    n2.has(n1.versions());
    n2.knowsOfLoss();
    assertEquals(SEVEN, reader.after(writer.cursor()).counter("x").value());
    assertEquals(writer.cursor(), reader.cursor());
  }

  @Test
  void onlyTheClientClosesAView() {
    Parley view = writer.after(writer.cursor());
    view.close();
    view.counter("x").add(1);
    writer.close();
    assertThrows(UnavailableException.class, () -> view.counter("y").add(1));
    assertEquals(List.of("x"), n1.entries());
  }
}
