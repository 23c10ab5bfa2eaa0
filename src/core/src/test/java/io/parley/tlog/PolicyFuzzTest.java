package io.parley.tlog;

import static io.parley.tlog.Failures.unlessRefused;
import static io.parley.tlog.VectorLog.HEAD;
import static io.parley.tlog.VectorLog.LOG;
import static io.parley.tlog.VectorLog.note;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** Fuzzes policies. Each is refused with a reason, or trusts no more than it says. */
class PolicyFuzzTest {
  private static final SignedNote UNWITNESSED = note(HEAD, LOG);

  @FuzzTest
  void policiesAreReadOrRefused(byte[] input) {
    String text = new String(input, UTF_8);
    unlessRefused(() -> Policy.parse(text).verify(UNWITNESSED))
        .ifPresent(
            signed -> {
              assertTrue(text.contains(signed.key().toString()));
              assertTrue(text.contains("none"));
            });
  }
}
