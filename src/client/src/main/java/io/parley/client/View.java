package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.RepeatableCall;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewPages;
import io.parley.client.internal.view.ViewSelection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A named index over some streams, from which every node computes totals and searches. Defining,
 * trying and deleting it, and closing its periods, need the role {@code parley-admin}. Immutable.
 *
 * <pre>{@code
 * View usage = parley.view("usage");
 * usage.define("{\"streams\":[\"usage.*\"],\"values\":{\"tokens\":{\"sum\":\"/tokens\"}}}");
 * usage.totals(ChronoUnit.MONTHS, "key").forEach(System.out::println);
 * }</pre>
 *
 * @since 1.0.0
 */
public final class View extends ViewQuery {
  private final String name;
  private final boolean confirmed;

  View(Nodes nodes, String name) {
    this(nodes, name, false, Shape.DEFAULT);
  }

  private View(Nodes nodes, String name, boolean confirmed, Shape shape) {
    super(nodes, "views/" + Arguments.name("view", name), ViewSelection.ALL, shape);
    this.name = name;
    this.confirmed = confirmed;
  }

  /** The same view, with another replication level for {@link #define} and {@link #delete}. */
  public View withLevel(ReplicationLevel level) {
    return new View(nodes.withLevel(level), name, confirmed, shape);
  }

  /**
   * The same view, but {@link #define}, {@link #defineFrom} and {@link #delete} accept their
   * losses. Otherwise they throw {@link ConfirmationRequiredException} if they would drop a price,
   * show more to customer links, leave entries unbilled, or delete thresholds.
   *
   * @since 2.0.0
   */
  public View confirmed() {
    return new View(nodes, name, true, shape);
  }

  /**
   * The same view, whose totals, unbilled amounts, closings and {@link Thresholds#usage} may leave
   * entries out.
   */
  @Override
  public View allowPartial() {
    return new View(nodes, name, confirmed, super.allowPartial().shape);
  }

  /**
   * Creates or replaces the view, which then fills from the log in the background. An equal
   * definition changes nothing, but any other also drops the changes of {@link #defineFrom}, and
   * must then be {@link #confirmed}. At an application's start, call {@link #defineIfAbsent}.
   *
   * @param definition in JSON. With a {@code "period"}, the view has statements, and with a {@code
   *     "grace"} they are made without a request
   * @throws RefusedException naming the field that is wrong, or if the view has statements and
   *     anything but its grace would change; see {@link #defineFrom}
   */
  public ViewStatus define(String definition) {
    return Outcome.of(defineAsync(definition));
  }

  /** As {@link #define}, without waiting. */
  public CompletableFuture<ViewStatus> defineAsync(String definition) {
    return put(path, definition);
  }

  /**
   * As {@link #define}, but it leaves a view alone that the responding node has. For such a view,
   * the right to read it is enough.
   *
   * @since 1.1.0
   */
  public ViewStatus defineIfAbsent(String definition) {
    return Outcome.of(defineIfAbsentAsync(definition));
  }

  /**
   * As {@link #defineIfAbsent}, without waiting.
   *
   * @since 1.1.0
   */
  public CompletableFuture<ViewStatus> defineIfAbsentAsync(String definition) {
    // A user who may not define views gets a 403. That is no failure if the view exists already.
    return put(path + "?ifAbsent=true", definition)
        .exceptionallyCompose(
            failure ->
                Calls.cause(failure) instanceof RefusedException refusal && refusal.status() == 403
                    ? statusAsync().thenApply(present -> present.orElseThrow(() -> refusal))
                    : CompletableFuture.failedFuture(failure));
  }

  /**
   * Changes the view from a period on, as for a new price or field. Earlier periods keep their
   * definition. Fields and values can be added, but not removed.
   *
   * @param period as in {@link ViewPeriod#name}; later than all closed ones
   * @throws RefusedException if that period is closed, or the change would move entries to other
   *     periods
   */
  public ViewStatus defineFrom(String period, String definition) {
    return Outcome.of(defineFromAsync(period, definition));
  }

  /** As {@link #defineFrom}, without waiting. */
  public CompletableFuture<ViewStatus> defineFromAsync(String period, String definition) {
    return put(Nodes.withParameter(path, "from", Arguments.period(period)), definition);
  }

  private CompletableFuture<ViewStatus> put(String query, String definition) {
    return change("PUT", query, Objects.requireNonNull(definition, "definition"))
        .thenApply(Json::members)
        .thenApply(ViewStatus::of);
  }

  /** What a definition makes of its streams' latest entries, newest first. It stores nothing. */
  public List<ViewEntry> dryRun(String definition) {
    return Outcome.of(dryRunAsync(definition));
  }

