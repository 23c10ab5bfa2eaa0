package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.identity.ClusterSecret;
import io.parley.identity.MemberIdentity;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.Eventually;
import io.parley.it.support.KeyedClient;
import io.parley.it.support.LogEntry;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members without the cluster's secret cannot join. The secret can change while the cluster runs.
 */
@Tag(Tier.DEFAULT)
class SecretIT extends ClusterTest {
  private static double changes(Server server) {
    return new CheckpointClient(server).metrics().get("parley_credential_changes");
  }

  /** Gives one node after the other these lines. After each, its writes reach all. */
  private void change(String... lines) throws IOException {
    for (Server server : cluster.servers()) {
      double before = changes(server);
      replace(Server.secretOf(server.name()), lines);
      eventually(server + " has the change", () -> changes(server), now -> now > before);
      String value = UUID.randomUUID().toString();
      server.client().put("secret", value);
      for (Server other : cluster.without(server)) {
        eventually(
            other + " hears " + server,
            () -> other.client().register("secret").orElse(""),
            value::equals);
      }
    }
  }

  private static void replace(Path file, String... lines) throws IOException {
    Path next = file.resolveSibling("secret.next");
    Files.writeString(next, String.join("\n", lines), StandardCharsets.US_ASCII);
    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  private int memberPort(int index) {
    return Ports.of(cluster.server(index).name(), "hazelcast");
  }

  @Test
  @Tag(Tier.FULL)
  void itIsChangedWhileWritesGoOnAndTheOldOneIsWorthNothing() throws Exception {
    String old = Files.readString(Server.secret()).strip();
    String next = UUID.randomUUID() + "-" + UUID.randomUUID();
    List<KeyedClient> clients = new ArrayList<>();
    for (Server server : cluster.servers()) {
      KeyedClient client = new KeyedClient(server.client(), "secret." + server.name());
      client.start();
      clients.add(client);
    }
    change(old, next);
    change(next, old);
    change(next);
    replace(Server.secret(), next); // for the members of later tests
    int written = clients.stream().mapToInt(KeyedClient::written).sum();
    eventually(
        "writes go on",
        () -> clients.stream().mapToInt(KeyedClient::written).sum(),
        now -> now > written + 100);
    for (KeyedClient client : clients) {
      client.end();
    }
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      List<LogEntry> log = each.client().entries();
      clients.forEach(client -> client.check(log));
    }
    assertEquals(0, clients.stream().mapToInt(KeyedClient::errors).sum(), "refused writes");

    // This member accepts the servers, so any refusal comes from them.
    MemberIdentity late =
        MemberIdentity.ofSecrets(
            "n9",
            () -> List.of(ClusterSecret.of(old), ClusterSecret.of(next)),
            InstantSource.system());
    for (int i = 0; i < 3; i++) {
      int port = memberPort(i);
      assertThrows(
          IOException.class,
          () -> {
            try (Socket socket =
                late.context()
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), port)) {
              socket.getOutputStream().write(1);
              if (socket.getInputStream().read() < 0) {
                throw new IOException("closed");
              }
            }
          });
    }
  }

  /** The protocol, objects that open a port when they are read, and a packet of 1.9 GB. */
  @Test
  void whoDoesNotSpeakTlsGetsNothing() throws Exception {
    int opened = Ports.reserved();
    byte[] opener = PortOpener.bytes(opened);
    for (int i = 0; i < 3; i++) {
      Server server = cluster.server(i);
      double before = refused(server);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), memberPort(i))) {
        socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
        int answer = 0;
        try {
          socket.getOutputStream().write("HZC".getBytes(StandardCharsets.US_ASCII));
          socket.getOutputStream().write(IntruderIT.packets(IntruderIT.heapData(opener)));
          socket.getOutputStream().write(new byte[] {4, 0, 0, 0, 0, 0, 0, 0x71, 0x3f, -1, -1});
          answer = socket.getInputStream().readAllBytes().length;
        } catch (SocketException e) {
          // The server closed the connection before we sent everything.
        }
        assertTrue(answer < 20, "bytes: " + answer + ", want an alert at most");
      }
      eventually(server + " counts it", () -> refused(server), count -> count > before);
      assertThrows(
          ConnectException.class,
          () -> new Socket(InetAddress.getLoopbackAddress(), opened).close(),
          server + " has read an object");
    }
    cluster.awaitEqual();
  }

  @Test
  void olderVersionsOfTlsAreRefusedBeforeACertificateIsShown() throws Exception {
    for (int i = 0; i < 3; i++) {
      try (SSLSocket socket =
          (SSLSocket)
              SSLSocketFactory.getDefault()
                  .createSocket(InetAddress.getLoopbackAddress(), memberPort(i))) {
        socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        IOException refused = assertThrows(IOException.class, socket::startHandshake);
        assertFalse(refused.getCause() instanceof CertificateException, refused::toString);
      }
    }
  }

  private static double refused(Server server) {
    return new CheckpointClient(server).metrics().get("parley_connections_refused");
  }
}
