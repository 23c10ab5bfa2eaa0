package io.parley.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.parley.app.sink.service.SinkSettings;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.service.link.HttpTransport;
import io.parley.identity.PrivateFile;
import io.parley.node.config.Settings;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.impl.InMemoryDnsResolver;
import org.apache.hc.core5.ssl.SSLContexts;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every server and proxy here is a mock on loopback, and no proxy connects onward. */
@Timeout(60)
class HttpCallsTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final String LOGIN = "shop:pä:ss";
  private static final String BASIC =
      "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8));
  private static final String CHALLENGE = "407 Login\r\nProxy-Authenticate: Basic realm=\"p\"";

  /** More than the buffers of two sockets hold. */
  private static final int LARGE = 16 << 20;

  private final InetAddress loopback = InetAddress.getLoopbackAddress();
  private final List<Closeable> open = new ArrayList<>();
  private final List<String> heads = new CopyOnWriteArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws IOException {
    for (Closeable one : open) {
      one.close();
    }
  }

  private <T extends Closeable> T closing(T resource) {
    open.add(resource);
    return resource;
  }

  private String serve(UnaryOperator<String> status) throws IOException {
    ServerSocket server = closing(new ServerSocket(0, 5, loopback));
    serve(server, status);
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Responds to a request's head, and closes the connection without reading the body. */
  private void serve(ServerSocket server, UnaryOperator<String> status) {
    Runnable loop =
        () -> {
          while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
              String head = head(socket.getInputStream());
              heads.add(head);
              String response =
                  "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: 2\r\n\r\nno"
                      .formatted(status.apply(head));
              socket.getOutputStream().write(response.getBytes(ISO_8859_1));
            } catch (IOException e) {
              // The client has given up, or the test has ended.
            }
          }
        };
    new Thread(loop).start();
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int read = in.read(); read >= 0; read = in.read()) {
      if (head.append((char) read).indexOf("\r\n\r\n") >= 0) {
        break;
      }
    }
    return head.toString();
  }

  private HttpCalls calls(HttpProxy proxy) {
    return closing(new HttpCalls(Thread::new, null, proxy));
  }

  private static int post(HttpCalls calls, String url, int bytes, Duration timeout)
      throws IOException {
    return calls.post(URI.create(url), Map.of(), new byte[bytes], timeout, 100).status();
  }

  @Test
  void aRefusalCountsAlthoughTheServerClosesBeforeTheBodyIsSent() throws IOException {
    String url = "http://" + serve(head -> "413 Too large");
    assertEquals(413, post(calls(HttpProxy.SYSTEM), url, LARGE, LONG));
  }

  @Test
  void suchARefusalAlsoCountsOverTls() throws Exception {
    SSLContext tls = selfSigned();
    ServerSocket server = closing(tls.getServerSocketFactory().createServerSocket(0, 5, loopback));
    serve(server, head -> "413 Too large");
    HttpCalls calls = closing(new HttpCalls(Thread::new, tls, HttpProxy.SYSTEM));
    assertEquals(413, post(calls, "https://127.0.0.1:" + server.getLocalPort(), LARGE, LONG));
  }

  private static SSLContext selfSigned() throws Exception {
    KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
    X500Name name = new X500Name("CN=mock");
    Date until = Date.from(Instant.now().plusSeconds(3600));
    GeneralNames address = new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
    Certificate certificate =
        new JcaX509CertificateConverter()
            .getCertificate(
                new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(Instant.EPOCH),
                        until,
                        name,
                        keys.getPublic())
                    .addExtension(Extension.subjectAlternativeName, false, address)
                    .build(
                        new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("mock", keys.getPrivate(), new char[0], new Certificate[] {certificate});
    return SSLContexts.custom()
        .loadKeyMaterial(store, new char[0])
        .loadTrustMaterial(store, null)
        .build();
  }

  @Test
  void aSuccessDoesNotCountBeforeTheBodyIsSent() throws IOException {
    String url = "http://" + serve(head -> "200 OK");
    assertThrows(IOException.class, () -> post(calls(HttpProxy.SYSTEM), url, LARGE, LONG));
  }

  /** Returns a client for which the first address of two.test is silent. */
  private HttpCalls withSilentAddress(ServerSocket silent) throws IOException {
    InetAddress second = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    try {
      serve(closing(new ServerSocket(silent.getLocalPort(), 5, second)), head -> "200 OK");
    } catch (BindException e) {
      abort("this machine has only one loopback address");
    }
    try {
      // A socket whose backlog is full ignores further attempts to connect.
      for (int i = 0; i < 10; i++) {
        closing(new Socket()).connect(silent.getLocalSocketAddress(), 100);
      }
    } catch (SocketTimeoutException e) {
      InMemoryDnsResolver resolver = new InMemoryDnsResolver();
      resolver.add("two.test", loopback, second);
      return closing(new HttpCalls(Thread::new, null, HttpProxy.SYSTEM, resolver));
    }
    return abort("this machine does not limit a backlog");
  }

  @Test
  void aSilentAddressLeavesTimeForTheNext() throws IOException {
    ServerSocket silent = closing(new ServerSocket(0, 1, loopback));
    String url = "http://two.test:" + silent.getLocalPort();
    assertEquals(200, post(withSilentAddress(silent), url, 0, Duration.ofSeconds(4)));
  }

  @Test
  void aCallWithTimeForOneAddressIsFollowedByOneThatBeginsWithTheNext() throws IOException {
    ServerSocket silent = closing(new ServerSocket(0, 1, loopback));
    String url = "http://two.test:" + silent.getLocalPort();
    HttpCalls calls = withSilentAddress(silent);
    assertThrows(IOException.class, () -> post(calls, url, 0, Duration.ofMillis(500)));
    assertEquals(200, post(calls, url, 0, Duration.ofMillis(950)));
  }

  private static Settings settings(Map<String, String> values) {
    return Settings.read(name -> Optional.ofNullable(values.get(name)), "a");
  }

  private String loginFile(String line) throws IOException {
    Path file = folder.resolve("login");
    Files.deleteIfExists(file);
    new PrivateFile("login", file, 100).create(line);
    return file.toString();
  }

  private HttpCalls webhookCalls(String proxy) throws IOException {
    Map<String, String> values =
        Map.of(
            "parley.sinks.proxy",
            "http://" + proxy,
            "parley.sinks.proxy-login-file",
            loginFile(LOGIN));
    return calls(SinkSettings.proxy(settings(values)));
  }

  @Test
  void aWebhooksProxyGetsTheLoginThatItsFileHasNow() throws IOException {
    HttpCalls calls = webhookCalls(serve(head -> head.contains(BASIC) ? "200 OK" : CHALLENGE));
    String url = "http://" + serve(head -> "500 Not through the proxy");
    assertEquals(200, post(calls, url, 0, LONG));
    for (String line : List.of("shop:hunter2", "hunter2")) {
      loginFile(line);
      String message =
          assertThrows(IOException.class, () -> post(calls, url, 0, LONG)).getMessage();
      assertTrue(message.contains("parley.sinks.proxy-login-file"), message);
      assertFalse(message.contains("hunter2"), message);
    }
  }

  @Test
  void aServerThatAsksForALoginDoesNotGetTheProxys() throws IOException {
    HttpCalls calls =
        webhookCalls(serve(head -> "401 Login\r\nWWW-Authenticate: Basic realm=\"s\""));
    assertEquals(401, post(calls, "http://" + serve(head -> "500 Not through the proxy"), 0, LONG));
    assertEquals(1, heads.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLinkLogsInAtItsProxyAndNamesItsRefusal(boolean login) throws IOException {
    Map<String, String> values = new HashMap<>();
    values.put("parley.link.url", "https://" + serve(head -> "500 Not through the proxy"));
    values.put(
        "parley.link.proxy",
        "http://" + serve(head -> head.contains(BASIC) ? "403 No" : CHALLENGE));
    if (login) {
      values.put("parley.link.proxy-login-file", loginFile(LOGIN));
    }
    HttpTransport link = closing(new HttpTransport(settings(values), Thread::new));
    Secret secret = new Secret("york", "a".repeat(43));
    String message =
        assertThrows(LinkException.class, () -> link.post("push", secret, new byte[1]))
            .getMessage();
    assertTrue(
        message.endsWith(
            login
                ? "the proxy has refused to connect (status 403)"
                : "(status 407). See parley.link.proxy-login-file"),
        message);
  }
}
