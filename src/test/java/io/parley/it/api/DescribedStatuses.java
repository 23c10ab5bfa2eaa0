package io.parley.it.api;

import jakarta.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The statuses that a server's OpenAPI description lists for each route. */
@NullMarked
final class DescribedStatuses {
  private record Route(Pattern path, JsonObject methods) {}

  private final List<Route> routes;

  DescribedStatuses(JsonObject description) {
    String base = base(description);
    routes =
        description.getJsonObject("paths").entrySet().stream()
            .map(
                path ->
                    new Route(
                        Pattern.compile((base + path.getKey()).replaceAll("\\{[a-z]+}", "[^/]+")),
                        path.getValue().asJsonObject()))
            .toList();
  }

  /** Returns the base path. Servers state it either in each path or once. */
  private static String base(JsonObject description) {
    if (!description.containsKey("servers") || description.getJsonArray("servers").isEmpty()) {
      return "";
    }
    String url = description.getJsonArray("servers").getJsonObject(0).getString("url");
    return URI.create(url).getPath().replaceAll("/$", "");
  }

  /** Whether the description should list a call, given as "METHOD path status", but does not. */
  boolean lacks(String call) {
    String[] parts = call.split(" ", 3);
    String status = parts[2];
    if (!List.of("GET", "POST", "PUT", "PATCH", "DELETE").contains(parts[0])
        || status.equals("405")) {
      return false;
    }
    String method = parts[0].toLowerCase(Locale.ROOT);
    // A tile's index has slashes, which no parameter of a path can describe.
    String path =
        "/parley/api/v1" + parts[1].replaceAll("/$", "").replaceAll("(/tile/[^/]+/).+", "$1index");
    List<JsonObject> described =
        routes.stream()
            .filter(route -> route.methods().containsKey(method))
            .filter(route -> route.path().matcher(path).matches())
            .map(route -> route.methods().getJsonObject(method))
            .toList();
    boolean unknownPath = described.isEmpty() && List.of("401", "403", "404").contains(status);
    return !unknownPath
        && described.stream().noneMatch(d -> d.getJsonObject("responses").containsKey(status));
  }
}
