package io.parley.app;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.AUDITOR;
import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static io.parley.api.route.ParleyHeader.LANE;
import static io.parley.api.route.ParleyHeader.NODES;
import static io.parley.api.route.RouteRow.log;
import static io.parley.api.route.RouteRow.path;

import io.parley.api.route.PluginRoutes;
import io.parley.api.route.Route.Trait;
import io.parley.api.route.RouteRow;
import java.util.List;

/** The routes of the applications, and the role that each needs. */
public final class BillingRoutes implements PluginRoutes {
  @Override
  public List<RouteRow> rows() {
    return List.of(
        log("streams/*/corrections").gzip().uncached(),
        path("streams/*/loads", READER)
            .allow(WRITER, "POST")
            .cells()
            .uncached()
            .with(Trait.STREAMED_BODY, "v1/streams/*/loads")
            .with(Trait.UNLIMITED_BODY, "v1/streams/*/loads"),
        path("streams/*/loads/columns", READER).allow(WRITER, "PATCH"),
        path("streams/*/loads/undo", READER).allow(WRITER, "POST"),
        path("views/*/deletion", ADMIN).cells().uncached(),
        // No Parley-Nodes: closing a period can answer 202, which would also mean too few nodes.
        path("views/*/periods/**", READER).cells().uncached(),
        path("views/**", READER).accepts(NODES, LANE).cells().uncached().indexed(),
        // Neither a test nor a check is a single write that could wait for other nodes.
        path("sinks/*/check", READER),
        path("sinks/*/test", READER),
        path("sinks/**", READER).accepts(NODES, LANE).cells().uncached().indexed(),
        path("sites/*/keys", AUDITOR).cells().uncached(),
        path("sites/*/policy", AUDITOR).cells().uncached(),
        path("sites/**", READER).accepts(NODES, LANE).cells().uncached().indexed(),
        path("site-templates/**", READER).accepts(NODES, LANE).cells().uncached().indexed(),
        path("link/enrol", ADMIN).forSites(),
        path("link/up", ADMIN).forSites(),
        path("link/down", ADMIN).forSites().readOnly(),
        path("link/**", READER).accepts(NODES, LANE).cells().uncached().indexed());
  }

  @Override
  public List<String> forLinks() {
    return List.of(
        "views",
        "views/*",
        "views/*/totals",
        "views/*/entries",
        "views/*/usage",
        "views/*/policy",
        "views/*/periods",
        "views/*/periods/*",
        "views/*/periods/*/unbilled",
        "views/*/periods/*/statements",
        "views/*/periods/*/statements/*",
        "views/*/periods/*/statements/*/receipt");
  }
}
