package io.parley.api.body;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.RequestException;
import io.parley.limit.FairShares;
import io.parley.node.error.ReplicationException;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Uses a fake server that delivers a body in pieces and records the call's outcome. */
class BufferedBodyTest {
  private static final int MAX = 100_000;

  private final FairShares pieces = new FairShares(8);
  private final Set<BufferedBody> waiting = ConcurrentHashMap.newKeySet();
  private final List<String> told = new ArrayList<>();
  private AsyncListener answered;
  private long nanos;

  private final HttpServletResponse response =
      proxy(
          HttpServletResponse.class,
          (method, arguments) -> {
            told.add(method + " " + arguments[0]);
            return null;
          });

  private final AsyncContext call =
      proxy(
          AsyncContext.class,
          (method, arguments) -> {
            switch (method) {
              case "addListener" -> answered = (AsyncListener) arguments[0];
              case "getResponse" -> {
                return response;
              }
              case "setTimeout" -> {}
              default -> told.add(method);
            }
            return null;
          });

  private interface Calls {
    Object call(String method, Object[] arguments);
  }

  private static <T> T proxy(Class<T> type, Calls calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> calls.call(method.getName(), arguments)));
  }

  private static final List<String> CUT_OFF =
      List.of("setStatus 408", "setHeader Connection", "complete");

  /** Bytes that have arrived but are still unread. */
  private static final class Input extends ServletInputStream {
    private byte[] next = new byte[0];

    @Override
    public int read(byte[] target, int from, int length) {
      int n = Math.min(length, next.length);
      System.arraycopy(next, 0, target, from, n);
      next = Arrays.copyOfRange(next, n, next.length);
      return n;
    }

    @Override
    public int read() {
      throw new AssertionError("one byte at a time");
    }

    @Override
    public boolean isFinished() {
      return false;
    }

    @Override
    public boolean isReady() {
      return next.length > 0;
    }

    @Override
    public void setReadListener(ReadListener listener) {}
  }

  private final Input in = new Input();
  private final BufferedBody body =
      new BufferedBody(in, MAX, pieces, waiting, "ann", () -> nanos, () -> {});

  private void comes(byte[] bytes, Duration after) throws IOException {
    nanos += after.toNanos();
    in.next = bytes;
    body.onDataAvailable();
  }

  @Test
  void whatCameInPiecesOfAnySizeIsReadAsItWasSent() throws Exception {
    body.await(call);
    Random random = new Random(7);
    byte[] sent = new byte[60_000];
    random.nextBytes(sent);
    for (int at = 0; at < sent.length; ) {
      int n = Math.min(sent.length - at, 1 + random.nextInt(random.nextBoolean() ? 5 : 20_000));
      comes(Arrays.copyOfRange(sent, at, at + n), Duration.ofMillis(1));
      at += n;
    }
    assertEquals(List.of(), told);
    assertEquals(Set.of(body), waiting);
    body.onAllDataRead();
    assertEquals(List.of("dispatch"), told);
    assertEquals(Set.of(), waiting);
    assertArrayEquals(sent, body.content().readAllBytes());

    assertEquals(5, pieces.free(), "the first piece is free");
    answered.onComplete(new AsyncEvent(call));
    assertEquals(8, pieces.free());
  }

  @Test
  void whatHasNoRoomIsReadToItsEndAndRefusedAndHoldsNothing() throws Exception {
    body.await(call);
    assertTrue(pieces.lease("bob").tryGrow(4));
    comes(new byte[90_000], Duration.ZERO);
    assertEquals(List.of(), told, "an answer before the end would wait for the rest");
    assertEquals(4, pieces.free());
    body.onAllDataRead();
    assertEquals(List.of("dispatch"), told);
    assertThrows(ReplicationException.class, () -> body.content().read());
  }

  @Test
  void whatIsTooLongIsRefusedAndWhatDoesNotStopIsCutOff() throws Exception {
    body.await(call);
    comes(new byte[MAX + 1], Duration.ZERO);
    RequestException refused =
        assertThrows(RequestException.class, () -> body.content().readAllBytes());
    assertTrue(refused.getMessage().contains("want at most " + MAX), refused.getMessage());
    IOException cut =
        assertThrows(IOException.class, () -> comes(new byte[MAX], Duration.ofMillis(1)));
    body.onError(cut);
    assertEquals(CUT_OFF, told);
    assertEquals(8, pieces.free());
  }

  @Test
  void aClientThatIsSlowIsCutOffAndOneThatIsSilentIsFound() throws Exception {
    body.await(call);
    for (int second = 0; second < 20; second++) {
      comes(new byte[1], Duration.ofSeconds(1));
    }
    IOException cut =
        assertThrows(IOException.class, () -> comes(new byte[1], Duration.ofSeconds(1)));
    assertTrue(!body.isSilent());
    nanos += Duration.ofSeconds(41).toNanos();
    assertTrue(body.isSilent());
    body.onError(cut);
    body.giveUp();
    assertEquals(CUT_OFF, told);
  }

  @Test
  void aBodyThatEndsEarlyIsToldToWhoReadsIt() throws Exception {
    body.await(call);
    comes(new byte[10], Duration.ZERO);
    body.onError(new IOException("reset"));
    assertEquals(List.of("dispatch"), told);
    assertThrows(IOException.class, () -> body.content().readAllBytes());
  }

  /** Returns a large body that has fully arrived. Its dispatch fails if {@code gone} is set. */
  private BufferedBody large(String name, boolean gone, FairShares memory) throws IOException {
    AsyncContext its =
        proxy(
            AsyncContext.class,
            (method, arguments) -> {
              if (method.equals("dispatch")) {
                told.add(name);
                if (gone) {
                  throw new IllegalArgumentException("no such context");
                }
              }
              return null;
            });
    BufferedBody one = new BufferedBody(in, 1 << 20, memory, waiting, "ann", () -> nanos, () -> {});
    one.await(its);
    for (int i = 0; i < 20; i++) {
      in.next = new byte[16 * 1024];
      one.onDataAvailable();
    }
    one.onAllDataRead();
    return one;
  }

  @Test
  void aBodyThatCannotBeDispatchedReleasesItsMemory() throws Exception {
    FairShares memory = new FairShares(64);
    large("first", true, memory);
    assertEquals(64, memory.free());
    BufferedBody second = large("second", false, memory);
    assertEquals(List.of("first", "second"), told);
    assertEquals(20 * 16 * 1024, second.content().readAllBytes().length);
    assertEquals(Set.of(), waiting);
  }
}
