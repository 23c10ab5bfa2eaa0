package io.parley.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.session.ReplicationLevel;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The grammar of RFC 7240, section 2. */
@NullMarked
class PreferencesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wait=5                        | 5
          wait="5"                      | 5
          WAIT = "5" ; a=b              | 5
          ,respond-async,, wait=5       | 5
          wait=5, wait=7                | 5
          a="b, wait=7"; c=",", wait=5  | 5
          wait=0000005                  | 5
          wait=99999999999999999999     | 25
          a; wait=7                     | 10
          wait=soon                     | 10
          wait="5                       | 10
          """)
  void waitIsReadInEveryForm(String header, int seconds) {
    assertEquals(seconds, ReplicationLevel.of("all", header).orElseThrow().patience().toSeconds());
  }

  @Test
  void soIsReturn() {
    assertTrue(Preferences.minimal(List.of("wait=1", "return = \"minimal\"")));
    assertFalse(Preferences.minimal(List.of("return=representation, return=minimal")));
  }
}
