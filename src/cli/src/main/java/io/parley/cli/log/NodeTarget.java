package io.parley.cli.log;

import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.app.site.proto.Failure;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.site.LinkCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the loader access to one stream over the node's HTTP API, for {@code parley append}. */
final class NodeTarget implements Target {
  private static final String LINES = "application/x-ndjson";

  private final Api api;
  private final String stream;
  private final @Nullable String nodes;

  /** Whether a write since the last check has reached fewer nodes than {@code --nodes} asks for. */
  private boolean unconfirmed;

  NodeTarget(Api api, String stream, @Nullable String nodes) {
    this.api = api;
    this.stream = Api.encode(stream);
    this.nodes = nodes;
  }

  static Fields fields(JsonObject json) {
    return Fields.parse(json.toString()).orElseThrow();
  }

  private static JsonObject json(Fields fields) {
    return JsonText.parse(fields.toString());
  }

  private static <T> T call(Supplier<T> request) {
    try {
      return request.get();
    } catch (ApiException e) {
      throw new Failure(e.status, String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public List<String> registers(String prefix) {
    return call(() -> api.list("/registers", "&prefix=" + Api.encode(prefix)))
        .objects("items")
        .stream()
        .map(item -> item.text("name"))
        .toList();
  }

  @Override
  public Optional<JsonObject> register(String name) {
    return call(() -> api.find("/registers/" + Api.anyName("NAME", name))).map(NodeTarget::json);
  }

  @Override
  public JsonObject source(String name) {
    return json(
        call(() -> api.get("/sources/" + Api.anyName("SOURCE", name) + "?stream=" + stream)));
  }

  @Override
  public JsonObject entries(@Nullable String after) {
    String path = "/log/entries?order=desc&corrections=true&limit=1000&stream=" + stream;
    return json(call(() -> api.get(after == null ? path : path + "&after=" + Api.encode(after))));
  }

  @Override
  public boolean hasLostEntries() {
    return call(() -> LinkCommand.find(api)).filter(link -> link.has("lostAtSite")).isPresent();
  }

  @Override
  public JsonObject batch(String lines) {
    return post("/batch?atomic=true", LINES, lines);
  }

  @Override
  public JsonObject write(String lines) {
    // An empty batch sends no request, so nothing can confirm that enough nodes have the entries.
    unconfirmed |= lines.isEmpty() && nodes != null;
    return Target.super.write(lines);
  }

  @Override
  public JsonObject events(String array) {
    return post("/streams/" + stream + "/events", "application/cloudevents-batch+json", array);
  }

  @Override
  public JsonObject corrections(String lines, boolean dryRun) {
    String path = "/streams/" + stream + "/corrections";
    return dryRun
        ? json(
            call(() -> api.send(api.request("POST", path + "?dryRun=true", LINES, lines))).body())
        : post(path, LINES, lines);
  }

  private JsonObject post(String path, String mediaType, String body) {
    HttpRequest.Builder request = api.request("POST", path, mediaType, body);
    Api.Reply reply =
        call(() -> api.send(nodes == null ? request : request.header("Parley-Nodes", nodes)));
    unconfirmed |= reply.status() == 202;
    return json(reply.body());
  }

  @Override
  public boolean isUntouched() {
    try {
      return api.get("/streams/" + stream + "/corrections?limit=1").objects("items").isEmpty()
          && api.get("/log/erasures?limit=1").objects("items").isEmpty();
    } catch (ApiException e) {
      // The user may lack the right to see them.
      return false;
    }
  }

  @Override
  public <T> T retrying(Supplier<T> calls) {
    // Api decides by an ApiException whether to retry, so each Failure is unwrapped for it, and the
    // last one is wrapped again.
    return call(
        () ->
            api.retrying(
                () -> {
                  try {
                    return calls.get();
                  } catch (Failure e) {
                    throw e.getCause() instanceof ApiException cause ? cause : e;
                  }
                }));
  }

  @Override
  public boolean awaitsReplication() {
    return nodes != null;
  }

  @Override
  public boolean isReplicated() {
    return !unconfirmed;
  }

  @Override
  public void requireReplicated() {
    if (unconfirmed) {
      unconfirmed = false;
      throw new CommandException(
          Exit.NOT_READY,
          "the node has stored the entries, but --nodes "
              + nodes
              + " is not confirmed. The other nodes get them once they are reachable; see parley status");
    }
  }

  @Override
  public void endedWithoutWrite() {
    if (nodes != null) {
      throw new CommandException(
          Exit.NOT_READY,
          "the node has all entries, but --nodes %s is not confirmed, because the last ones needed no append. To confirm it, run it without --unchecked, as a user who may read and write names under append/%s/"
              .formatted(nodes, stream));
    }
  }
}
