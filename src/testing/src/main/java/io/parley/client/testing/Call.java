package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.Queries;
import io.parley.api.problem.RequestException;
import io.parley.api.session.IdempotencyKey;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.text.internal.PathNames;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request that the client has sent to the in-memory cluster, with accessors for its path, query
 * and body.
 */
record Call(HttpRequest request, byte[] body) {
  private static final String BASE = "/parley/api/v1/";

  URI base() {
    return request.uri().resolve(BASE);
  }

  String path() {
    return request.uri().getRawPath();
  }

  /**
   * Whether it fits a route such as {@code GET counters/*}. A route is a regular expression, except
   * that a star stands for one segment of the path.
   */
  boolean matches(String route) {
    String line = request.method() + " " + path().substring(BASE.length());
    return line.matches(route.replace("*", "[^/]*"));
  }

  /** A decoded segment of the path below the API, counted from 0. */
  String segment(int index) {
    return PathNames.name(
        URLDecoder.decode(path().substring(BASE.length()).split("/", -1)[index], UTF_8));
  }

  /** Parses a number in a path or a query. */
  static long unsigned(String text) {
    try {
      return Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw RequestException.invalid(String.valueOf(e.getMessage()));
    }
  }

  byte[] bodyWithin(Settings settings, Setting<Integer> limit) {
    if (body.length > settings.get(limit)) {
      throw RequestException.tooLarge(
          "body: got %d bytes, want at most %d (%s)"
              .formatted(body.length, settings.get(limit), limit.name()));
    }
    return body;
  }

  @Nullable String header(String name) {
    return request.headers().firstValue(name).orElse(null);
  }

  @Nullable String idempotencyKey() {
    return IdempotencyKey.of(header("Idempotency-Key"), header("Parley-Lane"), Routes.CALLER);
  }

  Map<String, List<String>> query() {
    Map<String, List<String>> query = new HashMap<>();
    String raw = Queries.withoutEmptyValues(path(), request.uri().getRawQuery());
    for (String pair : Objects.toString(raw, "").split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        query
            .computeIfAbsent(pair.substring(0, equals), name -> new ArrayList<>())
            .add(URLDecoder.decode(pair.substring(equals + 1), UTF_8));
      }
    }
    return query;
  }

  /** Null if it is absent or empty. */
  @Nullable String parameter(String name) {
    String value = query().getOrDefault(name, List.of("")).get(0);
    return value.isEmpty() ? null : value;
  }
}
