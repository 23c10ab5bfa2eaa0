package io.parley.api.checkpoint;

import io.parley.api.http.JsonFields;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.Confirmation;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.CheckpointPolicy.Field;
import io.parley.node.Service;
import io.parley.node.checkpoint.NodeCheckpoints;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * When automatic checkpoints open, and how long checkpoints are kept. All nodes share the policy.
 */
@Path("checkpoints/policy")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CheckpointPolicyResource {
  private static final List<String> FIELDS = List.of("interval", "timeout", "retain");
  private static final int MAX_NAMED = 3;

  @Inject private Service<NodeCheckpoints> checkpoints;

  @Inject private DataWrites writes;

  /** Returns the cluster's policy, or the one that holds in a series. */
  @GET
  public Response policy(@QueryParam("series") String text, @Context HttpServletRequest request) {
    String series = CheckpointPage.series(text);
    CheckpointRights.of(request).requireSee(series);
    return Responses.json(CheckpointJson.policy(checkpoints.get().service().policy(series)));
  }

  /** Changes the given fields. */
  @PATCH
  public void change(
      @QueryParam("series") String text,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    String series = CheckpointPage.series(text);
    JsonFields fields = RequestBody.patch(body, headers, FIELDS);
    Map<Field, String> change = change(fields, series != null);
    Confirmation confirmation = QueryFlag.confirmation(confirm);
    writes.respond(
        new DataWrite<>(
            checkpoints
                .get()
                .service()
                .changing(series, change, dropped -> confirmation.require(losses(dropped))),
            CheckpointJson::policy,
            series == null ? List.of("policy", change) : List.of("policy", change, series)),
        uri);
  }

  private static List<String> losses(List<Checkpoint> dropped) {
    if (dropped.isEmpty()) {
      return List.of();
    }
    return List.of(
        "This would at once remove %d %s: %s%s."
            .formatted(
                dropped.size(),
                dropped.size() == 1
                    ? "checkpoint with its states"
                    : "checkpoints with their states",
                dropped.stream()
                    .limit(MAX_NAMED)
                    .map(Checkpoint::id)
                    .collect(Collectors.joining(", ")),
                dropped.size() > MAX_NAMED ? " and later ones" : ""));
  }

  /**
   * The changed fields as register values. An interval of {@code null} or zero means no interval.
   */
  public static Map<Field, String> change(JsonFields fields) {
    return change(fields, false);
  }

  /** In a series, {@code null} gives an empty value, which stands for the cluster's. */
  private static Map<Field, String> change(JsonFields fields, boolean inSeries) {
    Map<Field, String> change = new EnumMap<>(Field.class);
    if (fields.isNull("interval")) {
      change.put(Field.INTERVAL, "");
    } else {
      fields
          .duration("interval", CheckpointPolicy.MAX_INTERVAL)
          .ifPresent(i -> change.put(Field.INTERVAL, i.isZero() ? "" : i.toString()));
    }
    if (inSeries && fields.isNull("timeout")) {
      change.put(Field.TIMEOUT, "");
    } else {
      fields
          .duration("timeout", CheckpointPolicy.MAX_TIMEOUT)
          .ifPresent(t -> change.put(Field.TIMEOUT, t.toString()));
    }
    if (inSeries && fields.isNull("retain")) {
      change.put(Field.RETAIN, "");
    } else {
      fields
          .whole("retain", 1, CheckpointPolicy.MAX_RETAIN)
          .ifPresent(r -> change.put(Field.RETAIN, r.toString()));
    }
    return change;
  }
}
