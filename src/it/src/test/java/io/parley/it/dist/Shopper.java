package io.parley.it.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A browser of the Spring shop, which sends its cookies to any instance, as behind a balancer. */
final class Shopper {
  static final String PASSWORD = "a-password";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Pattern TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)");

  private final Map<String, String> cookies = new TreeMap<>();
  private String token = "";

  /** Each of the three requests goes to another instance than the one before. */
  static Shopper logIn(int port, int other) {
    Shopper shopper = new Shopper();
    shopper.get(port, "/login");
    HttpResponse<String> response =
        shopper.post(other, "/login", "username=ann&password=" + PASSWORD);
    assertEquals(302, response.statusCode(), response::body);
    assertTrue(shopper.page(port).contains("Hello, ann"));
    return shopper;
  }

  /** Another tab, or a thief, that keeps the present cookies. */
  Shopper copy() {
    Shopper copy = new Shopper();
    copy.cookies.putAll(cookies);
    copy.token = token;
    return copy;
  }

  String page(int port) {
    HttpResponse<String> response = get(port, "/");
    assertEquals(200, response.statusCode(), response::body);
    return response.body();
  }

  boolean isLoggedIn(int port) {
    int status = copy().get(port, "/").statusCode();
    assertTrue(status == 200 || status == 302, "status " + status);
    return status == 200;
  }

  void submit(int port, String path, String form) {
    HttpResponse<String> response = post(port, path, form);
    assertEquals(302, response.statusCode(), response::body);
    String next = response.headers().firstValue("Location").orElseThrow();
    assertTrue(next.endsWith(path.equals("/logout") ? "/login?logout" : "/"), next);
  }

  HttpResponse<String> get(int port, String path) {
    return send(port, path, HttpRequest.newBuilder());
  }

  HttpResponse<String> post(int port, String path, String form) {
    return send(
        port,
        path,
        HttpRequest.newBuilder()
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form + "&_csrf=" + token)));
  }

  private HttpResponse<String> send(int port, String path, HttpRequest.Builder request) {
    request
        .uri(URI.create("http://127.0.0.1:" + port + path))
        .header("Accept", "text/html, application/json;q=0.9")
        .header(
            "Cookie",
            cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      for (String header : response.headers().allValues("Set-Cookie")) {
        HttpCookie cookie = HttpCookie.parse(header).getFirst();
        cookies.compute(cookie.getName(), (_, _) -> cookie.hasExpired() ? null : cookie.getValue());
      }
      Matcher found = TOKEN.matcher(response.body());
      token = found.find() ? found.group(1) : token;
      return response;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
