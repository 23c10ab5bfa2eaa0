package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Machine;
import io.parley.identity.CertificateFiles;
import io.parley.it.Tier;
import io.parley.it.api.Http2Calls;
import io.parley.it.server.Deployments;
import io.parley.it.server.NodeContainer;
import io.parley.it.server.Ports;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that root installs for another user, as {@code install.sh} and the service's unit do. */
@Tag(Tier.FULL)
class InstallIT {
  /** Payara binds these ports during configuration. */
  private static final List<Integer> PORTS = List.of(8181, 3700, 3820, 3920, 8686);

  private static final String PASSWORD = "of the administrator " + UUID.randomUUID();

  private static final Set<String> DATABASE_PASSWORDS = new HashSet<>();

  @TempDir private Path folder;

  private final int http = Ports.of("installed", "http");
  private final int https = Ports.of("installed", "https");
  private final int administration = Ports.of("installed", "management");

  private final HttpClient client =
      HttpClient.newBuilder()
          .sslContext(AnyServer.trusted())
          .connectTimeout(Eventually.DEADLINE)
          .build();

  @BeforeEach
  void rootAloneInstalls() throws Exception {
    Machine.assumeRootOnLinux();
    for (String tool : List.of("openssl", "runuser", "setsid")) {
      assumeTrue(!sh("command -v " + tool + " || true").isEmpty(), "there is no " + tool);
    }
    for (int port : PORTS) {
      assumeTrue(isFree(port), "a program has port " + port + ", which Payara takes for a moment");
    }
    // Let the node's user reach its own folder.
    sh("chmod 711 " + folder);
  }

  @AfterEach
  void stop() {
    ProcessHandle.allProcesses()
        .filter(one -> one.info().commandLine().orElse("").contains(folder + "/"))
        .forEach(ProcessHandle::destroyForcibly);
  }

