package io.parley.client.cdi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Parley;
import io.parley.client.UnreliableNode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

/** The client that an application's configuration describes. */
class ConfiguredParleyTest {
  private static Parley connect(UnreliableNode node, String level) {
    Map<String, String> values =
        Map.of(
            "parley.client.nodes",
            node.uri().toString(),
            "parley.client.user",
            "test",
            "parley.client.password",
            "test",
            "parley.client.level",
            level);
    return ConfiguredParley.connect(
        (Config)
            Proxy.newProxyInstance(
                Config.class.getClassLoader(),
                new Class<?>[] {Config.class},
                (self, method, arguments) ->
                    Optional.ofNullable(values.get((String) arguments[0]))));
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
