package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Entry;
import io.parley.client.Receipt;
import io.parley.client.Receipts;
import io.parley.client.TrustPolicy;
import io.parley.client.VerifiedEntry;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Receipts from three nodes, whether they are real or in memory. */
public interface ReceiptsContract extends StreamsContract {
  @Test
  default void aReceiptFromAnotherNodeProvesTheWholeEntry() {
    AppendOptions options = AppendOptions.DEFAULT.withKey("köln").withSource(name("till"), 7);
    Appended id = client("n1").stream(name("proved")).append("grüß\r\ndich", TEXT, options);
    Receipts receipts = client("n2").receipts().withWitnesses(2);
    Receipt receipt = receipts.fetch(id);
    TrustPolicy policy = receipts.suggestedPolicy();

    VerifiedEntry verified = Receipt.parse(receipt.toString()).verify(policy);
    Entry proved = verified.entry().orElseThrow();
    Entry stored = client("n1").log().entry(id).orElseThrow();
    assertEquals(id, proved.id());
    assertEquals("grüß\r\ndich", proved.as(TEXT));
    assertEquals(Optional.of("köln"), proved.key());
    assertEquals(user(), proved.writer());
    assertEquals(stored.identity(), proved.identity());
    assertEquals(Optional.empty(), proved.copyOf());
    assertEquals(2, verified.witnesses().size());

    VerifiedEntry header = receipts.withoutPayload().fetch(stored).verify(policy);
    assertEquals(name("proved"), header.stream());
    assertEquals(Optional.empty(), header.entry());
    assertEquals(id, receipts.fetch(id.origin(), id.sequence()).verify(policy).id());
  }
}
