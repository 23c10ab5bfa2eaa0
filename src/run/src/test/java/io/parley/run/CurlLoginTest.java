package io.parley.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.parley.Program;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class CurlLoginTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"aB3-_+/=", "# a \"long\" \\ one"})
  void curlLogsInOnlyOnThisMachine(String password) throws Exception {
    assumeTrue(Program.works("curl", "--version"), "needs curl");
    Path home = Files.createDirectory(folder.resolve("ann's \"cluster\""));
    Secrets.curl(home, "admin", Files.writeString(folder.resolve("password"), password));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String login = exchange.getRequestHeaders().getFirst("Authorization");
            exchange.sendResponseHeaders(200, 0);
            if (login != null) {
              exchange.getResponseBody().write(Base64.getDecoder().decode(login.split(" ", 2)[1]));
            } else {
              exchange.getResponseBody().write("anonymous".getBytes(UTF_8));
            }
          }
        });
    server.start();
    try {
      assertEquals("admin:" + password, curl(home, server, "http://127.0.0.1/"));
      assertEquals("admin:" + password, curl(home, server, "http://localhost/"));
      assertEquals("ann:hers", curl(home, server, "-u ann:hers http://127.0.0.1/"));
      assertEquals("anonymous", curl(home, server, "http://hq.invalid/"));
    } finally {
      server.stop(0);
    }
  }

  /** Sends the request to the server, whichever host the URL names. */
  private static String curl(Path home, HttpServer server, String arguments) throws Exception {
    String command = "CURL_HOME=$PWD curl -sS --noproxy '*' --connect-to ::127.0.0.1:%d %s";
    return Program.output(
        home, "sh", "-c", command.formatted(server.getAddress().getPort(), arguments));
  }
}
