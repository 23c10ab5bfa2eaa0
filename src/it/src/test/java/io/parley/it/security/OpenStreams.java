package io.parley.it.security;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.api.ApiClient;
import jakarta.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Streams of events that hold one user's places at a node. */
final class OpenStreams implements Closeable {
  static final String FROM_START =
      "GET BASE/log/events?corrections=false HTTP/1.1\nHost: x\nConnection: close\n\n";

  private final ApiClient api;
  private final String end;
  private final List<Closeable> open = new ArrayList<>();

  OpenStreams(ApiClient api) {
    this.api = api;
    JsonObject page = api.get("/log/feed?corrections=false&limit=1000").is(200).json();
    while (page.getBoolean("more")) {
      page =
          api.get("/log/feed?corrections=false&limit=1000&after=" + page.getString("next"))
              .is(200)
              .json();
    }
    this.end = page.getString("next");
  }

  /** Takes all places but one. */
  void leaveOnePlace() throws Exception {
    while (openIdle()) {
      assertTrue(open.size() <= 64, "streams are bounded");
    }
    open.remove(0).close();
  }

  /** Opens a stream that has nothing to send. Returns false if it is refused. */
  boolean openIdle() throws Exception {
    HttpResponse<InputStream> stream = api.stream("/log/events?after=" + end);
    if (stream.statusCode() != 200) {
      stream.body().close();
      return false;
    }
    return open.add(stream.body());
  }

  /** Opens a stream of the whole log, and reads only its status. Empty if it is refused. */
  Optional<Socket> openSilent() throws IOException {
    Socket socket = api.begin(FROM_START);
    open.add(socket);
    String status = new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
    return status.endsWith("200") ? Optional.of(socket) : Optional.empty();
  }

  @Override
  public void close() throws IOException {
    for (Closeable stream : open) {
      stream.close();
    }
  }
}
