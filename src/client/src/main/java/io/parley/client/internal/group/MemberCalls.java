package io.parley.client.internal.group;

import io.parley.client.Entry;
import io.parley.client.Processor;
import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.StickyNode;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.state.StateBytes;
import io.parley.client.internal.write.Endpoint;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The HTTP requests with which a {@link Processor} acts as a member of its consumer group: it
 * joins, renews its {@link Lease}, polls for entries, and stores and restores checkpoints. Each
 * method makes one attempt at the {@link StickyNode}, and the caller decides about retries.
 * Thread-safe.
 */
public final class MemberCalls {
  static final String STALE_EPOCH = "urn:parley:problem:stale-epoch";
  static final String NOT_OWNER = "urn:parley:problem:not-owner";
  public static final String STATE_MISSING = "urn:parley:problem:state-missing";
  public static final String ARCHIVE_UNAVAILABLE = "urn:parley:problem:archive-unavailable";

  private static final Duration POLL_WAIT = Duration.ofSeconds(5);

  /**
   * The longest list of changed chunks, because servers limit the length of a URL. With a longer
   * one, the whole state is sent.
   */
  private static final int MAX_RANGES_CHARS = 2000;

  /**
   * An entry that a poll has returned. Its {@code ref} identifies it in the list of parked entries,
   * and {@code replay} says that it comes from that list.
   */
  public record Item(int partition, String ref, boolean replay, Entry entry, JsonObject json) {
    static Item of(JsonObject json, Entry entry) {
      return new Item(
          (int) json.number("partition"), json.text("ref"), json.isTrue("replay"), entry, json);
    }
  }

  /**
   * The result of one poll.
   *
   * @param items the entries, by partition
   * @param replayed the requested refs that this page settles; one without an item is no longer in
   *     the log
   * @param overrun whether it skips entries that were cut from the log
   */
  public record Page(
      Map<Integer, List<Item>> items,
      JsonObject cursors,
      Set<String> replayed,
      boolean more,
      boolean overrun) {
    static Page of(JsonObject json, Function<JsonObject, Entry> readEntry) {
      return new Page(
          json.objects("items", item -> Item.of(item, readEntry.apply(item))).stream()
              .collect(Collectors.groupingBy(Item::partition)),
          json.object("cursors"),
          json.items("replayed").stream().map(Json::text).collect(Collectors.toSet()),
          json.isTrue("more"),
          json.isTrue("overrun"));
    }
  }

  private final Nodes nodes;
  private final StickyNode node;
  private final ProcessorOptions options;
  private final Function<JsonObject, Entry> readEntry;
  private final String group;
  private final String member;

  /** The group's settings that the processor has named. */
  private final JsonObject asked;

  /**
   * The origins (incarnations of nodes) that have had the group. If one of them no longer knows it,
   * the group was deleted. Any other node may just not have received it yet.
   */
  private final Set<String> knowGroup = ConcurrentHashMap.newKeySet();

  MemberCalls(Nodes nodes, ProcessorOptions options, Function<JsonObject, Entry> readEntry) {
    this.nodes = nodes;
    this.node = new StickyNode(nodes);
    this.options = options;
    this.readEntry = readEntry;
    this.asked = Json.members(options.definition());
    this.group = "groups/" + options.group();
    this.member = group + "/members/" + options.member();
  }

  public static boolean is(Throwable failure, String type) {
    return failure instanceof RefusedException refusal && refusal.type().equals(type);
  }

  /** Whether the same request may succeed later. */
  static boolean isTemporary(Throwable failure) {
    return failure instanceof UnavailableException
        || (failure instanceof RefusedException refusal
            && (Calls.isTemporary(refusal)
                || refusal.status() == 408
                || refusal.status() == Calls.LIMIT_REACHED
                || is(refusal, STATE_MISSING)));
  }

  /**
   * Whether the failure shows that the member's lease is outdated, so that it must renew before it
   * can go on.
   */
  static boolean needsRenewal(Throwable failure) {
    return is(failure, STALE_EPOCH) || is(failure, NOT_OWNER) || is(failure, Calls.UNKNOWN_NAME);
  }

  void create(Duration timeout) throws InterruptedException {
    Endpoint endpoint = node.current();
    try {
      nodes
          .calls()
          .recordCursor(
              Outcome.await(node.send(Request.json("PUT", group, options.definition()), timeout)));
    } catch (RefusedException e) {
      throw Calls.isTemporary(e) ? node.failOver(endpoint, e) : e;
    }
  }

  /**
   * Joins the group or renews the lease.
   *
   * @param holding the partitions that the member still uses, which no other member may get yet
   */
  Lease renew(Set<Integer> holding, Duration timeout) throws InterruptedException {
    long sentAt = System.nanoTime();
    Endpoint endpoint = node.current();
    String body = Json.object(Map.of("holding", Json.array(holding, Object::toString)));
    try {
      HttpResponse<byte[]> response =
          Outcome.await(node.send(Request.json("PUT", member, body), timeout));
      Route.servedBy(response).ifPresent(knowGroup::add);
      JsonObject lease = Calls.object(response);
      requireOwnGroup(lease);
      return Lease.of(sentAt, lease);
    } catch (RefusedException e) {
      Route.Target target = endpoint.route().target();
      boolean deleted =
          is(e, Calls.UNKNOWN_NAME) && target != null && knowGroup.contains(target.name());
      // This node may not have received the group yet, so the next one is tried. The refusal is
      // final if this very node has had the group before.
      throw Calls.isTemporary(e) || (needsRenewal(e) && !deleted) ? node.failOver(endpoint, e) : e;
    }
  }

