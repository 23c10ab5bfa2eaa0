package io.parley.api.tlog;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.api.server.Scheduler;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.head.HeadService;
import io.parley.persistence.query.LogReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Responds with receipts once they have their signatures. */
@ApplicationScoped
public class ReceiptResponses {
  @Inject private NodeStatus node;
  @Inject private Service<HeadService> heads;
  @Inject private Service<LogReader> logReader;
  @Inject private Service<DataServices> data;
  @Inject private PageBudget budget;
  @Inject private Scheduler scheduler;
  @Inject private AsyncResponses responses;

  public SignedLogs logs() {
    return new SignedLogs(heads.get(), new StoredEntries(node, logReader, data.get().wholeLog()));
  }

  /** Completes when the receipts should be read. It holds no thread. */
  public CompletableFuture<?> signatures(List<ReceiptRequest> receipts) {
    return CompletableFuture.allOf(
        receipts.stream()
            .map(receipt -> ReceiptWait.start(receipt, heads.get(), scheduler::after))
            .toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Returns the response, or null if it follows after a wait.
   *
   * @param payloadBytes of the entries in the body
   */
  public @Nullable Response respond(
      HttpServletRequest request,
      List<ReceiptRequest> receipts,
      long payloadBytes,
      Supplier<byte[]> body,
      UnaryOperator<Response.ResponseBuilder> headers) {
    RequestContext call = RequestContext.of(request);
    Supplier<Response> response =
        () ->
            headers
                .apply(Response.ok(budget.page(call, payloadBytes, 0, body).getEntity()))
                .build();
    CompletableFuture<?> signed = signatures(receipts);
    if (signed.isDone()) {
      return response.get();
    }
    responses.when(signed, request, due -> later(call, response));
    return null;
  }

  private static Response later(RequestContext call, Supplier<Response> response) {
    if (!call.caller().isCurrent()) {
      throw new RequestException(
          ProblemKind.REPLICATION, "The login ended while the request waited; retry");
    }
    try {
      return response.get();
    } finally {
      // The resource method has returned, so nothing else would release the budget.
      call.onEnd(call::returned);
    }
  }
}
