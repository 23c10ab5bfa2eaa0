package io.parley.api.tlog;

import io.parley.api.route.RequestContext;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The receipt of an entry, as a C2SP tlog-proof. */
@Path("log/entries/{origin}/{sequence}/receipt")
@ApplicationScoped
public class ReceiptResource {
  @Inject private ReceiptResponses responses;

  /** Returns the receipt, or null if the response follows after a wait. */
  @GET
  @Produces(SignedLogs.TEXT)
  public @Nullable Response receipt(
      @PathParam("origin") String origin,
      @PathParam("sequence") String sequence,
      @QueryParam("witnesses") @Nullable String witnesses,
      @QueryParam("wait") @Nullable String wait,
      @QueryParam("payload") @Nullable String payload,
      @QueryParam("of") @Nullable String of,
      @Context HttpServletRequest request) {
    ReceiptRequest receipt =
        new ReceiptRequest(
            responses.logs(),
            RequestContext.of(request).caller(),
            origin,
            sequence,
            new ReceiptRequest.Query(witnesses, wait, payload, of));
    return responses.respond(
        request,
        List.of(receipt),
        receipt.payloadBytes(),
        receipt::read,
        response -> {
          receipt.headers().forEach(response::header);
          return response.type(SignedLogs.TEXT);
        });
  }
}
