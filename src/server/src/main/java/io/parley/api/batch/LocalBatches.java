package io.parley.api.batch;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.access.Caller;
import io.parley.api.body.BatchBudget;
import io.parley.api.guard.AccessControl;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.Preferences;
import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.JsonBody;
import io.parley.api.response.Replication;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.session.ReplicationLevel;
import io.parley.api.session.Sessions;
import io.parley.api.session.Target;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnconfirmedException;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /batch} for the client in another application of the same server, at {@code
 * java:global/parley/LocalBatches}. The view is local, so no network port leads here. Only maps of
 * strings cross it, so the applications share no class.
 *
 * <p>A call has {@code origin}, {@code authorization}, {@code body}, {@code atomic}, which must be
 * false, and perhaps {@code key}, {@code lane}, {@code deadline}, {@code time}, {@code failover},
 * {@code target}, {@code nodes} and {@code prefer}, which are as the headers. The answer has {@code
 * status}, {@code mediaType}, {@code cursor}, {@code servedBy}, {@code time}, {@code body} and, for
 * a level, {@code nodes}. It is empty if the call is for another node or is not admitted. The
 * client then uses HTTP, where a refusal is explained.
 */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class LocalBatches {
  private static final String CONTEXT_PATH = "/parley";
  private static final String INSTANCE = CONTEXT_PATH + Paths.BASE + "/batch";

  @Inject private AccessControl access;
  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<DataServices> data;
  @Inject private Service<PrometheusMeterRegistry> metrics;

  @Inject private Sessions sessions;
  @Inject private BatchBudget budget;
  @Inject private Replication replication;

  /** Writes a batch, and waits for its commit. The caller's transaction has no part in it. */
  public Map<String, String> write(Map<?, ?> call) {
    if (!(call.get("authorization") instanceof String authorization
        && call.get("body") instanceof String text
        && "false".equals(call.get("atomic")))) {
      return Map.of();
    }
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    RequestContext context = new RequestContext("POST", CONTEXT_PATH, INSTANCE);
    try {
      return admits(context, call, authorization, body)
          ? respond(context.caller(), call, body)
          : Map.of();
    } finally {
      context.end();
    }
  }

  private Map<String, String> respond(Caller caller, Map<?, ?> call, byte[] body) {
    String prefer = call.get("prefer") instanceof String text ? text : "";
    try {
      String key = IdempotencyKey.of(text(call, "key"), text(call, "lane"), caller);
      return write(
          caller,
          body,
          BatchTerms.of(
              key,
              false,
              Preferences.minimal(List.of(prefer)),
              header -> text(call, header.name().toLowerCase(Locale.ROOT))),
          ReplicationLevel.of(text(call, "nodes"), prefer));
    } catch (RuntimeException e) {
      Problem problem = Problems.of(e);
      return answer(problem.status(), Problem.MEDIA_TYPE, problem.body(INSTANCE));
    }
  }

  private static @Nullable String text(Map<?, ?> call, String name) {
    return call.get(name) instanceof String text ? text : null;
  }

  /**
   * Whether the call is meant for this very node, is within the limits, and has a valid login. The
   * client names the origin that it knows from HTTP, so that it cannot write to another Parley that
   * happens to run in its own server. On success, the context has the caller and holds memory for
   * the batch.
   */
  private boolean admits(
      RequestContext context, Map<?, ?> call, String authorization, byte[] body) {
    try {
      if (!node.state().current().toString().equals(call.get("origin"))
          || (call.get("target") instanceof String target
              && Target.problem(target, node).isPresent())
          || body.length > settings.get().get(LimitSettings.MAX_LINES_BYTES)
          || !access.admitsLocal(context, List.of(authorization))) {
        return false;
      }
      budget.reserve(context, body, settings.get().get(LimitSettings.MAX_LINES));
      return true;
    } catch (ReplicationException e) {
      // The node has no room, has not started, or is stopping.
      return false;
    }
  }

  private Map<String, String> write(
      Caller caller, byte[] body, BatchTerms terms, Optional<ReplicationLevel> level) {
    metrics.get().counter("parley.local.batches").increment();
    try {
      JsonBody written =
          BatchResource.write(data.get(), caller, body, terms, INSTANCE)
              .toCompletableFuture()
              .get(AsyncResponses.WAIT.toSeconds(), TimeUnit.SECONDS);
      if (level.isEmpty()) {
        return answer(200, MediaTypes.JSON, written.bytes());
      }
      Replication.Holders holders =
          replication
              .of(level.get(), written)
              .toCompletableFuture()
              .get(AsyncResponses.WAIT.toSeconds(), TimeUnit.SECONDS);
      Map<String, String> response =
          answer(holders.enough() ? 200 : 202, MediaTypes.JSON, holders.complete(written).bytes());
      response.put("nodes", String.join(", ", holders.nodes()));
      return response;
    } catch (ExecutionException e) {
      throw new CompletionException(e);
    } catch (TimeoutException e) {
      throw new UnconfirmedException(
          "The batch was not confirmed within %d s, and may have been written. Repeat it with the same idempotency key."
              .formatted(AsyncResponses.WAIT.toSeconds()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnconfirmedException(
          "The wait for the commit was interrupted, and the batch may have been written. Repeat it with the same idempotency key.",
          e);
    }
  }

  private Map<String, String> answer(int status, String mediaType, byte[] body) {
    Map<String, String> answer = new HashMap<>();
    answer.put("status", Integer.toString(status));
    answer.put("mediaType", mediaType);
    answer.put("body", new String(body, StandardCharsets.UTF_8));
    try {
      answer.put("cursor", sessions.now(false));
      answer.put("time", Long.toString(node.hybridTime()));
      answer.put("servedBy", node.state().current().toString());
    } catch (ReplicationException e) {
      // The node is stopping. That must not turn a committed write into a refusal.
      answer.putIfAbsent("cursor", "");
    }
    return answer;
  }
}
