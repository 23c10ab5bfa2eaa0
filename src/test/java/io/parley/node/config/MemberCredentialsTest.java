package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.identity.CertificateFiles;
import io.parley.identity.MemberIdentity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberCredentialsTest {
  private static final String SECRET = "0123456789abcdefghijklmnopqrstuvwxyz";

  private static MemberIdentity identity(Map<String, String> values) {
    Settings settings = Settings.read(name -> Optional.ofNullable(values.get(name)), "n1");
    return MemberCredentials.identity(settings, InstantSource.system());
  }

  private static String refusal(Map<String, String> values) {
    return assertThrows(IllegalArgumentException.class, () -> identity(values)).getMessage();
  }

  @Test
  void withoutASecretANodeStartsOnLoopbackAlone() {
    assertNull(identity(Map.of("parley.hazelcast.bind", "127.0.0.1")));
    assertEquals(
        "parley.cluster.secret-file: got nothing, want a file with the cluster's secret; without"
            + " one parley.hazelcast.bind must be of loopback, and is 192.0.2.7",
        refusal(Map.of("parley.hazelcast.bind", "192.0.2.7")));
    assertNotNull(
        identity(Map.of("parley.hazelcast.bind", "192.0.2.7", "parley.cluster.secret", SECRET)));
  }

  @Test
  void aCertificateOfOnesOwnNeedsAllThreeFilesAndTheNodesName(@TempDir Path folder)
      throws Exception {
    new CertificateFiles(folder, SECRET).identity("n1");
    Map<String, String> values = new HashMap<>();
    values.put("parley.cluster.certificate", folder.resolve("n1.pem").toString());
    values.put("parley.cluster.key", folder.resolve("n1.key").toString());
    assertTrue(refusal(values).endsWith("want all three"), refusal(values));
    values.put("parley.cluster.authorities", folder.resolve("authorities.pem").toString());
    assertNotNull(identity(values));
    values.put(MemberSettings.NODE_ID.name(), "n2");
    assertTrue(refusal(values).contains("n2"), refusal(values));
  }

  /** WildFly also accepts settings after its main class. */
  @Test
  void aSecretOnTheCommandLineIsRefusedAndNotShown() {
    String command = System.getProperty("sun.java.command", "");
    System.setProperty("sun.java.command", command + " -Dparley.cluster.secret=" + SECRET);
    try {
      assertEquals(
          "parley.cluster.secret: is on the command line, where every user of this machine sees it;"
              + " want parley.cluster.secret-file",
          refusal(Map.of("parley.cluster.secret", SECRET)));
    } finally {
      System.setProperty("sun.java.command", command);
    }
  }
}
