package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.parley.Program;
import io.parley.it.support.Admin;
import io.parley.text.Utf8;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.SignedNote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** URLs, logins, TLS and retries. */
@NullMarked
class AuditConnectionTest extends AuditFixture {
  @BeforeEach
  void writeLog() {
    log.growTo(5, "a");
  }

  @Test
  void aNodeIsFoundByAnyOfItsUrls() {
    for (String path :
        List.of(
            "",
            "/",
            "/parley",
            "/parley/#/log",
            "/parley/index.html",
            "/parley/api/v1",
            "/parley/api/v1/tlog/")) {
      audit(node.url() + path).expect(0, "ok " + log.name);
    }
  }

  @Test
  void aWrongUrlIsExplained() {
    audit(node.url() + "/other").expect(3, "found no signed log");
    audit(node.url().substring("http://".length())).expect(2, "starts with http://");
    audit(node.url() + "/a b").expect(2, "the URL is invalid");
    node.next(
        "",
        MockNode.response(200, "<html>"),
        MockNode.response(302, "", "Location", node.url() + "/login"),
        MockNode.response(404, ""));
    audit(node.url()).expect(3, "not a list of logs");
    audit(node.url()).expect(3, "/login is not followed");
    audit(node.url() + "/parley/api/v1").expect(3, "not found; check the URL");
  }

  @Test
  void secretsComeFromFilesOrTheEnvironment() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), Utf8.BOM + "sesame\r\n");
    node.authorization = Admin.basic("ann", "sesame");
    audit(node.url()).expect(3, "HTTP 401: Log in", "--user");
    audit(node.url(), "--user", "ann", "--password-file", secret).expect(0);
    Run.in(Map.of("PARLEY_PASSWORD", "sesame"), false, arguments(node.url()), "-u", "ann")
        .expect(0);
    audit(node.url(), "--user", "ann").expect(2, "PARLEY_PASSWORD");
    node.authorization = "Bearer sesame";
    audit(node.url(), "--token-file", secret).expect(0);
    audit(node.url(), "--token-file", policy).expect(2, "several lines");
  }

  @Test
  void aPasswordIsNoArgument() {
    audit(node.url(), "--password", "sesame").expect(2, "--password-file");
    for (Run run :
        List.of(
            audit(node.url(), "-u", "ann:sesame"),
            audit(node.url().replace("//", "//ann:sesame@")))) {
      assertFalse(run.expect(2, "--password-file").err().contains("sesame"));
    }
    assertEquals(List.of(), List.copyOf(node.requests));
  }

  @Test
  void aPrivateAuthorityIsTrustedWhenNamed() throws Exception {
    List<String> keytool =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    keytool.addAll(
        List.of(
            "-genkeypair -keyalg EC -dname CN=node -ext san=ip:127.0.0.1 -keystore keys -storepass secret"
                .split(" ", -1)));
    Program.output(folder, keytool.toArray(String[]::new));
    KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    byte[] der = store.getCertificate("mykey").getEncoded();
    String pem =
        Utf8.BOM
            + "-----BEGIN CERTIFICATE-----\r\n"
            + Base64.getMimeEncoder().encodeToString(der)
            + "\r\n-----END CERTIFICATE-----\r\n";
    try (MockNode secure = new MockNode(node.folder, server)) {
      audit(secure.url()).expect(3, "--cacert");
      audit(secure.url(), "--cacert", Files.write(folder.resolve("ca.der"), der)).expect(0);
      audit(secure.url(), "--cacert", Files.writeString(folder.resolve("ca.pem"), pem)).expect(0);
      audit(secure.url(), "--cacert", policy).expect(2, "want certificates");
      // The commands for the API use another HTTP client.
      Run.of("views", "--url", secure.url()).expect(3, "--cacert");
      secure.authorization = "another login";
      Run.of("views", "--url", secure.url(), "--cacert", folder.resolve("ca.pem"))
          .expect(3, "needs a login");
    }
  }

  @Test
  void busyAndBrokenResponsesAreRetriedWithinTheLimit() {
    String tile = "/" + log.origin + "/tile/0/000.p/5";
    node.next(tile, MockNode.response(429, "{\"detail\":\"Slow down\"}", "Retry-After", "3600"));
    audit(node.url()).expect(3, "UNAVAILABLE", "429: Slow down", "--retry");
    node.next(
        tile,
        MockNode.response(429, "", "Retry-After", "0"),
        MockNode.response(503, ""),
        exchange -> {
          exchange.sendResponseHeaders(200, 160);
          exchange.getResponseBody().write(new byte[32]);
          exchange.getResponseBody().flush();
          throw new IOException("broken off");
        });
    audit(node.url(), "--retry", "10m").expect(0);
    assertEquals(5, Collections.frequency(node.requests, MockNode.LIST + tile));
  }

  @Test
  void aServerThatDoesNotRespondTimesOut() throws IOException {
    try (ServerSocket mute = new ServerSocket()) {
      mute.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      audit("http://127.0.0.1:" + mute.getLocalPort(), "--timeout", "50ms").expect(3, "timed out");
    }
    audit(node.url(), "--timeout", "5").expect(2, "want a duration");
  }

  @Test
  void cosignaturesAreAwaited() {
    HttpHandler alone = MockNode.response(200, log.head(false).toString());
    node.next("/" + log.origin + "/checkpoint", alone, alone, alone);
    audit(node.url(), "--retry", "0s").expect(7, "UNWITNESSED", "too few witnesses", "0 of 1 logs");
    audit(node.url(), "--retry", "10m").expect(0, "witnesses: 1");
  }

  @Test
  void missingCosignaturesHideNoForgery() {
    String alone = log.head(false).toString();
    log.write("checkpoint", alone.getBytes(UTF_8));
    audit(node.url(), "--retry", "0s").expect(7, "UNWITNESSED");

    SampleLog fork = new SampleLog(folder.resolve("fork"), 1).growTo(1000, "forged");
    fork.write("checkpoint", fork.head(false).toString().getBytes(UTF_8));
    audit(fork.folder, "--retry", "0s").expect(1, "CONTRADICTION");

    fork.write("tile/entries/000", new byte[] {0, 1, 2});
    audit(fork.folder, "--retry", "0s", "--forget", log.name).expect(1, "FAILED", "entries/000");
  }

  @Test
  void aWrongCosignatureIsAForgery() {
    NoteSignature earlier = log.head(true).signatures().get(1);
    SignedNote head = log.growTo(1000, "a").head(false);
    SignedNote forged = new SignedNote(head.text(), List.of(head.signatures().get(0), earlier));
    log.write("checkpoint", forged.toString().getBytes(UTF_8));
    audit(node.url(), "--retry", "0s").expect(1, "FAILED", "invalid signature");
  }
}
