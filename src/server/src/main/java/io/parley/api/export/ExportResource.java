package io.parley.api.export;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.LongTransfers;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.FeedCursor;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.export.Exporter;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.export.NodeExports;
import io.parley.node.writer.Bulkhead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.io.OutputStream;

/** Streams this node's replica as one file. */
@Path("replica/export")
@ApplicationScoped
public class ExportResource {
  private static final System.Logger LOG = System.getLogger(ExportResource.class.getName());

  private final Bulkhead places = new Bulkhead("exports", 4);

  @Inject private Service<NodeExports> node;
  @Inject private Service<DataServices> data;
  @Inject private LongTransfers transfers;

  /** Everything, or what a cursor does not cover. */
  @GET
  @Produces(MediaType.APPLICATION_OCTET_STREAM)
  public void export(@QueryParam("after") String after, @Context HttpServletRequest current) {
    RequestContext call = RequestContext.of(current);
    call.caller().rights().requireReadEverything("An export");
    call.onEnd(places.take(call.caller().name())::close);
    VersionVector cursor = FeedCursor.decode(after);
    Origin forked = data.get().feed().givenUpWrites(cursor).orElse(null);
    if (forked != null) {
      throw new RequestException(
          ProblemKind.CURSOR_FORKED,
          "A fork of %s was resolved, and the earlier export may hold the side that was given up. Take a full export."
              .formatted(forked));
    }
    Exporter exporter = new Exporter(node.get(), cursor);
    transfers.respond(current, (request, response) -> send(exporter, request, response));
  }

  private void send(Exporter exporter, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setStatus(HttpServletResponse.SC_OK);
    response.setContentType(MediaType.APPLICATION_OCTET_STREAM);
    response.setHeader(
        HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + exporter.node() + ".parley\"");
    OutputStream out = response.getOutputStream();
    if (request.getMethod().equals("HEAD")) {
      out.flush();
      return;
    }
    try {
      exporter.writeTo(out);
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "An export has failed, and its client got an incomplete file. Remove the cause below, and export again",
          e);
      out.flush();
      // Abort the connection, so that a client that only saves the file notices the failure.
      transfers.abort(request);
    }
  }
}
