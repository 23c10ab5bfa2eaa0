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
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/** The receipt of an entry, as a C2SP tlog-proof. */
@Path("log/entries/{origin}/{sequence}/receipt")
@ApplicationScoped
public class ReceiptResource {
  @Inject private NodeStatus node;
  @Inject private Service<HeadService> heads;
  @Inject private Service<LogReader> logReader;
  @Inject private Service<DataServices> data;
  @Inject private PageBudget budget;
  @Inject private Scheduler scheduler;
  @Inject private AsyncResponses responses;

  /** Returns the receipt, or null if the response follows after a wait. */
  @GET
  @Produces(SignedLogs.TEXT)
  public @Nullable Response receipt(
      @PathParam("origin") String origin,
      @PathParam("sequence") String sequence,
      @QueryParam("witnesses") @Nullable String witnesses,
      @QueryParam("wait") @Nullable String wait,
      @QueryParam("payload") @Nullable String payload,
      @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    SignedLogs logs =
        new SignedLogs(heads.get(), new StoredEntries(node, logReader, data.get().wholeLog()));
    ReceiptRequest receipt =
        new ReceiptRequest(
            logs,
            call.caller(),
            origin,
            sequence,
            new ReceiptRequest.Query(witnesses, wait, payload));
    if (receipt.timeout().isZero() || receipt.isComplete()) {
      return response(call, receipt);
    }
    responses.when(
        ReceiptWait.start(receipt, logs.heads(), scheduler::after),
        request,
        due -> laterResponse(call, receipt));
    return null;
  }

  private Response response(RequestContext call, ReceiptRequest receipt) {
    Response page = budget.page(call, receipt.payloadBytes(), 0, receipt::read);
    return Response.ok(page.getEntity(), SignedLogs.TEXT).build();
  }

  private Response laterResponse(RequestContext call, ReceiptRequest receipt) {
    if (!call.caller().isCurrent()) {
      throw new RequestException(
          ProblemKind.REPLICATION, "The login ended while the request waited; retry");
    }
    try {
      return response(call, receipt);
    } finally {
      // The resource method has returned, so nothing else would release the budget.
      call.onEnd(call::returned);
    }
  }
}
