package io.parley.client.cdi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Parley;
import io.parley.client.UnreliableNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client that an application's configuration describes. */
class ConfiguredParleyTest {
  private static Parley connect(UnreliableNode node, String level) {
    return connect(node, Map.of("parley.client.level", level));
  }

  private static Parley connect(UnreliableNode node, Map<String, String> settings) {
    Map<String, String> values = new HashMap<>(settings);
    values.put("parley.client.nodes", node.uri().toString());
    values.put("parley.client.user", "test");
    values.put("parley.client.password", "test");
    return connect(values);
  }

  static Parley connect(Map<String, String> values) {
    return ConfiguredParley.connect(
        (Config)
            Proxy.newProxyInstance(
                Config.class.getClassLoader(),
                new Class<?>[] {Config.class},
                (self, method, arguments) ->
                    Optional.ofNullable(values.get((String) arguments[0]))));
  }

  @Test
  void settingsAreReadAsPeopleTypeThem() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley =
            connect(node, Map.of("parley.client.level", "ALL ", "parley.client.timeout", "10m"))) {
      parley.counter("x").add(1);
      assertEquals(List.of("all wait=10"), node.levels());
      for (String wrong : List.of("soon", "2h")) {
        String error =
            assertThrows(
                    IllegalArgumentException.class,
                    () -> connect(node, Map.of("parley.client.timeout", wrong)))
                .getMessage();
        assertTrue(error.startsWith("parley.client.timeout: got"), error);
      }
    }
  }

  @Test
  void aPasswordFileInUtf16IsReportedAsSuch(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "secret", StandardCharsets.UTF_16);
    try (UnreliableNode node = new UnreliableNode(1, 0)) {
      String error =
          assertThrows(
                  UncheckedIOException.class,
                  () -> connect(node, Map.of("parley.client.password-file", file.toString())))
              .getMessage();
      assertTrue(error.contains("UTF-16"), error);
    }
  }

  @Test
  void writesAskForTheConfiguredLevel() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node, "majority")) {
      parley.counter("x").add(1);
      assertEquals(List.of("majority wait=10"), node.levels());
      String error =
          assertThrows(IllegalArgumentException.class, () -> connect(node, "most")).getMessage();
      assertTrue(error.startsWith("parley.client.level: got \"most\""), error);
    }
  }
}
