package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.ArabicDigits;
import io.parley.api.text.Json;
import io.parley.app.view.SampleCopy;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.persistence.query.LogPage;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import java.net.URLDecoder;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryJsonTest {
  private final LocalNode node = new LocalNetwork(1_700_000_000_000_000L, 1).join("n1");

  private Entry append(String copyOf) {
    EntryAttributes attributes = new EntryAttributes(null, null, null, null, copyOf);
    return node.write(
        batch -> batch.append(new NewEntry("s", "text/plain", new byte[1], attributes)));
  }

  private static String json(Entry entry) {
    return new String(EntryJson.of(entry, false, Json.object()), UTF_8);
  }

  @Test
  void aCursorIsTheSameInEveryLocale() {
    LogPage page = new LogPage(List.of(append(null)), true);
    String wanted = new String(EntryJson.list(page, false), UTF_8);
    ArabicDigits.during(() -> assertEquals(wanted, new String(EntryJson.list(page, false), UTF_8)));
  }

  @Test
  void onlyACopyNamesItsOriginal() {
    String original = "n1~0000000000000001/7";
    Entry copy = append(original);
    assertTrue(json(copy).contains("\"copyOf\":\"" + original + "\""));
    assertEquals(original, URLDecoder.decode(PayloadHeaders.of(copy).get("Parley-Copy-Of"), UTF_8));
    assertFalse(json(append(null)).contains("copyOf"));
  }

  @Test
  void aCopyNamesItsSiteEvenIfItsProofIsUnreadable() {
    Entry copy =
        node.write(
            batch ->
                batch.append(
                    new NewEntry("s", "a/b", new byte[1], SampleCopy.from("berlin", null))));
    assertTrue(
        json(copy)
            .contains(
                "\"from\":{\"site\":\"berlin\",\"origin\":\""
                    + SampleCopy.ORIGIN
                    + "\",\"sequence\":41,"),
        json(copy));
    assertEquals("berlin", PayloadHeaders.of(copy).get("Parley-From-Site"));
    assertFalse(json(append(null)).contains("from"));
    assertFalse(PayloadHeaders.of(append(null)).containsKey("Parley-From-Site"));
  }
}