  /**
   * Refuses a group whose streams or partitions are not those that the processor has asked for. A
   * node checks that when the processor starts, but a creation at another node can still win.
   */
  private void requireOwnGroup(JsonObject lease) {
    if (asked.has("streams")) {
      requireSame(
          "streams", new TreeSet<>(lease.texts("streams")), new TreeSet<>(asked.texts("streams")));
    }
    if (asked.has("partitions")) {
      requireSame("partitions", lease.number("partitionCount"), asked.number("partitions"));
    }
  }

  private void requireSame(String setting, Object got, Object want) {
    if (!got.equals(want)) {
      throw new RefusedException(
          Calls.CONFLICT,
          "urn:parley:problem:merge-conflict",
          "Group \"%s\" now has the %s %s instead of %s, because it was also created elsewhere, or created again. Use another name, or delete the group"
              .formatted(options.group(), setting, got, want));
    }
  }

  /** Sends further requests to the next node. The application's writes stay where they are. */
  public void tryNextNode(Throwable cause) {
    var _ = node.failOver(node.current(), cause);
  }

  void leave(Duration timeout) throws InterruptedException {
    nodes
        .calls()
        .recordCursor(Outcome.await(node.send(Request.json("DELETE", member, ""), timeout)));
  }

  public CompletableFuture<Page> poll(
      String epoch,
      Map<Integer, String> cursors,
      Collection<String> replay,
      int limit,
      boolean wait) {
    Map<Integer, String> quoted = new TreeMap<>(cursors);
    quoted.replaceAll((partition, cursor) -> Json.quoted(cursor));
    String body =
        Json.object(
            Map.of(
                "epoch",
                Json.quoted(epoch),
                "cursors",
                Json.object(quoted),
                "replay",
                Json.array(replay, Json::quoted)));
    String path =
        member
            + "/poll?limit="
            + limit
            + (wait ? "&wait=" + POLL_WAIT : "")
            + (options.changeHandler() != null
                ? "&changes=true"
                : options.skipsCorrections() ? "&corrections=false" : "")
            + (options.skipsExpired() || options.includesAbsent() ? "&partial=true" : "");
    return node.send(Request.json("POST", path, body), nodes.timeout().plus(POLL_WAIT))
        .thenApply(Calls::object)
        .thenApply(page -> Page.of(page, readEntry));
  }

  /** Makes the group's status show that a partition waits at an entry. */
  public void reportFailure(String epoch, StoredPartition.Parked failure)
      throws InterruptedException {
    String body =
        Json.object(
            Map.of(
                "epoch",
                Json.quoted(epoch),
                "ref",
                Json.quoted(failure.ref()),
                "error",
                Json.quoted(failure.error())));
    nodes
        .calls()
        .recordCursor(
            Outcome.await(
                node.send(Request.json("POST", member + "/failures", body), nodes.timeout())));
  }

  public CompletableFuture<StoredPartition> restore(int partition) {
    // The node may wait for its peers first.
    Duration timeout = nodes.timeout().plus(POLL_WAIT);
    return CompletableFuture.supplyAsync(
        () ->
            StoredPartition.fetch(
                partition,
                options.states()::containsKey,
                path -> Outcome.of(node.send(Request.json("GET", group + path, ""), timeout))),
        nodes.calls().threads());
  }

  /**
   * Uploads a state for the next checkpoint. If the node has an earlier version, only the changed
   * chunks are sent.
   *
   * @param base the root at {@link StateBytes#markStored}; empty to send all chunks
   */
  public void upload(int partition, StateBytes bytes, String base) throws InterruptedException {
    BitSet chunks = bytes.changedChunks();
    int count = (bytes.size() - 1) / StateBytes.CHUNK + 1;
    String ranges = ranges(chunks);
    String path = group + "/partitions/" + partition + "/states";
    if (base.isEmpty() || chunks.cardinality() == count || ranges.length() > MAX_RANGES_CHARS) {
      chunks.set(0, count);
    } else {
      path +=
          "?base=" + base + "&size=" + bytes.size() + (ranges.isEmpty() ? "" : "&chunks=" + ranges);
    }
    // The checkpoint names the root computed here, so a damaged upload makes it fail as missing.
    Outcome.await(
        node.send(
            new Request(
                "POST",
                path,
                "application/octet-stream",
                BodyPublishers.ofByteArray(bytes.copy(chunks))),
            nodes.timeout()));
  }

  private static String ranges(BitSet chunks) {
    StringJoiner ranges = new StringJoiner(",");
    for (int first = chunks.nextSetBit(0); first >= 0; ) {
      int last = chunks.nextClearBit(first) - 1;
      ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
      first = chunks.nextSetBit(last + 1);
    }
    return ranges.toString();
  }

  /**
   * Stores a checkpoint of uploaded states, and returns the id of the partition's latest
   * checkpoint.
   */
  public String checkpoint(
      int partition,
      String epoch,
      String cursor,
      List<StoredPartition.Ref> states,
      Collection<StoredPartition.Parked> parked,
      long millis)
      throws InterruptedException {
    String body =
        Json.object(
            Map.of(
                "epoch",
                Json.quoted(epoch),
                "member",
                Json.quoted(options.member()),
                "cursor",
                Json.quoted(cursor),
                "states",
                Json.array(states, StoredPartition.Ref::json),
                "parked",
                Json.array(parked, StoredPartition.Parked::json),
                "durationMillis",
                millis));
    HttpResponse<byte[]> response =
        Outcome.await(
            node.send(
                Request.json("POST", group + "/partitions/" + partition + "/checkpoints", body),
                nodes.timeout()));
    nodes.calls().recordCursor(response);
    return Calls.object(response).text("id");
  }
}
