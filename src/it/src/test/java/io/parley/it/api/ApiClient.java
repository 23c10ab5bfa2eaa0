package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.openapi.ResponseCheck;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.JsonText;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Calls one node's API. {@link ResponseCheck} sees all responses but those on raw sockets. */
public final class ApiClient {
  private static final Pattern IMMENSE =
      Pattern.compile("(?<=[\\[:,])-?[0-9.]+(?:(?<=[0-9]{1000})|[eE][+-]?[0-9]{7,})(?=[,\\]}])");

  private static final String BASE = "/parley/api/v1";

  private final int port;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Eventually.DEADLINE)
          .build();

  public ApiClient(int port) {
    this.port = port;
  }

  /** A complete response. */
  public record Answer(int status, Map<String, List<String>> headers, byte[] body) {
    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }

    /** Valid JSON numbers become strings if they exceed this parser's limits. */
    public JsonObject json() {
      String readable = IMMENSE.matcher(text()).replaceAll("\"$0\"");
      return JsonText.object(readable);
    }

    public String header(String name) {
      return headers.entrySet().stream()
          .filter(h -> h.getKey().equalsIgnoreCase(name))
          .map(h -> h.getValue().get(0))
          .findFirst()
          .orElse(null);
    }

    public Answer is(int wanted) {
      assertEquals(wanted, status, this::text);
      return this;
    }
  }

  public URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + BASE + path);
  }

  public Answer get(String path, String... headers) {
    return call("GET", path, null, headers);
  }

  public Answer post(String path, String mediaType, String body, String... headers) {
    String[] all = java.util.Arrays.copyOf(headers, headers.length + 2);
    all[headers.length] = "Content-Type";
    all[headers.length + 1] = mediaType;
    return call("POST", path, body.getBytes(StandardCharsets.UTF_8), all);
  }

  /** Makes a call. Pass null to send no body. */
  public Answer call(String method, String path, byte[] body, String... headers) {
    return exchange(
        method,
        path,
        body == null
            ? HttpRequest.BodyPublishers.noBody()
            : HttpRequest.BodyPublishers.ofByteArray(body),
        headers);
  }

  /** As {@link #call}, with a body whose length is not announced. */
  public Answer chunked(String method, String path, InputStream body, String... headers) {
    return exchange(method, path, HttpRequest.BodyPublishers.ofInputStream(() -> body), headers);
  }

  private Answer exchange(
      String method, String path, HttpRequest.BodyPublisher body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri(path)).timeout(Eventually.DEADLINE).method(method, body);
    add(request, headers);
    try {
      HttpResponse<byte[]> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
      ResponseCheck.observe(response);
      return new Answer(response.statusCode(), response.headers().map(), response.body());
    } catch (IOException e) {
      throw new IllegalStateException(method + " " + path, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Adds the administrator's credentials unless the headers have others. */
  private static void add(HttpRequest.Builder request, String... headers) {
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (!List.of(headers).contains(Admin.HEADER)) {
      request.header(Admin.HEADER, Admin.authorization());
    }
  }

  /** Opens a stream of events and hands its bytes over as they come. */
  public HttpResponse<InputStream> stream(String path, String... headers) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri(path)).timeout(Eventually.DEADLINE);
    add(request, headers);
    HttpResponse<InputStream> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    ResponseCheck.observe(response);
    return response;
  }

  /**
   * Sends a request that no client library would send. Returns the statuses, with the final one
   * last. Returns none if the server closed the connection.
   */
  public List<Integer> raw(String requestHead) throws IOException {
    try (Socket socket = open(requestHead)) {
      return statuses(socket);
    }
  }

  /** Like {@link #raw}, but through the trusted proxy. */
  public List<Integer> byProxy(String requestHead) throws IOException {
    InetAddress proxy = InetAddress.getByName(ApiServer.PROXY);
    try (Socket socket = new Socket(loopback(), port, proxy, 0)) {
      send(socket, requestHead);
      return statuses(socket);
    }
  }

  private static List<Integer> statuses(Socket socket) throws IOException {
    socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
    BufferedReader answer =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    List<Integer> statuses = new ArrayList<>();
    for (String line = answer.readLine(); line != null; line = answer.readLine()) {
      if (line.startsWith("HTTP/1.1 ")) {
        int status = Integer.parseInt(line.substring(9, 12));
        statuses.add(status);
        if (status >= 200) {
          break;
        }
      }
    }
    return statuses;
  }

  /** Reads until the server closes the connection. Fails if it stays open. */
  public String untilClosed(String request) throws IOException {
    try (Socket socket = open(request)) {
      socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  /** Sends the request and returns a connection that receives little at a time. */
  public Socket begin(String request) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(4096);
    socket.setSoTimeout((int) Eventually.DEADLINE.toMillis());
    socket.connect(new InetSocketAddress(loopback(), port));
    send(socket, request);
    return socket;
  }

  /** Waits until the server has closed a connection. Reading would let the server go on. */
  public static void awaitClosed(Socket socket) {
    Eventually.eventually("the connection is closed", () -> isClosed(socket), closed -> closed);
  }

  /** Probes by writing an empty line. Only the second probe after a close may notice it. */
  private static boolean isClosed(Socket socket) {
    try {
      socket.getOutputStream().write('\n');
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** Returns the part of the response head that arrives within a second. It may be empty. */
  public static String head(Socket socket) throws IOException {
    socket.setSoTimeout(1000);
    StringBuilder head = new StringBuilder();
    try {
      for (int c = socket.getInputStream().read();
          c >= 0 && head.indexOf("\r\n\r\n") < 0;
          c = socket.getInputStream().read()) {
        head.append((char) c);
      }
    } catch (SocketTimeoutException e) {
      return head.toString();
    }
    return head.toString();
  }

  /** Sends the request and disconnects. */
  public void hangUp(String requestHead) throws IOException {
    open(requestHead).close();
  }

  private Socket open(String requestHead) throws IOException {
    Socket socket = new Socket(loopback(), port);
    send(socket, requestHead);
    return socket;
  }

  private static InetAddress loopback() throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
  }

  private static void send(Socket socket, String requestHead) throws IOException {
    String request =
        requestHead
            .replace("BASE", BASE)
            .replace("Host: x\n", "Host: localhost\nAuthorization: " + Admin.authorization() + "\n")
            .replace("\n", "\r\n");
    socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
    socket.getOutputStream().flush();
  }

  JsonObject openApi() throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + "/openapi?format=JSON");
    HttpResponse<byte[]> response =
        http.send(
            HttpRequest.newBuilder(uri)
                .timeout(Eventually.DEADLINE)
                .header("Accept", "application/json")
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    assertEquals(200, response.statusCode());
    return new Answer(200, Map.of(), response.body()).json();
  }
}
