package io.parley.api.stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.text.Json;
import io.parley.api.text.JsonString;
import io.parley.api.text.JsonText;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class PayloadsLawsTest {

  @Provide
  Arbitrary<String> mediaTypes() {
    return Arbitraries.of(
        "application/json",
        "application/x+json; charset=utf-16",
        "text/plain",
        "text/plain; charset=us-ascii",
        "text/plain; charset=nonsense",
        "application/octet-stream",
        "not a media type");
  }

  @Provide
  Arbitrary<byte[]> payloads() {
    return Arbitraries.oneOf(
        Arbitraries.bytes().array(byte[].class),
        Arbitraries.strings().map(s -> s.getBytes(StandardCharsets.UTF_8)),
        Arbitraries.of(
                "{\"a\":[1,null]}", "\"\\ud800\"", "1" + "0".repeat(2000), "-0", "[".repeat(9999))
            .map(s -> s.getBytes(StandardCharsets.UTF_8)));
  }

  private static String shown(String mediaType, byte[] payload) {
    return new String(Payloads.field(mediaType, payload), StandardCharsets.UTF_8);
  }

  @Property
  void aPayloadIsShownInOneWayWhateverItClaimsToBe(
      @ForAll("mediaTypes") String mediaType, @ForAll("payloads") byte[] payload) {
    String field = shown(mediaType, payload);
    assertEquals(Optional.empty(), JsonText.fault("{" + field + "}"));
    assertEquals(-1, field.indexOf('\n'));
    if (field.startsWith("\"base64\":\"")) {
      String base64 = field.substring("\"base64\":\"".length(), field.length() - 1);
      assertArrayEquals(payload, Base64.getDecoder().decode(base64));
    } else {
      assertTrue(field.startsWith("\"json\":") || field.startsWith("\"text\":\""), field);
    }
  }

  @Example
  void whatIsNotWhatItClaimsToBeIsShownAsWhatItIs() {
    assertEquals(
        "\"json\":{\"a\": 1 }",
        shown("application/json", " {\"a\":\n1\r}\n".getBytes(StandardCharsets.UTF_8)));
    assertEquals("\"text\":\"{\"", shown("application/json", new byte[] {'{'}));
    assertEquals("\"base64\":\"/w==\"", shown("text/plain", new byte[] {-1}));
    assertEquals(
        "\"text\":\"ä\"", shown("text/plain;charset=iso-8859-1", new byte[] {(byte) 0xe4}));
    assertEquals("\"base64\":\"YQ==\"", shown("image/png", new byte[] {'a'}));
    assertEquals(
        "\"json\":\"é€\"",
        shown("application/json;charset=utf-16", "\"é€\"".getBytes(StandardCharsets.UTF_8)));
  }

  @Example
  void whateverIsStoredShowingItCostsABoundedMultipleOfItsBytes() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    int bytes = 262_143;
    for (String payload :
        List.of(
            "[" + "[],".repeat(bytes / 3 - 1) + "[]]",
            "[" + "{},".repeat(bytes / 3 - 1) + "{}]",
            "[" + "1,".repeat(bytes / 2 - 1) + "1]",
            "[" + "\"a\",".repeat(bytes / 4 - 1) + "\"a\"]",
            "\"" + "\\u0000".repeat(bytes / 6 - 1) + "\"",
            "\u0001".repeat(bytes))) {
      byte[] stored = payload.getBytes(StandardCharsets.UTF_8);
      shown("application/json", stored);
      long before = threads.getCurrentThreadAllocatedBytes();
      Payloads.field("application/json", stored);
      long cost = threads.getCurrentThreadAllocatedBytes() - before;
      assertTrue(cost < 64L * stored.length, payload.substring(0, 6) + " cost " + cost);
    }
  }

  @Property
  void anyTextIsAStringOfJsonThatReadsAsIt(@ForAll String text) {
    String json = new String(JsonString.of(text), StandardCharsets.UTF_8);
    assertEquals(
        text,
        ((jakarta.json.JsonString) Json.PROVIDER.createReader(new StringReader(json)).readValue())
            .getString());
  }

  @Example
  void anyNumberOfJsonIsShownAsItWasWritten() {
    for (String number :
        List.of(
            "1e99999999999999", "-1E-99999999999999", "9".repeat(5_000), "0.10", "-0", "1E+2")) {
      String value = "{\"a\":[" + number + ",{\"b\":" + number + "}]}";
      assertEquals(
          "\"json\":" + value, shown("application/json", value.getBytes(StandardCharsets.UTF_8)));
    }
  }
}
