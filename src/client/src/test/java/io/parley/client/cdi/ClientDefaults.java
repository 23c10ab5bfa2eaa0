package io.parley.client.cdi;

import io.parley.client.Connection;
import io.parley.client.Parley;
import io.parley.client.UnreliableNode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;

/** The settings that the client asks for, with their defaults, for checks outside this package. */
@NullMarked
public final class ClientDefaults {
  private ClientDefaults() {}

  /** Connects with only the settings that have no default, and so fails if another is required. */
  public static Map<String, String> read() throws IOException, ReflectiveOperationException {
    Map<String, String> defaults = new TreeMap<>();
    try (UnreliableNode node = new UnreliableNode(1, 0)) {
      Map<String, String> required =
          Map.of(
              "parley.client.nodes", node.uri().toString(),
              "parley.client.user", "test",
              "parley.client.password", "test");
      Config config =
          (Config)
              Proxy.newProxyInstance(
                  Config.class.getClassLoader(),
                  new Class<?>[] {Config.class},
                  (self, method, arguments) -> {
                    String name = (String) arguments[0];
                    defaults.put(name, "");
                    return Optional.ofNullable(required.get(name));
                  });
      try (Parley parley = ConfiguredParley.connect(config)) {
        parley.counter("x").add(1);
      }
      // A write that needs only one node names no level.
      defaults.replace("parley.client.level", node.levels().stream().findFirst().orElse("1"));
      Field timeout = Connection.class.getDeclaredField("timeout");
      timeout.setAccessible(true);
      defaults.replace("parley.client.timeout", timeout.get(Parley.at(node.uri())).toString());
    }
    return defaults;
  }
}
