package io.parley.client.cdi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.parley.client.Parley;
import io.parley.client.ParleyException;
import io.parley.identity.IssuedChain;
import io.parley.identity.PrivateFile;
import io.parley.identity.ServerKeyStore;
import io.parley.text.Utf8;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application trusts a node's own authority by naming its file. */
@NullMarked
class AuthoritiesSettingTest {
  @TempDir Path folder;

  private static Parley connect(int port, Path authorities, String timeout) {
    return ConfiguredParleyTest.connect(
        Map.of(
            "parley.client.nodes",
            "https://127.0.0.1:" + port,
            "parley.client.token",
            "token",
            "parley.client.timeout",
            timeout,
            "parley.client.authorities",
            authorities.toString()));
  }

  private HttpsServer node() throws Exception {
    new PrivateFile("secret", folder.resolve("secret"), 100)
        .create("the secret of the shop's certificates");
    Path store = folder.resolve("https.p12");
    assertTrue(new ServerKeyStore(store, InstantSource.system(), "127.0.0.1").update());
    char[] password = "parley".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(KeyStore.getInstance(store.toFile(), password), password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return server;
  }

  @Test
  void onlyTheAuthoritiesOfTheFileAreTrusted() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    HttpsServer node = node();
    node.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          // The client would take a bare 403 for a server that is starting, and wait for it.
          exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
          exchange.sendResponseHeaders(403, 0);
          exchange
              .getResponseBody()
              .write("{\"type\":\"urn:parley:problem:forbidden\"}".getBytes(UTF_8));
          exchange.close();
        });
    node.start();
    try {
      int port = node.getAddress().getPort();
      Path own = folder.resolve("ca.pem");
      Path other = new IssuedChain("EC").write(folder.resolve("other.pem"), "stranger");
      // The file of an earlier release has a second authority, which may come first.
      Path both =
          Files.writeString(
              folder.resolve("both.pem"),
              (Utf8.BOM + Files.readString(other) + Files.readString(own)).replace("\n", "\r\n"));
      for (Path file : new Path[] {other, own, both}) {
        requests.set(0);
        try (Parley parley = connect(port, file, file.equals(other) ? "1s" : "1m")) {
          assertThrows(ParleyException.class, () -> parley.counter("x").add(1));
        }
        assertEquals(!file.equals(other), requests.get() > 0, file::toString);
      }
    } finally {
      node.stop(0);
    }
  }

  @Test
  void aFileWithoutCertificatesIsRefusedAtOnce() {
    String message =
        assertThrows(IllegalArgumentException.class, () -> connect(1, Path.of("LICENSE"), "1s"))
            .getMessage();
    assertTrue(message.startsWith("parley.client.authorities: want PEM"), message);
  }
}
