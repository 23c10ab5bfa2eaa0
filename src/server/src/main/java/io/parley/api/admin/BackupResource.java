package io.parley.api.admin;

import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.node.NodeBackups;
import io.parley.node.Service;
import io.parley.node.admin.Backup;
import io.parley.node.admin.BackupRefusedException;
import io.parley.node.admin.Backups;
import io.parley.node.backup.ContinuousBackup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Backups of this node's database. */
@Path("backups")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class BackupResource {
  @Inject private Service<NodeBackups> backups;

  /** Starts a backup without waiting for it, because it may outlast any request's timeout. */
  @POST
  public Response start(InputStream body, @Context HttpHeaders headers, @Context UriInfo uri) {
    RequestBody.none(body, headers);
    try {
      Backup begun = backups.get().full().start();
      return Responses.jsonBuilder(Response.Status.ACCEPTED, json(begun))
          .location(uri.getBaseUriBuilder().path("backups").path(begun.name()).build())
          .build();
    } catch (BackupRefusedException e) {
      String detail = String.valueOf(e.getMessage());
      throw e.running()
          .map(
              name ->
                  new RequestException(
                      ProblemKind.BACKUP_RUNNING, detail, Json.object().add("name", name).build()))
          .orElseGet(() -> new RequestException(ProblemKind.BACKUP_UNAVAILABLE, detail));
    }
  }

  /** The schedule and the backups. */
  @GET
  public Response list() {
    Backups all = backups.get().full();
    Backups.Listing listing = all.list();
    JsonObjectBuilder json = summary(backups.get()).add("available", listing.obstacle().isEmpty());
    listing.obstacle().ifPresent(reason -> json.add("reason", reason));
    all.options().folder().ifPresent(folder -> json.add("folder", folder.path().toString()));
    all.options().interval().ifPresent(interval -> json.add("interval", interval.toString()));
    all.next().ifPresent(next -> json.add("next", time(next)));
    backups.get().restoreWarning().ifPresent(text -> json.add("restore", text));
    WarningJson.addAlways(json, backups.get().warningsOfFiles());
    JsonArrayBuilder items = Json.array();
    listing.items().forEach(one -> items.add(json(one)));
    return Responses.json(
        json.add("keep", all.options().keep()).add("overdue", all.isOverdue()).add("items", items));
  }

  /** The fields that {@code GET /status} shows too. Reads nothing from the backup folder. */
  static JsonObjectBuilder summary(NodeBackups backups) {
    JsonObjectBuilder json = Json.object().add("continuous", backups.continuous().isPresent());
    backups
        .upTo()
        .ifPresent(
            upTo ->
                json.add("upTo", time(upTo))
                    .add(
                        "ageSeconds",
                        Math.max(0, ChronoUnit.SECONDS.between(upTo, Instant.now()))));
    backups
        .continuous()
        .flatMap(ContinuousBackup::checkedWithin)
        .ifPresent(limit -> json.add("checkSeconds", limit.toSeconds()));
    return backups.isCopy() ? json.add("testCopy", true) : json;
  }

  /** Ends the warning about the latest restore. */
  @POST
  @Path("restore/confirm")
  public Response confirmRestore(InputStream body, @Context HttpHeaders headers) {
    RequestBody.none(body, headers);
    backups.get().confirmRestore();
    return Response.noContent().build();
  }

  /** Ends the warning about the backups that are gone from the folder. */
  @POST
  @Path("loss/accept")
  public Response acceptLoss(
      @QueryParam(Confirmation.PARAMETER) @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers) {
    RequestBody.none(body, headers);
    Backups all = backups.get().full();
    var confirmation = new Confirmation(QueryFlag.of(Confirmation.PARAMETER, confirm));
    confirmation.require(
        all.loss().stream().map(loss -> "The node would forget that " + loss + ".").toList());
    if (confirmation.given()) {
      all.acceptLoss();
    }
    return Response.noContent().build();
  }

  /** One backup's progress or outcome. */
  @GET
  @Path("{name}")
  public Response one(@PathParam("name") String name) {
    return backups.get().full().list().items().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .map(one -> Responses.json(json(one)))
        .orElseThrow(
            () ->
                new RequestException(
                    ProblemKind.UNKNOWN_NAME,
                    "This node has no such backup. It may have been deleted, or cancelled by a restart"));
  }

  private static JsonObjectBuilder json(Backup backup) {
    JsonObjectBuilder json =
        Json.object()
            .add("name", backup.name())
            .add("state", Json.label(backup.state()))
            .add("started", time(backup.started()))
            .add("bytes", Long.toString(backup.bytes()))
            .add("percent", backup.percent());
    return backup.error() == null ? json : json.add("error", backup.error());
  }

  static String time(Instant instant) {
    return Times.rfc3339(Times.microsRoundedUp(instant));
  }
}
