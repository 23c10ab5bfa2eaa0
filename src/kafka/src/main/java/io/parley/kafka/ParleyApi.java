package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import io.parley.app.load.option.JsonText;
import io.parley.app.statement.ProducerProgress;
import io.parley.app.statement.Records;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.UserFiles;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * The program's HTTP client for Parley. Each call makes one attempt, and after a failure the next
 * call goes to the next node. Thread-safe.
 */
final class ParleyApi {
  /** Parley cannot take a request now, which is no fault of the records in it. */
  static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnavailableException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  private static final Gson GSON = new Gson();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Settings settings;
  private final List<String> nodes;
  private final HttpClient http;
  private final AtomicInteger node = new AtomicInteger();

  ParleyApi(Settings settings) {
    this.settings = settings;
    // A URL may end with /parley, /parley/api/v1 or neither. The look-behind protects a host that
    // is itself named parley, as in http://parley.
    this.nodes =
        settings.list("url").stream()
            .map(
                url ->
                    ConnectionOptions.url(url)
                            .toString()
                            .replaceFirst("(?<!/)(/parley(/api/v1)?)?/*$", "")
                        + "/parley/api/v1")
            .toList();
    HttpClient.Builder client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
    settings.path("cacert").map(ConnectionOptions::trusting).ifPresent(client::sslContext);
    this.http = client.build();
  }

  /** Empty if the register has no value. The node must have the writes of the cursor. */
  Optional<String> register(String name, @Nullable String cursor) {
    HttpResponse<String> response =
        call(HttpRequest.newBuilder(), pathOf(name), cursor, Set.of(404));
    return Optional.of(response.body()).filter(body -> response.statusCode() != 404);
  }

  void put(String name, String json) {
    var _ = call(write("PUT", RecordReader.JSON, json), pathOf(name), null, Set.of());
  }

  /** Reads one of the registers in which the program keeps its own state for the stream. */
  <T> Optional<T> load(String part, Class<T> type) {
    return register(ProducerProgress.registerOf(settings.stream) + "/" + part, null)
        .map(json -> GSON.fromJson(json, type));
  }

  void store(String part, Object state) {
    put(ProducerProgress.registerOf(settings.stream) + "/" + part, GSON.toJson(state));
  }

  private static String pathOf(String register) {
    return "/registers/" + URLEncoder.encode(register, UTF_8);
  }

  /** Appends all of some plain entries or CloudEvents, or returns the response that refuses one. */
  HttpResponse<String> append(List<NewEntry> entries, @Nullable String cursor) {
    boolean plain = !entries.get(0).mediaType().startsWith("application/cloudevents");
    String body =
        entries.stream()
            .map(entry -> plain ? line(entry) : new String(entry.payload(), UTF_8))
            .collect(Collectors.joining(",", "[", "]"));
    return call(
        write("POST", plain ? RecordReader.JSON : "application/cloudevents-batch+json", body),
        plain ? "/batch?atomic=true" : "/streams/" + settings.stream + "/events",
        cursor,
        Set.of(400, 409, 413, 422));
  }

  private static String line(NewEntry entry) {
    Identity identity = Objects.requireNonNull(entry.attributes().identity());
    return JsonText.object(
            "op",
            "append",
            "stream",
            entry.stream(),
            "entryKey",
            entry.attributes().key(),
            "id",
            identity.id(),
            "source",
            identity.source(),
            "sourceSequence",
            identity.source() == null ? null : identity.sequence(),
            "mediaType",
            entry.mediaType(),
            "base64",
            Base64.getEncoder().encodeToString(entry.payload()))
        .toString();
  }

  private HttpRequest.Builder write(String method, String type, String body) {
    return HttpRequest.newBuilder()
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .header("Content-Type", type)
        .header("Parley-Nodes", settings.get("nodes").orElse("majority"));
  }

  /**
   * Sends a request to the current node, and returns a success or an expected refusal. Any other
   * outcome throws an {@link UnavailableException}. That includes 202, which means that too few
   * nodes have confirmed a write.
   *
   * @param cursor covers earlier writes that the node must have before it answers
   * @param refusals the error statuses that the caller handles itself
   */
  private HttpResponse<String> call(
      HttpRequest.Builder request, String path, @Nullable String cursor, Set<Integer> refusals) {
    int index = node.get();
    // The file is read each time, so a token can be replaced without a restart.
    settings
        .path("token-file")
        .ifPresent(file -> request.header("Authorization", "Bearer " + UserFiles.secret(file)));
    Optional.ofNullable(cursor).ifPresent(seen -> request.header("Parley-Cursor", seen));
    try {
      HttpResponse<String> response =
          http.send(
              request.uri(URI.create(nodes.get(index) + path)).timeout(TIMEOUT).build(),
              HttpResponse.BodyHandlers.ofString());
      int status = response.statusCode();
      // A response counts only if it comes from Parley, because a server without Parley also
      // answers 404, which would look like an empty register. The exception is 413, with which a
      // proxy too can say that a record is too large.
      boolean ours =
          status < 400
              ? response.headers().firstValue("Parley-Served-By").isPresent()
              : status == 413 || isProblem(response);
      if (ours && (status == 200 || status == 201 || status == 204 || refusals.contains(status))) {
        return response;
      }
      String advice = status == 401 || status == 403 ? " (see parley.token-file)" : "";
      throw failed(index, reasonOf(response) + advice, null);
    } catch (IOException e) {
      throw failed(
          index, e instanceof ConnectException ? "cannot connect" : CommandException.reason(e), e);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  private UnavailableException failed(int index, String reason, @Nullable Throwable cause) {
    node.compareAndSet(index, (index + 1) % nodes.size());
    return new UnavailableException(nodes.get(index) + ": " + reason, cause);
  }

  private static boolean isProblem(HttpResponse<String> response) {
    return response
        .headers()
        .firstValue("Content-Type")
        .orElse("")
        .startsWith("application/problem+json");
  }

  static String reasonOf(HttpResponse<String> response) {
    if (!isProblem(response)) {
      return response.statusCode() == 202
          ? "fewer nodes than parley.nodes have confirmed"
          : "HTTP " + response.statusCode();
    }
    return Records.read(
        response.body().getBytes(UTF_8),
        problem ->
            problem.getString("detail", "HTTP " + response.statusCode())
                + (problem.getString("type", "").endsWith("behind")
                    ? ". If Parley has lost entries in a restore, stop all instances and run the command resend."
                    : ""));
  }
}