  /** As {@link #dryRun}, without waiting. */
  public CompletableFuture<List<ViewEntry>> dryRunAsync(String definition) {
    return trial(definition).thenApply(page -> page.objects("items", ViewEntry::of));
  }

  /**
   * The likely mistakes that a {@link #dryRun} finds, such as a path at which no entry has a value.
   * They are sentences for people.
   */
  public List<String> dryRunWarnings(String definition) {
    JsonObject trial = Outcome.of(trial(definition));
    return Stream.concat(trial.texts("dropped").stream(), trial.texts("warnings").stream())
        .toList();
  }

  /**
   * As {@link #dryRunWarnings}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> dryRunWarningsAsync(String definition) {
    return Threads.inBackground(() -> dryRunWarnings(definition));
  }

  /**
   * The stable codes of the {@link #dryRunWarnings}, in the same order.
   *
   * @since 1.2.0
   */
  public List<String> dryRunWarningCodes(String definition) {
    JsonObject trial = Outcome.of(trial(definition));
    return Stream.concat(trial.texts("droppedCodes").stream(), trial.texts("warningCodes").stream())
        .toList();
  }

  /**
   * As {@link #dryRunWarningCodes}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> dryRunWarningCodesAsync(String definition) {
    return Threads.inBackground(() -> dryRunWarningCodes(definition));
  }

  private CompletableFuture<JsonObject> trial(String definition) {
    return RepeatableCall.read(nodes, Request.json("PUT", path + "?dryRun=true", definition));
  }

  /** Its definition and progress at the responding node; empty if that has no such view. */
  public Optional<ViewStatus> status() {
    return Outcome.of(statusAsync());
  }

  /** As {@link #status}, without waiting. */
  public CompletableFuture<Optional<ViewStatus>> statusAsync() {
    return Nodes.ifKnown(RepeatableCall.read(nodes, path).thenApply(ViewStatus::of));
  }

  /**
   * The entries that are in no total, with the reasons: those that the view cannot read, and those
   * that conflict with an earlier entry of their identity.
   */
  public Stream<ViewEntry> rejected() {
    return entries(path + "/rejected");
  }

  /** Its thresholds, which warn when a key's total for a period reaches a level. */
  public Thresholds thresholds() {
    return new Thresholds(nodes, path, name, shape.allowsPartial());
  }

  /** The periods that have entries or statements, the latest first. */
  public Stream<ViewPeriod> periods() {
    return new ViewPages(nodes, path + "/periods")
        .items(period -> new ViewPeriod(nodes, period, false));
  }

  /**
   * A period with its statements, even if it has no entries.
   *
   * @param period as in {@link ViewPeriod#name}
   * @throws RefusedException if the view has no period, or one of another length
   */
  public ViewPeriod period(String period) {
    return Outcome.of(periodAsync(period));
  }

  /** As {@link #period}, without waiting. */
  public CompletableFuture<ViewPeriod> periodAsync(String period) {
    return RepeatableCall.read(nodes, accepting(pathOf(period)))
        .thenApply(found -> new ViewPeriod(nodes, found, shape.allowsPartial()));
  }

  /**
   * The lines that a period's next statement would have now.
   *
   * @param by as in {@link ViewStatement#lines}
   * @throws PartialResultException if they would leave out rejected, conflicting or lost entries,
   *     unless you {@link #allowPartial}
   */
  public Stream<StatementLine> unbilled(String period, String... by) {
    return new ViewPages(nodes, accepting(StatementLine.splitBy(pathOf(period) + "/unbilled", by)))
        .items(StatementLine::new);
  }

  /**
   * Puts a period's unbilled entries into its next statement, and returns its last statement. That
   * is an earlier one if nothing is new, so the call is safe to repeat at any node. To miss none
   * that another call or the grace has made, bill from {@link ViewPeriod#statements}.
   *
   * @throws PeriodWaitingException with the nodes that have not reported
   * @throws PartialResultException if it would leave out rejected, conflicting or lost entries,
   *     unless you {@link #allowPartial}
   * @throws RefusedException if the period has not ended, or is excluded
   * @throws UnconfirmedException if the closing may have been done, or outlasts the client's
   *     timeout. It then goes on; call again for its result
   */
  public ViewStatement closePeriod(String period) {
    return Outcome.of(closePeriodAsync(period));
  }

  /** As {@link #closePeriod}, without waiting. */
  public CompletableFuture<ViewStatement> closePeriodAsync(String period) {
    return close(pathOf(period) + "/statements");
  }

