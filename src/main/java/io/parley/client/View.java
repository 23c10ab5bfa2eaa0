package io.parley.client;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A named index over some streams, from which every node computes totals and searches. Defining,
 * trying and deleting it need the role {@code parley-admin}. Immutable.
 *
 * <pre>{@code
 * View usage = parley.view("usage");
 * usage.define("{\"streams\":[\"usage.*\"],\"values\":{\"tokens\":{\"sum\":\"/tokens\"}}}");
 * usage.totals(ChronoUnit.MONTHS, "key").forEach(System.out::println);
 * }</pre>
 */
public final class View extends ViewQuery {
  private final String name;

  View(Nodes nodes, String name) {
    super(nodes, "views/" + Arguments.name("view", name), ViewSelection.ALL, List.of());
    this.name = name;
  }

  /** The same view, with another replication level for {@link #define} and {@link #delete}. */
  public View withLevel(ReplicationLevel level) {
    return new View(nodes.withLevel(level), name);
  }

  /**
   * Creates or replaces the view, which then fills from the log in the background. An equal
   * definition changes nothing, so an application may call this at each start.
   *
   * @param definition in JSON
   * @throws RefusedException naming the field that is wrong
   */
  public ViewStatus define(String definition) {
    return Outcome.of(defineAsync(definition));
  }

  /** As {@link #define}, without waiting. */
  public CompletableFuture<ViewStatus> defineAsync(String definition) {
    return change("PUT", Objects.requireNonNull(definition, "definition"))
        .thenApply(Json::members)
        .thenApply(ViewStatus::of);
  }

  /** What a definition makes of its streams' latest entries, newest first. It stores nothing. */
  public List<ViewEntry> dryRun(String definition) {
    return Outcome.of(dryRunAsync(definition));
  }

  /** As {@link #dryRun}, without waiting. */
  public CompletableFuture<List<ViewEntry>> dryRunAsync(String definition) {
    return RepeatableCall.readView(
            nodes, MemberCalls.request("PUT", path + "?dryRun=true", definition))
        .thenApply(page -> page.objects("items", ViewEntry::of));
  }

  /** Its definition and progress at the responding node; empty if that has no such view. */
  public Optional<ViewStatus> status() {
    return Outcome.of(statusAsync());
  }

  /** As {@link #status}, without waiting. */
  public CompletableFuture<Optional<ViewStatus>> statusAsync() {
    return Nodes.ifKnown(RepeatableCall.readView(nodes, path).thenApply(ViewStatus::of));
  }

  /**
   * The entries that are in no total, with the reasons: those that the view cannot read, and those
   * that conflict with an earlier entry of their identity.
   */
  public Stream<ViewEntry> rejected() {
    return entries(path + "/rejected");
  }

  /**
   * Deletes the view at all nodes. Its entries stay in the log.
   *
   * @throws RefusedException if there is no such view
   */
  public void delete() {
    Outcome.of(deleteAsync());
  }

  /** As {@link #delete}, without waiting. */
  public CompletableFuture<Void> deleteAsync() {
    return change("DELETE", "").thenAccept(body -> {});
  }

  private CompletableFuture<String> change(String method, String json) {
    return nodes
        .call(MemberCalls.request(method, path, json))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    Calls.cause(failure) instanceof RefusedException refusal
                        ? Feature.VIEWS.explain(refusal)
                        : failure))
        .thenApply(Calls::json);
  }
}
