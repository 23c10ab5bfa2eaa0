package io.parley.api.response;

import io.parley.api.route.RequestContext;
import io.parley.api.server.PayaraConnections;
import io.parley.api.server.ServerCalls;
import io.parley.api.server.UndertowConnection;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/**
 * Runs each transfer on a thread of its own, because Payara interrupts a request's thread after 15
 * minutes by default.
 */
@ApplicationScoped
public class LongTransfers {
  private static final System.Logger LOG = System.getLogger(LongTransfers.class.getName());

  @Resource private ManagedThreadFactory threads;
  @Inject private PayaraConnections connections;

  /** Responds to a call whose resource method returns nothing. */
  public void respond(HttpServletRequest current, RequestContext.Responder transfer) {
    RequestContext call = RequestContext.of(current);
    call.setResponder(
        (request, response) -> {
          AsyncContext async = request.startAsync(request, response);
          async.setTimeout(0);
          Thread thread =
              threads.newThread(
                  () -> {
                    try {
                      transfer.send(request, response);
                    } catch (IOException e) {
                      LOG.log(System.Logger.Level.DEBUG, "A client has left during a transfer", e);
                    } finally {
                      complete(async, call);
                    }
                  });
          thread.setName("parley-transfer");
          thread.start();
          call.suspend();
        });
  }

  /** Closes a transfer's connection, so that its client cannot take the response for whole. */
  public void abort(HttpServletRequest request) {
    UndertowConnection.of(request).abort();
    connections.abort(request);
  }

  private static void complete(AsyncContext async, RequestContext call) {
    try {
      ServerCalls.run(async::complete);
    } catch (IllegalStateException e) {
      LOG.log(System.Logger.Level.DEBUG, "The server has ended the transfer already", e);
    } finally {
      call.end();
    }
  }
}
