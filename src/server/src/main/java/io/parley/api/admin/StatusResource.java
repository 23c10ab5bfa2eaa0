package io.parley.api.admin;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.log.RetentionJson;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.node.NodeBackups;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.archive.NodeArchive;
import io.parley.node.config.Settings;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.monitor.Release;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** This node's status, with the reasons if it is not ready. */
@Path("status")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class StatusResource {
  @Inject private NodeStatus node;
  @Inject private Service<NodeMonitor> monitor;
  @Inject private Service<NodeArchive> archive;
  @Inject private Service<NodeErasures> erasures;
  @Inject private Service<DiskUsage> disk;
  @Inject private Service<NodeBackups> backups;
  @Inject private Service<Settings> settings;
  @Inject private ApiPlugin plugin;

  /** Returns the facts that decide readiness. */
  @GET
  public Response status(@Context HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    Rights rights = caller.rights();
    List<String> problems = monitor.get().problems();
    String self = node.state().current().node();
    JsonObjectBuilder progress =
        RetentionJson.progress(
            ArchiveOutage.addTo(erasures.get().status(), self, archive.get().view(), rights));
    progress.addAll(plugin.erasureStatus(rights, problems.isEmpty()));
    backups
        .get()
        .full()
        .keptUntil(erasures.get().latest())
        .ifPresent(until -> progress.add("backupsUntil", BackupResource.time(until)));
    List<String> unmanaged = backups.get().unmanaged();
    if (!unmanaged.isEmpty()) {
      progress.add("otherBackups", Json.strings(unmanaged));
    }
    JsonObjectBuilder json =
        Json.object()
            .add("node", node.state().current().node())
            .add("origin", node.state().current().toString())
            .add("release", Release.name())
            .addAll(DiscoveryJson.ofServer(node))
            .add("ready", problems.isEmpty())
            .add("joined", node.joined())
            .add("damaged", monitor.get().damaged())
            .addAll(ArchiveJson.status(archive.get().view(), rights))
            .addAll(disk.get().latest().map(StatusResource::disk).orElseGet(Json::object))
            .addAll(caller.may(Role.ADMIN) ? setup().addAll(conflicts()) : Json.object())
            .add("erasures", progress)
            .add("backup", BackupResource.summary(backups.get()))
            .add("problems", Json.strings(problems));
    return Responses.json(
        WarningJson.addAlways(json, StatusWarnings.visible(monitor.get().warnings(), caller)));
  }

  private JsonObjectBuilder conflicts() {
    JsonArray open = plugin.conflicts().build();
    return open.isEmpty() ? Json.object() : Json.object().add("conflicts", open);
  }

  private JsonObjectBuilder setup() {
    JsonObjectBuilder changed = Json.object();
    settings.get().changed().forEach(changed::add);
    String platform = "Java %s on %s".formatted(Runtime.version(), System.getProperty("os.name"));
    return Json.object().add("platform", platform).add("settings", changed);
  }

  private static JsonObjectBuilder disk(DiskUsage.Sizes sizes) {
    JsonObjectBuilder json = Json.object();
    sizes.database().ifPresent(bytes -> json.add("databaseBytes", bytes));
    return Json.object().add("disk", json.add("indexBytes", sizes.indexes()));
  }
}