  /**
   * As {@link #closePeriod}, even if the period has not ended or nodes are missing. The entries
   * that it lacks go into a supplement. While a node is missing, the statement is not final.
   */
  public ViewStatement forceClosePeriod(String period) {
    return Outcome.of(forceClosePeriodAsync(period));
  }

  /** As {@link #forceClosePeriod}, without waiting. */
  public CompletableFuture<ViewStatement> forceClosePeriodAsync(String period) {
    return close(pathOf(period) + "/statements?force=true");
  }

  private CompletableFuture<ViewStatement> close(String query) {

    return Nodes.ifIncomplete(
            RepeatableCall.closePeriod(nodes, Request.json("POST", accepting(query), "")))
        .thenApply(statement -> new ViewStatement(nodes, statement));
  }

  private String accepting(String query) {
    return shape.allowsPartial() ? Nodes.withParameter(query, "partial", "true") : query;
  }

  private String pathOf(String period) {
    return path + "/periods/" + Arguments.period(period);
  }

  /**
   * Issues a link to one customer's totals and statements in this view. It is not stored, so an
   * application can issue one for each visit. It shows {@link LinkOptions#totals}.
   *
   * @param lifetime from a second to 90 days
   * @throws RefusedException if the caller can read no such view
   */
  public CustomerLink linkForKey(String key, Duration lifetime) {
    return Outcome.of(linkForKeyAsync(key, lifetime));
  }

  /** As {@link #linkForKey}, without waiting. */
  public CompletableFuture<CustomerLink> linkForKeyAsync(String key, Duration lifetime) {
    return linkForKeyAsync(key, lifetime, LinkOptions.totals());
  }

  /**
   * As {@link #linkForKey(String, Duration)}, with a choice of what the link shows.
   *
   * @since 1.1.0
   */
  public CustomerLink linkForKey(String key, Duration lifetime, LinkOptions options) {
    return Outcome.of(linkForKeyAsync(key, lifetime, options));
  }

  /**
   * As {@link #linkForKey(String, Duration, LinkOptions)}, without waiting.
   *
   * @since 1.1.0
   */
  public CompletableFuture<CustomerLink> linkForKeyAsync(
      String key, Duration lifetime, LinkOptions options) {
    return CustomerLink.issue(
        nodes, name, "keys", Objects.requireNonNull(key, "key"), lifetime, options);
  }

  /** As {@link #linkForKey}, for the entries that one site has sent. */
  public CustomerLink linkForSite(String site, Duration lifetime) {
    return Outcome.of(linkForSiteAsync(site, lifetime));
  }

  /** As {@link #linkForSite}, without waiting. */
  public CompletableFuture<CustomerLink> linkForSiteAsync(String site, Duration lifetime) {
    return linkForSiteAsync(site, lifetime, LinkOptions.totals());
  }

  /**
   * As {@link #linkForSite(String, Duration)}, with a choice of what the link shows.
   *
   * @since 1.1.0
   */
  public CustomerLink linkForSite(String site, Duration lifetime, LinkOptions options) {
    return Outcome.of(linkForSiteAsync(site, lifetime, options));
  }

  /**
   * As {@link #linkForSite(String, Duration, LinkOptions)}, without waiting.
   *
   * @since 1.1.0
   */
  public CompletableFuture<CustomerLink> linkForSiteAsync(
      String site, Duration lifetime, LinkOptions options) {
    return CustomerLink.issue(
        nodes, name, "sites", Arguments.name("site", site), lifetime, options);
  }

  /**
   * What {@link #delete} would lose, such as thresholds, or entries that no statement has billed.
   * They are sentences for people. It deletes nothing.
   *
   * @throws RefusedException if there is no such view
   * @since 1.2.0
   */
  public List<String> deletionWarnings() {
    return Outcome.of(RepeatableCall.read(nodes, path + "/deletion")).texts("warnings");
  }

  /**
   * As {@link #deletionWarnings}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<String>> deletionWarningsAsync() {
    return Threads.inBackground(this::deletionWarnings);
  }

  /**
   * Deletes the view at all nodes. Its entries stay in the log. See {@link #confirmed}.
   *
   * @throws RefusedException if there is no such view
   */
  public void delete() {
    Outcome.of(deleteAsync());
  }

  /** As {@link #delete}, without waiting. */
  public CompletableFuture<Void> deleteAsync() {
    return change("DELETE", path, "").thenAccept(body -> {});
  }

  private CompletableFuture<String> change(String method, String query, String json) {
    String target = confirmed ? Nodes.withParameter(query, "confirm", "true") : query;
    return nodes.call(Request.json(method, target, json)).thenApply(Calls::json);
  }
}
