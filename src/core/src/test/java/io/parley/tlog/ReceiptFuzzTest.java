package io.parley.tlog;

import static io.parley.tlog.Failures.unlessRefused;
import static io.parley.tlog.VectorLog.LEAVES;
import static io.parley.tlog.VectorLog.PAYLOADS;
import static io.parley.tlog.VectorLog.POLICY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Base64;

/** Fuzzes receipts. Each is refused with a reason, or proves what the log holds. */
class ReceiptFuzzTest {
  private static final String VALID = VectorLog.receipt();

  @FuzzTest
  void onlyLoggedEntriesVerify(byte[] input) {
    check(new String(input, UTF_8));
    // Few mutations of the text get through base64.
    check(VALID.replaceFirst("extra .*", "extra " + Base64.getEncoder().encodeToString(input)));
  }

  private static void check(String text) {
    unlessRefused(() -> Receipt.parse(text))
        .ifPresent(
            receipt -> {
              assertEquals(receipt.toString(), Receipt.parse(receipt.toString()).toString());
              unlessRefused(receipt::leaf)
                  .flatMap(leaf -> unlessRefused(() -> receipt.verify(POLICY)))
                  .ifPresent(ReceiptFuzzTest::assertLogged);
            });
  }

  private static void assertLogged(ProvedEntry proved) {
    int index = (int) proved.leaf().sequence();
    assertEquals(Leaf.decode(LEAVES.get(index)), proved.leaf());
    assertNull(proved.writer());
    if (proved.payload() != null) {
      assertEquals(PAYLOADS.get(index), new String(proved.payload(), UTF_8));
    }
  }
}
