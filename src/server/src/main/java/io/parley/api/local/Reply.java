package io.parley.api.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.data.RivalReport;
import io.parley.api.http.MediaTypes;
import io.parley.api.problem.Problem;
import io.parley.api.response.Download;
import io.parley.api.response.JsonBody;
import io.parley.api.route.ParleyHeader;
import io.parley.api.session.ReplicationLevel;
import io.parley.api.session.Sessions;
import io.parley.api.stream.EventSource;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.checkpoint.StateHead;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.group.Poll;
import io.parley.node.state.Precondition;
import io.parley.node.writer.ReplicationWaits;
import io.parley.replica.Cell;
import io.parley.replica.ReplicaState;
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
 * @param poll a consumer's long poll that has found nothing yet. The node then waits, and reads it
 *     again
 * @param states those whose bytes a peer must have to count for the write's level
 */
public record Reply(
    int statusCode,
    Map<String, List<String>> fields,
    byte[] body,
    @Nullable EventSource events,
    @Nullable Poll poll,
    List<StateHead> states)
    implements HttpResponse.ResponseInfo {
  public static Reply of(String mediaType, byte[] body) {
    return new Reply(200, Map.of(), body, null, null, List.of()).with("Content-Type", mediaType);
  }

  public static Reply of(Problem problem, Call call) {
    return of(Problem.MEDIA_TYPE, problem.body(call.path())).withStatus(problem.status());
  }

  public static Reply of(Download download) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try {
      download.body().writeTo(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return of(download.mediaType(), body.toByteArray());
  }

  public static Reply json(byte[] json) {
    return of(MediaTypes.JSON, json);
  }

  public static Reply json(JsonObjectBuilder json) {
    return json(Json.bytes(json));
  }

  static Reply stream(EventSource events) {
    return new Reply(200, Map.of(), new byte[0], events, null, List.of())
        .with("Content-Type", "text/event-stream");
  }

  /** The bytes of an entry or a register. */
  static Reply stored(Cell cell, String mediaType, byte[] bytes) {
    return of(mediaType, bytes)
        .with("ETag", '"' + Precondition.stamp(cell.origin(), cell.version()) + '"')
        .with("Parley-Origin", cell.origin().toString())
        .with("Parley-Timestamp", Times.rfc3339(cell.timestamp()));
  }

  public Reply with(String header, String value) {
    Map<String, List<String>> all = new HashMap<>(fields);
    all.put(header, List.of(value));
    return new Reply(statusCode, all, body, events, poll, states);
  }

  public Reply withStatus(int status) {
    return new Reply(status, fields, body, events, poll, states);
  }

  Reply waitingFor(Poll idle) {
    return new Reply(statusCode, fields, body, events, idle, states);
  }

  Reply storing(List<StateHead> stored) {
    return new Reply(statusCode, fields, body, events, poll, stored);
  }

  /** With the headers by which a client follows its node, which every response has. */
  public Reply from(NodeStatus node, ReplicaState shown) {
    return with("Parley-Served-By", shown.current().toString())
        .with(ParleyHeader.TIME.label(), Long.toString(node.hybridTime()))
        .with(ParleyHeader.CURSOR.label(), Sessions.cursor(shown));
  }

  /**
   * With the nodes that have its write. The response to a batch then also says whether its writes
   * to sets and maps have rivals, which is known only once they are replicated.
   */
  public Reply heldBy(ReplicationWaits.Result holders, Call call, DataServices data) {
    Reply reported =
        Routes.isBatch(call)
            ? json(
                new RivalReport(JsonBody.of(new String(body, UTF_8)), data)
                    .withRivals(holders.majority())
                    .bytes())
            : this;
    return (holders.enough() ? reported : reported.withStatus(202))
        .with(ReplicationLevel.HEADER, String.join(", ", holders.nodes()));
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
