package io.parley.api.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.Preferences;
import io.parley.api.http.Queries;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.session.ReplicationLevel;
import io.parley.api.session.Sessions;
import io.parley.api.session.Target;
import io.parley.crdt.VersionVector;
import io.parley.node.NodeStatus;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request of the client, with accessors for its path, query and body. */
public record Call(HttpRequest request, byte[] body) {
  private static final String BASE = "/parley/api/v1/";

  public URI base() {
    return request.uri().resolve(BASE);
  }

  public String path() {
    return request.uri().getRawPath();
  }

  /** The method and the path below the API, such as {@code GET counters/visits}. */
  public String line() {
    return request.method() + " " + path().substring(BASE.length());
  }

  /** Whether it fits a route, as {@link Routes#put} takes it. */
  public boolean matches(String route) {
    return Routes.pattern(route).matcher(line()).matches();
  }

  /** A decoded segment of the path below the API, counted from 0. */
  public String segment(int index) {
    return PathNames.name(
        URLDecoder.decode(path().substring(BASE.length()).split("/", -1)[index], UTF_8));
  }

  /** Parses a number in a path or a query. */
  public static long unsigned(String text) {
    try {
      return Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw RequestException.invalid(String.valueOf(e.getMessage()));
    }
  }

  public byte[] bodyWithin(Settings settings, Setting<Integer> limit) {
    if (body.length > settings.get(limit)) {
      throw RequestException.tooLarge(
          "body: got %d bytes, want at most %d (%s)"
              .formatted(body.length, settings.get(limit), limit.name()));
    }
    return body;
  }

  public @Nullable String header(String name) {
    return request.headers().firstValue(name).orElse(null);
  }

  /** The writes that a node must have to serve it. */
  public VersionVector demanded() {
    return Sessions.versions(request.headers().allValues(ParleyHeader.CURSOR.label()));
  }

  /** How many nodes must have its write, if it says so. */
  public Optional<ReplicationLevel> level() {
    return ReplicationLevel.of(header(ReplicationLevel.HEADER), header(Preferences.HEADER));
  }

  /** Its refusal, if it is meant for another node or incarnation. */
  public Optional<Reply> misdirected(NodeStatus node) {
    return Optional.ofNullable(header(ParleyHeader.TARGET.label()))
        .flatMap(target -> Target.problem(target, node))
        .map(problem -> Reply.of(problem, this));
  }

  public @Nullable String idempotencyKey() {
    return IdempotencyKey.of(header("Idempotency-Key"), header("Parley-Lane"), Routes.CALLER);
  }

  public Map<String, List<String>> query() {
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
  public @Nullable String parameter(String name) {
    String value = query().getOrDefault(name, List.of("")).get(0);
    return value.isEmpty() ? null : value;
  }
}
