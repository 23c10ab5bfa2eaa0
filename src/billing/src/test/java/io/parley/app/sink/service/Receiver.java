package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.text.Json;
import io.parley.app.sink.webhook.Poster;
import io.parley.outbound.HttpCalls.Response;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A webhook's receiver without a socket. */
final class Receiver implements Poster {
  record Request(Map<String, String> headers, String body, List<JsonObject> items) {}

  interface Behavior {
    Response respond(Request request) throws IOException;
  }

  final List<Request> requests = new ArrayList<>();

  /** The items of the requests that got a success. */
  final List<JsonObject> accepted = new ArrayList<>();

  Behavior behavior = request -> status(204);

  static Response status(int status) {
    return response(status, Map.of(), "");
  }

  static Response response(int status, Map<String, String> headers, String body) {
    return new Response(
        status, name -> Optional.ofNullable(headers.get(name)), body.getBytes(UTF_8), true);
  }

  @Override
  public Response post(
      URI url, Map<String, String> headers, byte[] body, Duration timeout, int maxBytes)
      throws IOException {
    String text = new String(body, UTF_8);
    List<JsonObject> items;
    try (JsonReader reader = Json.PROVIDER.createReader(new StringReader(text))) {
      JsonValue json = reader.readValue();
      items =
          text.startsWith("[")
              ? json.asJsonArray().getValuesAs(JsonObject.class)
              : List.of(json.asJsonObject());
    }
    Request request = new Request(headers, text, items);
    requests.add(request);
    Response response = behavior.respond(request);
    if (response.status() / 100 == 2) {
      accepted.addAll(items);
    }
    return response;
  }

  /** The accepted payloads, which must be numbers. */
  List<Integer> numbers() {
    return accepted.stream().map(item -> item.getInt("json")).toList();
  }
}
