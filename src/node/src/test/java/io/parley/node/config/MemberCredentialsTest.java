package io.parley.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.identity.CertificateFiles;
import io.parley.identity.MemberIdentity;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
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
    for (String members : List.of("127.0.0.1:5702", "127.0.0.1:5701", "dns:localhost")) {
      assertEquals(
          "parley.cluster.secret-file: got nothing, want a file with the cluster's secret, because"
              + " parley.hazelcast.members is set. Make one with"
              + " (umask 077; openssl rand -base64 32 > FILE), and give it to all nodes",
          refusal(Map.of("parley.hazelcast.members", members)));
    }
    assertEquals(
        "parley.cluster.secret-file: got nothing, want a file with the cluster's secret; without"
            + " one parley.hazelcast.bind must be of loopback, and is 192.0.2.7",
        refusal(Map.of("parley.hazelcast.bind", "192.0.2.7")));
    assertNotNull(
        identity(Map.of("parley.hazelcast.bind", "192.0.2.7", "parley.cluster.secret", SECRET)));
  }

  @Test
  void aNodeWithoutSecretAndMembersTrustsNoOtherSuchNode() throws Exception {
    MemberIdentity one = identity(Map.of());
    handshake(one, one);
    assertThrows(SSLException.class, () -> handshake(identity(Map.of()), one));
  }

  private static void handshake(MemberIdentity caller, MemberIdentity node) throws SSLException {
    SSLEngine client = caller.context().createSSLEngine();
    SSLEngine server = node.context().createSSLEngine();
    client.setUseClientMode(true);
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    client.beginHandshake();
    ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
    ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
    for (int step = 0; step < 20; step++) {
      exchange(client, toClient, toServer);
      exchange(server, toServer, toClient);
    }
    assertNotNull(server.getSession().getPeerPrincipal());
  }

  private static void exchange(SSLEngine engine, ByteBuffer in, ByteBuffer out)
      throws SSLException {
    engine.wrap(ByteBuffer.allocate(0), out);
    engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
    in.compact();
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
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
