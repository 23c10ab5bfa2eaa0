package io.parley.api.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Rights;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.http.ContentCodings;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.QueryFlag;
import io.parley.api.response.Downloads;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.head.HeadService;
import io.parley.persistence.query.LogReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Every origin's log as C2SP tlog-tiles, and the keys to check them with. */
@Path("tlog")
@ApplicationScoped
public class TlogResource {
  /** Private, because a shared cache would serve a tile without a login. */
  private static final String IMMUTABLE = "private, max-age=604800, immutable";

  @Inject private NodeStatus node;
  @Inject private Service<HeadService> heads;
  @Inject private Service<LogReader> logReader;
  @Inject private Service<DataServices> data;
  @Inject private ApiPlugin plugin;
  @Inject private PageBudget budget;
  @Inject private Downloads downloads;

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response list(
      @QueryParam("limit") @Nullable String limit, @QueryParam("after") @Nullable String after) {
    return Responses.json(TlogJson.logs(logs(), limit, after));
  }

  @GET
  @Path("keys")
  @Produces(MediaType.APPLICATION_JSON)
  public Response keys() {
    return Responses.json(TlogJson.keys(heads.get()));
  }

  @GET
  @Path("policy")
  @Produces(SignedLogs.TEXT)
  public Response policy(
      @QueryParam("quorum") @Nullable String quorum,
      @QueryParam("sites") @Nullable String withSites,
      @Context HttpServletRequest request) {
    String policy = PolicyText.of(heads.get(), quorum);
    if (QueryFlag.of("sites", withSites)) {
      RequestContext.of(request).caller().rights().requireReadEverything("A policy with all sites");
      policy += plugin.policyOfSenders();
    }
    return Response.ok(policy.getBytes(UTF_8), SignedLogs.TEXT).build();
  }

  @GET
  @Path("evidence")
  @Produces(MediaType.APPLICATION_JSON)
  public Response evidence(@Context HttpServletRequest request) {
    return budget.page(request, () -> Json.bytes(TlogJson.evidence(heads.get().state())));
  }

  @GET
  @Path("{origin}/checkpoint")
  @Produces(SignedLogs.TEXT)
  public Response checkpoint(@PathParam("origin") String origin) {
    return Response.ok(logs().checkpoint(origin), SignedLogs.TEXT).build();
  }

  @GET
  @Path("{origin}/tile/{level}/{index: .+}")
  @Produces(SignedLogs.BINARY)
  public Response tile(
      @PathParam("origin") String origin,
      @PathParam("level") String level,
      @PathParam("index") String index,
      @Context HttpServletResponse response) {
    return immutable(logs().tile(origin, level, index), response);
  }

  @GET
  @Path("{origin}/tile/entries/{index: .+}")
  @Produces(SignedLogs.BINARY)
  public Response bundle(
      @PathParam("origin") String origin,
      @PathParam("index") String index,
      @Context HttpServletRequest request,
      @Context HttpServletResponse response) {
    byte[] bundle = logs().bundle(origin, index, RequestContext.of(request).caller().rights());
    // The next user of a browser may have fewer rights.
    response.addHeader(HttpHeaders.VARY, "Accept-Encoding, Authorization");
    if (ContentCodings.acceptsGzip(
        Collections.list(request.getHeaders(HttpHeaders.ACCEPT_ENCODING)))) {
      bundle = ContentCodings.gzip(bundle);
      // Set outside JAX-RS, where a server's gzip provider would compress the body again.
      response.setHeader(ContentCodings.HEADER, "gzip");
    }
    return immutable(bundle, response);
  }

  /** Returns null, because the response follows as a download. */
  @GET
  @Path("{origin}/tile/bodies/{index: .+}")
  @Produces(MediaTypes.LINES)
  public @Nullable Response bodies(
      @PathParam("origin") String origin,
      @PathParam("index") String index,
      @QueryParam("stream") List<String> streams,
      @Context HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    downloads.respond(request, new TileBodies(logs(), origin, index, streams, rights).download());
    return null;
  }

  private static Response immutable(byte[] body, HttpServletResponse response) {
    // Set this on the servlet response, to replace the guard's no-store. A header that is set
    // through JAX-RS might be sent in addition to that.
    response.setHeader(HttpHeaders.CACHE_CONTROL, IMMUTABLE);
    return Response.ok(body, SignedLogs.BINARY).build();
  }

  private SignedLogs logs() {
    return new SignedLogs(heads.get(), new StoredEntries(node, logReader, data.get().wholeLog()));
  }
}
