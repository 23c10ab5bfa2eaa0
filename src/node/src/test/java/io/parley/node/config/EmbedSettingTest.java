package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The setting goes into a content security policy, so it takes nothing but origins. */
@NullMarked
class EmbedSettingTest {
  private static final String NAME = "parley.http.embed";

  private static List<String> read(String value) {
    return Settings.read(key -> key.equals(NAME) ? Optional.of(value) : Optional.empty(), "n1")
        .get(AccessSettings.EMBED);
  }

  @Test
  void originsMayHavePorts() {
    assertEquals(
        List.of("http://localhost:3000", "https://app.example.org"),
        read("https://App.example.org, http://localhost:3000"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*",
        "https:",
        "example.org",
        "https://example.org/a",
        "https://example.org;sandbox"
      })
  void anythingElseIsRefused(String value) {
    String message =
        String.valueOf(assertThrows(RuntimeException.class, () -> read(value)).getMessage());
    assertTrue(message.contains(NAME) && message.contains("origins"), message);
  }
}
