package io.parley.client.testing;

import io.parley.api.http.MediaTypes;
import io.parley.api.problem.Problem;
import io.parley.api.response.Download;
import io.parley.api.stream.EventSource;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.group.Poll;
import io.parley.node.state.Precondition;
import io.parley.replica.Cell;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's response.
 *
 * @param events takes the place of the body in a stream
 * @param poll a consumer's long poll that has found nothing yet. {@link MemoryNodes} then waits,
 *     and reads it again
 */
record Reply(
    int statusCode,
    Map<String, List<String>> fields,
    byte[] body,
    @Nullable EventSource events,
    @Nullable Poll poll)
    implements HttpResponse.ResponseInfo {
  static Reply of(String mediaType, byte[] body) {
    return new Reply(200, Map.of(), body, null, null).with("Content-Type", mediaType);
  }

  static Reply of(Problem problem, Call call) {
    return of(Problem.MEDIA_TYPE, problem.body(call.path())).withStatus(problem.status());
  }

  static Reply of(Download download) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try {
      download.body().writeTo(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return of(download.mediaType(), body.toByteArray());
  }

  static Reply json(byte[] json) {
    return of(MediaTypes.JSON, json);
  }

  static Reply json(JsonObjectBuilder json) {
    return json(Json.bytes(json));
  }

  static Reply stream(EventSource events) {
    return new Reply(200, Map.of(), new byte[0], events, null)
        .with("Content-Type", "text/event-stream");
  }

  /** The bytes of an entry or a register. */
  static Reply stored(Cell cell, String mediaType, byte[] bytes) {
    return of(mediaType, bytes)
        .with("ETag", '"' + Precondition.stamp(cell.origin(), cell.version()) + '"')
        .with("Parley-Origin", cell.origin().toString())
        .with("Parley-Timestamp", Times.rfc3339(cell.timestamp()));
  }

  Reply with(String header, String value) {
    Map<String, List<String>> all = new HashMap<>(fields);
    all.put(header, List.of(value));
    return new Reply(statusCode, all, body, events, poll);
  }

  Reply withStatus(int status) {
    return new Reply(status, fields, body, events, poll);
  }

  Reply waitingFor(Poll idle) {
    return new Reply(statusCode, fields, body, events, idle);
  }

  @Override
  public HttpHeaders headers() {
    return HttpHeaders.of(fields, (name, value) -> true);
  }

  @Override
  public HttpClient.Version version() {
    return HttpClient.Version.HTTP_1_1;
  }
}
