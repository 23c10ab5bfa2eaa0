package io.parley.api.admin;

import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.response.Responses;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.VerificationReport;
import io.parley.node.Verifier;
import io.parley.node.admin.Administration;
import io.parley.replica.ReplicaState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.OptionalLong;

/** The hashes of this node's replica, and whether the store still matches them. */
@Path("replica")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ReplicaResource {
  /** Reading a large store takes minutes, and the caller expects to wait. */
  private static final Duration VERIFICATION_WAIT = Duration.ofMinutes(10);

  @Inject private NodeStatus node;
  @Inject private Service<Administration> administration;
  @Inject private Service<Verifier> verifier;
  @Inject private PageBudget budget;

  @Inject private AsyncResponses responses;

  /** Digest and origins. */
  @GET
  public Response replica(@Context HttpServletRequest request) {
    ReplicaState state = node.state();
    return budget.page(request, 0, state.states().size(), () -> json(state));
  }

  public static byte[] json(ReplicaState state) {
    JsonArrayBuilder origins = Json.array();
    state
        .origins()
        .values()
        .forEach(
            origin ->
                origins.add(
                    Json.object()
                        .add("origin", origin.origin().toString())
                        .add("version", origin.version())
                        .add("logSize", origin.log().size())
                        .add("logRoot", origin.log().root().hex())));
    return Json.bytes(
        Json.object()
            .add("node", state.current().node())
            .add("origin", state.current().toString())
            .add("stateDigest", state.digest().stateDigest().hex())
            .add("cursor", FeedCursor.encode(state.version()))
            .add("origins", origins));
  }

  /** Reads the whole store again. */
  @POST
  @Path("verification")
  public void verify(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    responses.when(verifier.get().verify(), uri, VERIFICATION_WAIT, ReplicaResource::report);
  }

  /** How far the running verification is. */
  @GET
  @Path("verification")
  public Response progress() {
    OptionalLong read = verifier.get().progress();
    return Responses.json(
        Json.object()
            .add("running", read.isPresent())
            .add("read", read.orElse(0))
            .add("entries", node.state().entries()));
  }

  /** Gives current timestamps to the cells that this node stamped too far ahead. */
  @POST
  @Path("restamping")
  public void restamp(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    responses.when(
        administration.get().restamp(),
        uri,
        VERIFICATION_WAIT,
        done ->
            Responses.json(
                WarningJson.add(
                    Json.object()
                        .add("origin", done.restamping().state().origin().toString())
                        .add("cells", done.restamping().count()),
                    done.warnings())));
  }

  private static Response report(VerificationReport report) {
    JsonArrayBuilder mismatches = Json.array();
    for (VerificationReport.Mismatch mismatch : report.mismatches()) {
      mismatches.add(
          Json.object()
              .add("origin", mismatch.origin().toString())
              .add("part", mismatch.part())
              .add("stored", mismatch.stored())
              .add("kept", mismatch.kept()));
    }
    return Responses.json(
        Json.object()
            .add("entries", report.entries())
            .add("cells", report.cells())
            .add("mismatches", mismatches));
  }
}
