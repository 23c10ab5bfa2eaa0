package io.parley.api.route;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.AUDITOR;
import static io.parley.access.Role.MONITOR;
import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static io.parley.api.route.ParleyHeader.DEADLINE;
import static io.parley.api.route.ParleyHeader.EXPIRES;
import static io.parley.api.route.ParleyHeader.FAILOVER;
import static io.parley.api.route.ParleyHeader.ID;
import static io.parley.api.route.ParleyHeader.KEY;
import static io.parley.api.route.ParleyHeader.LANE;
import static io.parley.api.route.ParleyHeader.NODES;
import static io.parley.api.route.ParleyHeader.REPLACES;
import static io.parley.api.route.ParleyHeader.ROOT;
import static io.parley.api.route.ParleyHeader.SOURCE;
import static io.parley.api.route.ParleyHeader.SOURCE_SEQUENCE;
import static io.parley.api.route.ParleyHeader.TIME;
import static io.parley.api.route.RouteRow.log;
import static io.parley.api.route.RouteRow.path;

import io.parley.access.Role;
import io.parley.api.http.Paths;
import io.parley.api.http.PercentEncoding;
import io.parley.api.route.Route.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The route table. The first matching row applies. Unlisted paths and methods need {@link
 * Role#ADMIN}, so a forgotten one is never open. JAX-RS decides afterwards whether a resource
 * exists.
 */
public final class Routes {
  private static final List<PluginRoutes> PLUGINS =
      ServiceLoader.load(PluginRoutes.class, Routes.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private static final List<RouteRow> BEFORE_PLUGINS =
      List.of(
          path("", READER),
          appends("log/entries").gzip().indexed(),
          log("log/latest").indexed(),
          // A POST to these two takes a long cursor in its body.
          path("log/feed", READER).allow(READER, "POST").readOnly().indexed(),
          path("log/lag", READER).allow(READER, "POST").readOnly(),
          log("log/feed/**").readOnly(),
          log("log/lag/**").readOnly(),
          log("log/events").with(Trait.EVENT_STREAM, "v1/log/events").indexed(),
          path("log/entries/*/*/receipt", AUDITOR).uncached(),
          // A payload can be erased, so no cache may keep it.
          log("log/entries/*/*").uncached(),
          path("log/erasures/**", ADMIN).accepts(NODES, LANE).cells().indexed(),
          log("log/**"),
          path("tlog/*/tile/bodies/**", READER).uncached(),
          path("tlog/**", AUDITOR).uncached().indexed(),
          log("streams/*").cells().risks(SplitRisk.POLICY, "PATCH", "DELETE"),
          log("streams/*/events").gzip(),
          appends("streams/*/entries").gzip(),
          appends("streams").indexed(),
          path("retention", MONITOR).indexed(),
          path("sources/**", READER));

  private static final List<RouteRow> AFTER_PLUGINS =
      List.of(
          // An invalid name may hold slashes. A writer gets the resource's 400 for it, not a 403.
          appends("streams/**"),
          group("groups/*/members/*/poll", "POST").readOnly(),
          // Most writes of a group are idempotent, and so use neither keys nor lanes.
          group("groups/*/members/*/failures", "PUT", "DELETE", "POST").accepts(NODES, LANE),
          group("groups/*/members/**", "PUT", "DELETE", "POST").accepts(NODES),
          group("groups/*/partitions/*/states", "POST")
              .with(Trait.STREAMED_BODY, "v1/groups/*/partitions/*/states"),
          group("groups/*/partitions/*/checkpoints", "POST").accepts(NODES),
          group("groups/*/partitions/**").accepts(NODES),
          group("groups/*/savepoint")
              .allow(ADMIN, "POST")
              .accepts(NODES, LANE)
              .uncached()
              .with(Trait.STREAMED_BODY, "v1/groups/*/savepoint")
              .with(Trait.UNLIMITED_BODY, "v1/groups/*/savepoint"),
          // No Parley-Nodes: this route can answer 202, which would also mean too few nodes.
          group("groups/*/checkpoints", "POST"),
          group("groups/*", "PUT", "DELETE")
              .audited("DELETE")
              .accepts(NODES)
              .risks(SplitRisk.GROUP, "PUT"),
          group("groups/**").accepts(NODES, LANE).indexed(),
          dataType("counters/**", "POST", "DELETE"),
          path("counter-expiries/**", READER).accepts(NODES, LANE).cells().indexed(),
          dataType("registers/**", "PUT", "DELETE")
              .accepts("PUT", EXPIRES)
              .with(Trait.CONDITIONAL, "v1/registers/*"),
          dataType("maxima/**", "POST", "DELETE"),
          dataType("sets/**", "PUT", "DELETE")
              .accepts("PUT", EXPIRES, REPLACES)
              .accepts("DELETE", REPLACES)
              .with(Trait.CONDITIONAL, "v1/sets/*/members/*"),
          dataType("maps/**", "PUT", "DELETE")
              .accepts("PUT", EXPIRES, REPLACES)
              .accepts("DELETE", REPLACES)
              .with(Trait.CONDITIONAL, "v1/maps/*/entries/*"),
          path("conflicts/**", READER).cells().indexed(),
          path("reads", READER).allow(READER, "POST").readOnly().cells().indexed(),
          path("watch/**", READER).with(Trait.EVENT_STREAM, "v1/watch").indexed(),
          path("batch/**", ADMIN)
              .allow(WRITER, "POST")
              .accepts(NODES, LANE, DEADLINE, TIME, FAILOVER)
              .gzip()
              .indexed(),
          // An application opens checkpoints so often that they would drown the audit log.
          path("checkpoints", READER).partlyAdmin(WRITER, "POST").accepts(NODES, LANE).indexed(),
          path("checkpoints/policy", READER).accepts(NODES, LANE).cells(),
          path("checkpoints/*", READER)
              .allow(WRITER, "DELETE")
              .audited("DELETE")
              .accepts(NODES, LANE),
          path("checkpoints/*/nodes/*", READER)
              .allow(WRITER, "PUT")
              .accepts(NODES, ROOT)
              .with(Trait.STREAMED_BODY, "checkpoints/*/nodes/*"),
          path("checkpoints/*/nodes/**", READER).accepts(NODES, ROOT),
          path("checkpoints/**", READER),
          path("replica/forks/**", ADMIN),
          path("replica/export/**", ADMIN),
          path("replica/import/**", ADMIN)
              .allow(ADMIN, "POST")
              .with(Trait.STREAMED_BODY, "v1/replica/import")
              .with(Trait.UNLIMITED_BODY, "v1/replica/import"),
          path("replica/**", READER).indexed(),
          path("peers/**", READER).indexed(),
          path("gossip/**", READER).indexed(),
          path("sign-on", READER).withoutLogin("GET", "HEAD").uncached(),
          path("sign-on/start", ADMIN).withoutLogin("POST").readOnly(),
          path("sign-on/finish", ADMIN).withoutLogin("POST").readOnly(),
          path("drain", ADMIN).indexed(),
          path("backups/**", ADMIN).indexed(),
          path("stats/**", READER).cells().indexed(),
          path("status", MONITOR).indexed(),
          path("cluster/**", READER).indexed(),
          path("history/**", READER).indexed(),
          path("events/**", READER).indexed(),
          path("users/**", ADMIN).risks(SplitRisk.ACCESS, "PUT", "DELETE").indexed(),
          // The resource decides which POST to audit, because records of customers' links
          // would displace all others.
          path("tokens", MONITOR)
              .allow(MONITOR, "POST")
              .accepts("DELETE", NODES, LANE)
              .risks(SplitRisk.ACCESS, "DELETE")
              .cells()
              .uncached()
              .indexed(),
          path("tokens/*", MONITOR)
              .allow(MONITOR, "DELETE")
              .audited("DELETE")
              .accepts(NODES, LANE)
              .risks(SplitRisk.ACCESS, "DELETE"),
          path("audit", ADMIN).indexed(),
          path("metrics", MONITOR).indexed());

  private static final List<RouteRow> TABLE =
      Stream.of(
              BEFORE_PLUGINS.stream(),
              PLUGINS.stream().flatMap(plugin -> plugin.rows().stream()),
              AFTER_PLUGINS.stream())
          .flatMap(rows -> rows)
          .toList();

  /**
   * A GET of these has {@link Trait#SCOPED}. None is a subtree, so a new route is closed to links.
   */
  private static final List<RouteRow> FOR_LINKS =
      Stream.concat(Stream.of(""), PLUGINS.stream().flatMap(plugin -> plugin.forLinks().stream()))
          .map(RouteRow::new)
          .toList();

  private static final RouteRow UNLISTED = path("/**", ADMIN);

  private static final Map<String, List<RouteRow>> BY_FIRST_SEGMENT =
      TABLE.stream().collect(Collectors.groupingBy(RouteRow::firstSegment));

  private static final List<RouteRow> WITH_TRAITS =
      TABLE.stream().filter(RouteRow::addsTraits).toList();

  /** For a path that is outside the API, is malformed, or has dot segments. */
  private static final RouteRow OUTSIDE = new RouteRow("/**");

  private Routes() {}

  private static RouteRow appends(String pattern) {
    return log(pattern).accepts(KEY, ID, SOURCE, SOURCE_SEQUENCE);
  }

  private static RouteRow group(String pattern, String... writes) {
    return path(pattern, READER).allow(WRITER, writes).cells();
  }

  private static RouteRow dataType(String pattern, String... writes) {
    return path(pattern, READER).allow(WRITER, writes).accepts(NODES, LANE).cells().indexed();
  }

  /**
   * The route of a request. An encoded slash also splits segments, so no server can find a segment
   * that the table misses.
   *
   * @param uri the whole path, as it was sent
   */
  public static Route of(String method, String contextPath, String uri) {
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    List<String> sent = List.of(uri.split("/", -1));
    WITH_TRAITS.forEach(row -> row.addTraits(method, sent, traits));
    String base = contextPath + Paths.BASE;
    if (!uri.equals(base) && !uri.startsWith(base + "/")) {
      return OUTSIDE.route(method, traits);
    }
    String below = uri.substring(base.length());
    Optional<List<String>> segments = Paths.segments(below);
    if (method.equals("GET") && segments.filter(path -> isForLinks(path, below)).isPresent()) {
      traits.add(Trait.SCOPED);
    }
    return segments.map(Routes::row).orElse(OUTSIDE).route(method, traits);
  }

  /**
   * Whether a customer's link may read the path. The path must also split into the same segments
   * before and after decoding: with an encoded slash or an empty segment, a server might choose
   * another resource than this table does.
   */
  private static boolean isForLinks(List<String> path, String sent) {
    return FOR_LINKS.stream().anyMatch(row -> row.matches(path))
        && Stream.of(sent.split("/"))
            .skip(1)
            .map(PercentEncoding::decoded)
            .flatMap(Optional::stream)
            .toList()
            .equals(path);
  }

  private static RouteRow row(List<String> path) {
    for (RouteRow row :
        BY_FIRST_SEGMENT.getOrDefault(path.isEmpty() ? "" : path.get(0), List.of())) {
      if (row.matches(path)) {
        return row;
      }
    }
    return UNLISTED;
  }

  /** The paths that the API's index lists, relative to its base. */
  public static List<String> index() {
    return TABLE.stream().flatMap(row -> row.indexPath().stream()).toList();
  }

  /** The part of the {@link #index} that a customer's link may read. */
  public static List<String> indexForLinks() {
    return index().stream()
        .filter(
            path -> FOR_LINKS.stream().anyMatch(row -> row.matches(List.of(path.split("/", -1)))))
        .toList();
  }
}
