package io.parley.cli.log;

import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Appends lines in atomic batches, one after the other, so that what is stored is always a prefix
 * of the input.
 */
final class BatchSender {
  private static final int MAX_CHARS = 512 << 10;
  private static final Set<Integer> CAUSED_BY_A_LINE = Set.of(400, 409, 413);

  private record Pending(String place, String json, Bookmark end) {}

  private final Api api;
  private final @Nullable Resumption resumption;
  private final @Nullable String nodes;
  private final LineFormat format;
  private final String stream;
  private final String opening;

  /** What precedes a line's number in the member that identifies it. */
  private final String numbering;

  private final List<Pending> pending = new ArrayList<>();
  private int maxLines;
  private int chars;
  private long appended;
  private @Nullable String lastPlace;

  /** Without {@code resumption} or ids of their own, entries get ids that only this run repeats. */
  BatchSender(
      Api api,
      String stream,
      LineFormat format,
      @Nullable Resumption resumption,
      @Nullable String nodes,
      int maxLines) {
    this.api = api;
    this.resumption = resumption;
    this.nodes = nodes;
    this.maxLines = maxLines;
    this.format = format;
    this.stream = stream;
    this.opening = "{\"op\":\"append\",\"stream\":" + new JsonPrimitive(stream) + ",";
    this.numbering =
        resumption == null
            ? "\"id\":\"" + UUID.randomUUID() + "#"
            : "\"source\":" + new JsonPrimitive(resumption.source()) + ",\"sourceSequence\":";
  }

  /** How many entries were new to the node. */
  long appended() {
    return appended;
  }

  /** The last line that was acknowledged; null if none. */
  @Nullable String lastPlace() {
    return lastPlace;
  }

  void add(Line line, Bookmark end) {
    String identity =
        format.hasIds() ? "" : numbering + end.entries() + (resumption == null ? "\"," : ",");
    String json = format.cloudEvents ? line.members() : opening + identity + line.members() + "}\n";
    pending.add(new Pending(line.place(), json, end));
    chars += json.length();
    if (pending.size() >= maxLines || chars >= MAX_CHARS) {
      flush();
    }
  }

  void flush() {
    List<Pending> batch = List.copyOf(pending);
    pending.clear();
    chars = 0;
    if (!batch.isEmpty()) {
      send(batch);
    }
  }

  /** Waits for {@code --nodes} to have what an earlier run appended. */
  void confirm(Bookmark end) {
    if (nodes != null && resumption != null) {
      String line = resumption.save(end);
      requireReplicated(api.retrying(() -> post(line)));
    }
  }

  /** Halves a rejected batch, until it fits the node's limits or the bad line stands alone. */
  private void send(List<Pending> batch) {
    try {
      commit(batch);
    } catch (ApiException e) {
      String reason =
          String.valueOf(e.getMessage())
              .replaceFirst("^(line|event) [0-9]+(, column [0-9]+)?: ", "");
      if (!CAUSED_BY_A_LINE.contains(e.status)) {
        throw new CommandException(e.exit, reason, e);
      }
      if (batch.size() == 1) {
        throw new CommandException(e.exit, batch.get(0).place() + ": " + reason, e);
      }
      int half = batch.size() / 2;
      maxLines = Math.min(maxLines, half);
      send(batch.subList(0, half));
      send(batch.subList(half, batch.size()));
    }
  }

  private void commit(List<Pending> batch) {
    Pending last = batch.get(batch.size() - 1);
    String entries =
        batch.stream()
            .map(Pending::json)
            .collect(Collectors.joining(format.cloudEvents ? "," : ""));
    String bookmark = resumption == null ? "" : resumption.save(last.end());
    AtomicInteger attempts = new AtomicInteger();
    Api.Reply reply =
        api.retrying(
            () -> {
              // After a lost response, the entries may be cut already, and their identities
              // forgotten.
              boolean stored =
                  attempts.getAndIncrement() > 0
                      && resumption != null
                      && resumption.has(last.end());
              if (stored) {
                return post(bookmark);
              }
              return format.cloudEvents ? postEvents(entries, bookmark) : post(entries + bookmark);
            });
    long known =
        reply.body().objects("items").stream()
            .filter(item -> (format.cloudEvents ? item : item.object("body")).flag("duplicate"))
            .count();
    appended += batch.size() - (attempts.get() > 1 ? 0 : known);
    lastPlace = last.place();
    if (resumption != null) {
      resumption.saved();
    }
    requireReplicated(reply);
  }

  private Api.Reply post(String lines) {
    if (lines.isEmpty()) {
      // There is no write whose replication could be awaited.
      return new Api.Reply(nodes == null ? 200 : 202, Fields.of());
    }
    return post("/batch?atomic=true", "application/x-ndjson", lines);
  }

  /**
   * Events have a route of their own, so their bookmark follows them. If it is lost, they are sent
   * again and their ids make them duplicates.
   */
  private Api.Reply postEvents(String events, String bookmark) {
    String path = "/streams/" + Api.encode(stream) + "/events";
    Api.Reply reply = post(path, "application/cloudevents-batch+json", "[" + events + "]");
    return reply.status() == 202 || bookmark.isEmpty()
        ? reply
        : new Api.Reply(post(bookmark).status(), reply.body());
  }

  private Api.Reply post(String path, String mediaType, String body) {
    HttpRequest.Builder request = api.request("POST", path, mediaType, body);
    return api.send(nodes == null ? request : request.header("Parley-Nodes", nodes));
  }

  private void requireReplicated(Api.Reply reply) {
    if (reply.status() == 202) {
      throw new CommandException(
          Exit.NOT_READY,
          "the node has stored the entries, but --nodes " + nodes + " is not confirmed");
    }
  }
}
