package io.parley.api;

import io.parley.api.admin.DiscoveryJson;
import io.parley.api.admin.ReplicaResource;
import io.parley.api.batch.BatchResource;
import io.parley.api.checkpoint.CheckpointJson;
import io.parley.api.checkpoint.CheckpointPage;
import io.parley.api.checkpoint.CheckpointResource;
import io.parley.api.data.CounterJson;
import io.parley.api.data.MaximumResource;
import io.parley.api.data.NamedList;
import io.parley.api.data.RegisterResource;
import io.parley.api.data.WatchQuery;
import io.parley.api.data.WatchedCounters;
import io.parley.api.data.WatchedRegisters;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.http.QueryFlag;
import io.parley.api.stream.CellEvents;
import io.parley.api.stream.EventSource;
import io.parley.api.stream.WatchFilter;
import io.parley.api.stream.Watchable;
import io.parley.crdt.PnCounter;
import io.parley.node.Node;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.HeaderCell;
import io.parley.replica.MaxCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gives the in-memory cluster the parts of the resources that need no server, so that it parses
 * requests and writes responses as a real node does. Not in the WAR.
 */
public final class DataApi {
  private DataApi() {}

  /** Commits a batch, and returns the response. */
  public static JsonObjectBuilder batch(
      Node node, byte[] body, @Nullable String key, @Nullable String atomic, String instance) {
    return BatchResource.write(node, body, key, QueryFlag.of("atomic", atomic), instance)
        .toCompletableFuture()
        .join()
        .get();
  }

  /**
   * The events of a new watch.
   *
   * @param listing replaces the part of a kind that queries the database
   */
  public static EventSource watch(
      Node node, Map<String, List<String>> query, UnaryOperator<Watchable> listing) {
    WatchQuery asked = WatchQuery.of(query);
    List<WatchFilter> filters =
        List.of(
            new WatchFilter(
                listing.apply(new WatchedCounters(node)), asked.counter(), asked.counters()),
            new WatchFilter(
                listing.apply(new WatchedRegisters(node)), asked.register(), asked.registers()));
    return new CellEvents(
        filters, Optional.empty(), asked.synced(), node::state, node.cells(), () -> {});
  }

  public static JsonObjectBuilder discovery(Node node) {
    return DiscoveryJson.of(node);
  }

  public static byte[] replica(ReplicaState state) {
    return ReplicaResource.json(state);
  }

  public static JsonObjectBuilder counter(String name, PnCounter counter) {
    return CounterJson.of(name, counter);
  }

  public static JsonObjectBuilder maximum(MaxCell cell) {
    return MaximumResource.json(cell);
  }

  public static JsonObjectBuilder register(RegisterCell cell) {
    return RegisterResource.json(cell);
  }

  public static UnknownNameException unknown(String what, String name) {
    return NamedList.unknown(what, name);
  }

  public static CheckpointService.OpeningRequest opening(byte[] body) {
    return CheckpointResource.opening(JsonFields.parse(body, CheckpointResource.FIELDS));
  }

  public static JsonObjectBuilder checkpoint(CheckpointView view) {
    return CheckpointJson.of(view);
  }

  public static JsonObjectBuilder submitted(HeaderCell header, CheckpointView view) {
    return CheckpointJson.submitted(header, view);
  }

  public static JsonObjectBuilder checkpoints(
      List<CheckpointView> all,
      @Nullable String status,
      @Nullable String limit,
      @Nullable String after) {
    return CheckpointPage.of(
        all, CheckpointPage.status(status), Paging.limit(limit), CheckpointPage.place(after));
  }
}
