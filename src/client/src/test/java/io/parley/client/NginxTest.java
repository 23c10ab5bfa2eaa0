package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.parley.client.UnreliableNode.Fault;
import io.parley.it.server.Ports;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client behind the shipped nginx configuration, without TLS. */
class NginxTest {
  @TempDir private Path folder;
  private Process nginx;

  private URI proxy(URI node) throws IOException {
    Optional<Path> program =
        Stream.concat(
                Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
            .map(directory -> Path.of(directory, "nginx"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(program.isPresent(), "nginx is not installed");
    int port = Ports.reserved();
    String site =
        Files.readString(Path.of("server-config/nginx/parley.conf"))
            .replaceAll("(?m)^ *server [0-9.:]+;", "server " + node.getAuthority() + ";")
            .replaceAll("(?m)^ *listen .*", "listen 127.0.0.1:" + port + ";")
            .replaceAll("(?m)^ *ssl_.*", "");
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid nginx.pid; error_log stderr;
        events {}
        http {
          access_log off;
          client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
          %s
        }
        """
            .formatted(site));
    Path log = folder.resolve("log");
    nginx =
        new ProcessBuilder(program.get().toString(), "-p", folder + "/", "-c", "nginx.conf")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    // nginx writes this file once it listens.
    eventually(
        "nginx starts",
        () -> Files.exists(folder.resolve("nginx.pid")) || !nginx.isAlive(),
        over -> over);
    assertTrue(nginx.isAlive(), Files.readString(log));
    return URI.create("http://127.0.0.1:" + port);
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (nginx != null) {
      nginx.destroyForcibly().waitFor();
    }
  }

  @Test
  void theNextNodeTakesTheWritesOfAStoppedOne() throws IOException {
    UnreliableNode stopped = new UnreliableNode(1, 0);
    try (UnreliableNode other = new UnreliableNode(1, 0);
        Parley parley = connect(proxy(stopped.uri()), other.uri())) {
      stopped.closeEachConnection();
      parley.counter("before").add(1);
      stopped.close();
      parley.counter("after").add(1);
      assertEquals(1, other.entries().stream().filter("after"::equals).count());
    } finally {
      stopped.close();
    }
  }

  @Test
  void aWriteThatWasPassedOnIsUnconfirmed() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(proxy(node.uri()))) {
      node.failNext(Fault.WIPED_AFTER);
      assertThrows(UnconfirmedException.class, () -> parley.counter("count").add(1));
      assertEquals(List.of("count"), node.entries());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replica/import",
        "checkpoints/1/nodes/n1",
        "groups/g/partitions/0/states",
        "groups/g/savepoint",
        "streams/sales/loads"
      })
  void aLargeUploadIsPassedOn(String path) throws Exception {
    AtomicLong received = new AtomicLong();
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          received.set(exchange.getRequestBody().transferTo(OutputStream.nullOutputStream()));
          exchange.sendResponseHeaders(204, -1);
        });
    node.start();
    try {
      URI proxy = proxy(URI.create("http://127.0.0.1:" + node.getAddress().getPort()));
      byte[] body = new byte[9 << 20];
      HttpRequest upload =
          HttpRequest.newBuilder(proxy.resolve("/parley/api/v1/" + path))
              .POST(HttpRequest.BodyPublishers.ofByteArray(body))
              .build();
      assertEquals(
          204,
          HttpClient.newHttpClient()
              .send(upload, HttpResponse.BodyHandlers.discarding())
              .statusCode());
      assertEquals(body.length, received.get());
    } finally {
      node.stop(0);
    }
  }
}
