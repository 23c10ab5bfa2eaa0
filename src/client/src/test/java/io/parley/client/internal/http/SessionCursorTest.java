package io.parley.client.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which origins a short cursor keeps. */
class SessionCursorTest {
  private final SessionCursor session = new SessionCursor();

  private static Versions versions(String header) {
    return Versions.of(HttpHeaders.of(Map.of(Versions.HEADER, List.of(header)), (_, _) -> true));
  }

  private String ranked(String given) {
    return session.ranked(versions(given)).header();
  }

  @Test
  void theNodesThatWereCalledComeBeforeAGivenCursorAndWhatWasOnlyRead() {
    session.record(versions("x=9 a=1"), "a");
    session.record(versions("y=9 x=9 b=1"), "b");
    assertEquals("b=1 a=1 g=5 y=9 x=9", ranked("g=5"));
  }

  @Test
  void aWriteImpliesOnlyWhatItsNodeHadShownBefore() {
    session.record(versions("a=1"), "a");
    // The write at a may have reached b after b's own.
    session.record(versions("b=1 a=1"), "b");
    session.record(versions("b=1 a=1"), "b");
    assertEquals("b=1 a=1 g=5", ranked("g=5"));

    session.record(versions("b=2 a=1 x=1"), "b");
    assertEquals("b=2 g=5 x=1 a=1", ranked("g=5"));
    assertEquals("b=2 a=2 x=1", ranked("a=2"));
  }

  @Test
  void aLateResponseLowersNothing() {
    session.record(versions("a=2 x=2"), "a");
    session.record(versions("a=1 x=1"), "a");
    assertEquals("a=2 x=2", ranked(""));
  }
}
