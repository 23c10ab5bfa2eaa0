package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolVersionsTest {
  @ParameterizedTest
  @CsvSource({"2,3, 2,3, 3", "2,3, 2,2, 2", "2,3, 3,9, 3", "1,1, 1,5, 1", "2,3, 4,5,", "2,2, 3,3,"})
  void theHighestThatBothKnowIsSpoken(int a, int b, int c, int d, Integer common) {
    ProtocolVersions one = new ProtocolVersions(a, b);
    ProtocolVersions other = new ProtocolVersions(c, d);
    OptionalInt want = common == null ? OptionalInt.empty() : OptionalInt.of(common);
    assertEquals(want, one.common(other));
    assertEquals(want, other.common(one));
  }

  @Test
  void whatANodeStatesIsReadAsItIs() {
    ProtocolVersions versions = new ProtocolVersions(4, 18);
    assertEquals(versions, ProtocolVersions.stated(versions.text()));
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"3", "3-2", "0-3", "2-99999999999", "two-three", " 2-3"})
  void whoStatesNothingThatCanBeReadSpeaksWhatNodesSpokeBeforeTheyStatedIt(String text) {
    assertEquals(new ProtocolVersions(2, 2), ProtocolVersions.stated(text));
  }

  @Test
  void anEmptyRangeIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> new ProtocolVersions(3, 2));
    assertThrows(IllegalArgumentException.class, () -> new ProtocolVersions(0, 2));
  }
}
