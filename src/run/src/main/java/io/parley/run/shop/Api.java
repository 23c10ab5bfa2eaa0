package io.parley.run.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Calls one node as the user admin. Thread-safe. */
public final class Api {
  static final String JSON = "application/json";

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  record Response(String request, int status, String body) {
    Response requireSuccess() throws IOException {
      if (status / 100 != 2) {
        throw new IOException("%s failed with status %d: %s".formatted(request, status, body));
      }
      return this;
    }

    /** The first string member of this name at any depth, still escaped; empty if there is none. */
    String member(String name) {
      Matcher found =
          Pattern.compile("\"" + name + "\"\\s*:\\s*\"((?:[^\"\\\\]++|\\\\.)*+)\"").matcher(body);
      return found.find() ? found.group(1) : "";
    }
  }

  private final String url;
  private final String authorization;
  private final Duration timeout;

  /** Takes the URL of the node's API, the password of admin, and the time limit of one call. */
  public Api(String url, String password, Duration timeout) {
    this.url = url;
    this.authorization =
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8));
    this.timeout = timeout;
  }

  Response call(String method, String path) throws IOException, InterruptedException {
    return send(request(path).method(method, BodyPublishers.noBody()).build());
  }

  Response call(String method, String path, String mediaType, String body)
      throws IOException, InterruptedException {
    return send(
        request(path)
            .header("Content-Type", mediaType)
            .method(method, BodyPublishers.ofString(body))
            .build());
  }

  /** Puts something unless it exists, so that the user's changes survive a restart. */
  Response create(String path, String mediaType, String body)
      throws IOException, InterruptedException {
    Response found = call("GET", path);
    return (found.status() == 404 ? call("PUT", path, mediaType, body) : found).requireSuccess();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url + path))
        .timeout(timeout)
        .header("Authorization", authorization);
  }

  private static Response send(HttpRequest request) throws IOException, InterruptedException {
    String text = request.method() + " " + request.uri();
    try {
      HttpResponse<String> response = HTTP.send(request, BodyHandlers.ofString());
      return new Response(text, response.statusCode(), response.body());
    } catch (IOException e) {
      throw new IOException(text + " got no response: " + e, e);
    }
  }
}