  private static boolean isFree(int port) throws IOException {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return false;
    } catch (ConnectException e) {
      return true;
    }
  }

  /** Runs the commands and returns their output. They must succeed. */
  private static String sh(String commands) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder("sh", "-euc", commands).redirectErrorStream(true);
    // Any JVM that these commands start lives for only a minute or two.
    command
        .environment()
        .put(
            "JDK_JAVA_OPTIONS",
            "-XX:TieredStopAtLevel=1 " + String.join(" ", NodeContainer.SHORT_LIVED));
    Process process = command.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    return said.strip();
  }

  private void writeSettings() throws Exception {
    new CertificateFiles(folder, "an authority of the administrator's own").identity("n1");
    Files.writeString(folder.resolve("secret"), UUID.randomUUID() + "-" + UUID.randomUUID());
    Files.writeString(folder.resolve("password"), PASSWORD);
    Files.writeString(
        folder.resolve("parley.env"),
        """
        JAVA_HOME='%1$s'
        HTTP_ADDRESS='127.0.0.1'
        HTTP_PORT='%2$d'
        HTTPS_PORT='%3$d'
        HTTPS_CERTIFICATE='%4$s/n1.pem'
        HTTPS_KEY='%4$s/n1.key'
        ADMIN_PORT='%5$d'
        HTTP2='true'
        HEAP='512m'
        PARLEY_NODE_ID='installed'
        PARLEY_CLUSTER_SECRET_FILE='%4$s/secret'
        PARLEY_ADMIN_PASSWORD_FILE='%4$s/password'
        PARLEY_HAZELCAST_BIND='127.0.0.1'
        PARLEY_HAZELCAST_PORT='%6$d'
        PARLEY_HAZELCAST_MEMBERS='127.0.0.1:%6$d'
        PARLEY_DB_URL='jdbc:h2:file:%4$s/parley/data/parley;CIPHER=AES;WRITE_DELAY=2147483647;DB_CLOSE_ON_EXIT=FALSE'
        PARLEY_DB_USER='sa'
        PARLEY_DB_PASSWORD=''
        """
            .formatted(
                System.getProperty("java.home"),
                http,
                https,
                folder,
                administration,
                Ports.of("installed", "hazelcast")));
    sh(
        "cd %s; chown root:$(id -gn nobody) parley.env secret password; chmod 640 parley.env secret password"
            .formatted(folder));
  }

  /** Starts the node as the service unit does, but without systemd. */
  private void start(String product, Path home) throws IOException, InterruptedException {
    String command =
        product.equals("payara")
            ? "AS_JAVA=\"$JAVA_HOME\" %1$s/bin/asadmin start-domain --domaindir %2$s/parley server"
            : "RUN_CONF=%2$s/parley/server/configuration/standalone.conf %1$s/bin/standalone.sh"
                + " --read-only-server-config=standalone.xml -Djboss.server.base.dir=%2$s/parley/server"
                + " > /dev/null 2>&1 &";
    String defaults =
        Files.readAllLines(Path.of("server-config/systemd/parley-" + product + ".service")).stream()
            .filter(line -> line.startsWith("Environment=PARLEY_"))
            .map(
                line ->
                    line.replace("Environment=", "").replace("/var/lib", folder.toString()) + "; ")
            .collect(Collectors.joining());
    Path script = folder.resolve("start");
    Files.writeString(
        script,
        "set -a; "
            + defaults
            + ". ./parley.env; umask 077; "
            + command.formatted(home, folder)
            + "\n");
    sh("cd %s; chmod 755 start; setsid runuser -u nobody -- sh ./start".formatted(folder));
  }

  private int status(String url, String... headers) throws IOException, InterruptedException {
    return statusOf("GET", url + "/parley/api/v1/replica", headers);
  }

  private int statusOf(String method, String url, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  /** Returns what an anonymous caller can do, even while the node starts. */
  private Set<String> open(String url) throws IOException, InterruptedException {
    Set<String> open = new TreeSet<>();
    for (String method : List.of("GET", "HEAD", "DELETE", "X")) {
      for (String path : List.of("", "/replica", "/users/admin", "/unheard-of")) {
        int status = statusOf(method, url + "/parley/api/v1" + path);
        if (status < 400) {
          open.add(method + " " + path + ": " + status);
        }
      }
    }
    return open;
  }

  private boolean refusesABadEscape() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), http)) {
      socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
      String request = "GET /parley/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)
          .equals("HTTP/1.1 400");
    }
  }

  private void assertOnlyStrongTls() throws IOException {
    handshake("TLSv1.3", "TLS_AES_128_GCM_SHA256").close();
    assertThrows(
        IOException.class, () -> handshake("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"));
    try (SSLSocket socket = handshake("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")) {
      assertThrows(
          IOException.class,
          () -> {
            socket.startHandshake();
            socket
                .getOutputStream()
                .write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            new DataInputStream(socket.getInputStream()).readByte();
          },
          "renegotiation");
    }
  }

  private SSLSocket handshake(String protocol, String suite) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            AnyServer.trusted()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), https);
    socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
    socket.setSSLParameters(new SSLParameters(new String[] {suite}, new String[] {protocol}));
    socket.startHandshake();
    return socket;
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void itAnswersByHttpsAndKnowsItsAdministrator(String product) throws Exception {
    writeSettings();
    Path home = folder.resolve("home");
    Path unpacked = ServerSetup.of(product).installation().home();
    // Otherwise another test could configure the server during the copy.
    NodeContainer.alone(product, () -> sh("cp -a %s %s".formatted(unpacked, home)));
    sh("chown -R root:root %1$s; chmod -R go+rX,go-w %1$s".formatted(home));
    // The installer checks who can write to its inputs, and the build's folder may be open to all.
    sh(
        "mkdir %1$s/build; cp -r server-config %2$s %3$s/*-lib %1$s/build; chmod -R go-w %1$s/build"
            .formatted(folder, Deployments.WAR, Deployments.WAR.resolveSibling("server")));
    String install =
        "sh %1$s/build/server-config/%2$s/install.sh %3$s %1$s/build/parley.war %1$s/build %1$s/parley.env %1$s/parley nobody"
            .formatted(folder, product, home);
    String refused = sh("chmod o+w %1$s/bin; %2$s || chmod o-w %1$s/bin".formatted(home, install));
    assertTrue(refused.contains("user nobody may change " + home + "/bin"), refused);
    refused =
        sh(
            """
            cp -p %1$s/parley.env %1$s/kept.env
            sed -i '/^HTTPS_/d; s/^HTTP_ADDRESS=.*/HTTP_ADDRESS=0.0.0.0/' %1$s/parley.env
            %2$s || mv %1$s/kept.env %1$s/parley.env
            """
                .formatted(folder, install));
    assertTrue(refused.contains("HTTP_ADDRESS: got 0.0.0.0 without TLS"), refused);
    String said = sh(install);
    assertTrue(said.contains("HTTPS at https://127.0.0.1:" + https), said);
    String database = sh(". %s/parley.env; echo \"$PARLEY_DB_PASSWORD\"".formatted(folder));
    assertTrue(database.length() >= 22 && DATABASE_PASSWORDS.add(database), "a random password");
    assertFalse(said.contains(database), "the password is printed");
    start(product, home);
    String url = "https://127.0.0.1:" + https;
    String admin = Admin.basic(Admin.NAME, PASSWORD);
    Set<String> open = new TreeSet<>();
    eventually(
        "it is ready",
        () -> {
          open.addAll(open(url));
          return status(url, Admin.HEADER, admin);
        },
        status -> status == 200);
    assertEquals(Set.of(), open);
    assertEquals(401, status(url));

    assertEquals(
        "nobody 600 65", sh("stat -c '%U %a %s' " + folder.resolve("parley/key/signing.key")));
    assertOnlyStrongTls();
    assertTrue(refusesABadEscape(), "the limits hold on a port on which nobody has called yet");
    if (product.equals("payara")) {
      assertTrue(statusOf("GET", url + "/openapi") >= 400, "the costly description is off");
    }
    assertEquals(401, status("http://127.0.0.1:" + http));
    new Http2Calls(client, url, admin).check();
    new Http2Calls(client, "http://127.0.0.1:" + http, admin).check();
    stop();
    String file = "jdbc:h2:file:%s/parley/data/parley;CIPHER=AES;IFEXISTS=TRUE".formatted(folder);
    eventually(
        "the password opens the database",
        () -> DriverManager.getConnection(file, "sa", database).close());
    assertThrows(
        SQLInvalidAuthorizationSpecException.class,
        () -> DriverManager.getConnection(file, "sa", database.split(" ", -1)[0] + " sa"));
  }
}
