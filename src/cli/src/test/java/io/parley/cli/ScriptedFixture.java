package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Runs commands against scripted responses, and records their requests. */
@NullMarked
abstract class ScriptedFixture extends CommandFixture {
  /** What the {@link #recorded} handlers got, as method, path and body with single quotes. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  static Fields fields(String json) {
    return Fields.parse(json.replace('\'', '"')).orElseThrow();
  }

  HttpHandler recorded(HttpHandler handler) {
    return exchange -> {
      String path = exchange.getRequestURI().toString().replaceFirst(".*/api/v1", "");
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.add(
          String.join(" ", exchange.getRequestMethod(), path, body.replace('"', '\'')).strip());
      handler.handle(exchange);
    };
  }

  Fields lastBody() {
    return fields(requests.get(requests.size() - 1).split(" ", 3)[2]);
  }

  static List<String> rows(Run run) {
    return run.expect(0).out().lines().map(row -> row.replaceAll(" {2,}", "|")).toList();
  }
}
