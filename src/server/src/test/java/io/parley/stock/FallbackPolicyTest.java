package io.parley.stock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FallbackPolicyTest {
  @TempDir Path base;

  private final Map<String, String> settings = new HashMap<>();

  @BeforeEach
  void stockServer() throws IOException {
    write(
        "configuration/standalone.xml",
        """
        <datasource jndi-name="java:jboss/datasources/ExampleDS" pool-name="ExampleDS"/>
        <deployment name="parley.war" runtime-name="parley.war"/>
        """);
  }

  @Test
  void aSingleNodeOnAStockServerFallsBack() {
    settings.put("parley.node-id", "one");
    settings.put("parley.hazelcast.members", "");
    assertEquals(Optional.empty(), refusal());
  }

  @ParameterizedTest
  @CsvSource({
    "configuration/standalone.xml, <datasource jndi-name=\"java:/jdbc/parley\" enabled=\"false\"/>",
    "configuration/standalone.xml, <datasource jndi-name=\"java:jboss/datasources/ParleyDS\"/>",
    "configuration/standalone.xml, <datasource jndi-name=\"${name}\" pool-name=\"parley\"/>",
    "configuration/standalone.xml, <lookup name=\"java:/jdbc/parley\" lookup=\"java:/other\"/>",
    "configuration/other.xml, <datasource jndi-name=\"java:/jdbc/parley\"/>",
    "configuration/more.yml, jndi-name: java:/jdbc/parley",
    "deployments/late-ds.xml, <datasource jndi-name=\"java:/jdbc/parley\"/>"
  })
  void aConfiguredDatasourceIsNeverReplaced(String file, String text) throws IOException {
    write(file, text);
    write("data/parley.mv.db", "");
    assertRefused(base.resolve(file).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "parley.db.url",
        "parley.db.user",
        "parley.db.password",
        "parley.hazelcast.members",
        "parley.hazelcast.advertised",
        "parley.cluster.secret",
        "parley.cluster.secret-file",
        "parley.cluster.certificate"
      })
  void aDatabaseOrClusterSettingNeedsADatasource(String name) {
    settings.put(name, "confidential");
    assertRefused(name + " is set");
    assertRefused("server-config/wildfly/configure.sh");
    assertFalse(refusal().orElseThrow().contains("confidential"));
  }

  @Test
  void aNodeThatRanBeforeDoesNotStartEmpty() throws IOException {
    write("data/parley-admin-password", "");
    assertRefused("another database");
    write("data/parley.mv.db", "");
    assertEquals(Optional.empty(), refusal());
  }

  @Test
  void aConfigurationThatCannotBeCheckedIsRefused() throws IOException {
    Path file = base.resolve("configuration/standalone.xml");
    Files.delete(file);
    assertRefused("no configuration");
    Files.createDirectory(file);
    assertRefused("cannot be read");
  }

  private void assertRefused(String cause) {
    String refusal = refusal().orElseThrow();
    assertTrue(refusal.contains(cause), refusal);
  }

  private Optional<String> refusal() {
    return new FallbackPolicy(
            name -> Optional.ofNullable(settings.get(name)),
            base.resolve("configuration"),
            base.resolve("deployments"),
            base.resolve("data"))
        .refusal();
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(base.resolve(file).getParent());
    Files.writeString(base.resolve(file), text);
  }
}
