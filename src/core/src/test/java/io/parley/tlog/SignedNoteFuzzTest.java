package io.parley.tlog;

import static io.parley.tlog.Failures.unlessRefused;
import static io.parley.tlog.VectorLog.HEAD;
import static io.parley.tlog.VectorLog.POLICY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;

/** Fuzzes notes. Each is refused with a reason, or has exactly one spelling. */
class SignedNoteFuzzTest {
  @FuzzTest
  void onlyTheSignedTextVerifies(byte[] input) {
    String text = new String(input, UTF_8);
    unlessRefused(() -> SignedNote.parse(text))
        .ifPresent(
            note -> {
              assertEquals(text, note.toString());
              unlessRefused(() -> POLICY.verify(note))
                  .ifPresent(signed -> assertEquals(HEAD.text(), note.text()));
            });
  }
}
