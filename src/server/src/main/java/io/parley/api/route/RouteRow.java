package io.parley.api.route;

import io.parley.access.Role;
import io.parley.api.http.Paths;
import io.parley.api.route.Route.Trait;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One row of {@link Routes}; unchanged once the table is built. In a pattern, {@code *} is one
 * segment, and a final {@code /**} is any number of them.
 */
public final class RouteRow {
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

  private final List<String> pattern;
  private final boolean subtree;
  private final Map<String, Role> roles = new HashMap<>();
  private final Set<ParleyHeader> writeHeaders = EnumSet.noneOf(ParleyHeader.class);
  private final Map<String, List<ParleyHeader>> methodHeaders = new HashMap<>();
  private final Map<Trait, List<String>> traitEndings = new HashMap<>();
  private final Set<String> audited = new HashSet<>();
  private final Set<String> partlyAdmin = new HashSet<>();
  private final Set<String> publicMethods = new HashSet<>();
  private final Map<String, SplitRisk> risks = new HashMap<>();
  private boolean cells;
  private boolean readOnly;
  private boolean uncached;
  private boolean gzip;
  private boolean forSites;
  private boolean indexed;

  RouteRow(String path) {
    subtree = path.endsWith("/**");
    pattern = Paths.segments(path.replace("/**", "")).orElseThrow();
  }

  /** A row whose reads need this role. */
  public static RouteRow path(String pattern, Role reader) {
    return new RouteRow(pattern).allow(reader, "GET", "HEAD").allow(Role.READER, "OPTIONS");
  }

  /** A row that readers may read, and to which writers may post. */
  public static RouteRow log(String pattern) {
    return path(pattern, Role.READER)
        .allow(Role.WRITER, "POST")
        .accepts(ParleyHeader.NODES, ParleyHeader.LANE);
  }

  /** Sets the role for these methods. Unlisted methods need {@link Role#ADMIN}. */
  public RouteRow allow(Role role, String... methods) {
    List.of(methods).forEach(method -> roles.put(method, role));
    return this;
  }

  /** Writes accept these headers, besides those that every request may have. */
  public RouteRow accepts(ParleyHeader... headers) {
    writeHeaders.addAll(List.of(headers));
    return this;
  }

  /** Only writes with this method accept these headers. */
  public RouteRow accepts(String method, ParleyHeader... headers) {
    methodHeaders.put(method, List.of(headers));
    return this;
  }

  /** These methods are audited, although they need no administrator. */
  public RouteRow audited(String... methods) {
    audited.addAll(List.of(methods));
    return this;
  }

  /** This method has {@link Trait#PARTLY_ADMIN}, and needs at least this role. */
  public RouteRow partlyAdmin(Role least, String method) {
    partlyAdmin.add(method);
    return allow(least, method);
  }

  /** These methods have {@link Trait#PUBLIC}. */
  public RouteRow withoutLogin(String... methods) {
    publicMethods.addAll(List.of(methods));
    return allow(Role.READER, methods);
  }

  /** The responses to these methods warn while the node does not reach a peer. */
  public RouteRow risks(SplitRisk risk, String... methods) {
    List.of(methods).forEach(method -> risks.put(method, risk));
    return this;
  }

  /** Reads show named cells. */
  public RouteRow cells() {
    cells = true;
    return this;
  }

  /** No method changes anything. */
  public RouteRow readOnly() {
    readOnly = true;
    return this;
  }

  /** See {@link Trait#UNCACHED}. */
  public RouteRow uncached() {
    uncached = true;
    return this;
  }

  /** A POST has {@link Trait#GZIP_BODY}. Its resource must read the body by the servlet request. */
  public RouteRow gzip() {
    gzip = true;
    return this;
  }

  /** A POST has {@link Trait#SITE}. */
  public RouteRow forSites() {
    forSites = true;
    return allow(Role.WRITER, "POST");
  }

  /** The API's index lists the path. */
  public RouteRow indexed() {
    indexed = true;
    return this;
  }

  /**
   * Gives a trait to requests whose path, as it was sent, ends with a pattern. These traits relax a
   * check, so they are matched apart from the row's own pattern: the path is not decoded, and a
   * name with an encoded slash is one segment.
   */
  public RouteRow with(Trait trait, String ending) {
    traitEndings.put(trait, List.of(ending.split("/", -1)));
    return this;
  }

  Optional<String> indexPath() {
    return indexed ? Optional.of(String.join("/", pattern)) : Optional.empty();
  }

  /** The segment by which {@link Routes} looks up the row. It is never a wildcard. */
  String firstSegment() {
    return pattern.isEmpty() ? "" : pattern.get(0);
  }

  boolean addsTraits() {
    return !traitEndings.isEmpty();
  }

  boolean matches(List<String> path) {
    return (subtree || path.size() == pattern.size()) && matchesAt(pattern, path, 0);
  }

  /**
   * Adds the traits that {@link #with} gives to an undecoded path. The traits that lift limits on
   * the body apply only to the write methods that this row lists.
   */
  void addTraits(String method, List<String> sent, Set<Trait> traits) {
    traitEndings.forEach(
        (trait, ending) -> {
          if (matchesAt(ending, sent, sent.size() - ending.size())
              && ((trait != Trait.STREAMED_BODY && trait != Trait.UNLIMITED_BODY)
                  || isListedWrite(method))) {
            traits.add(trait);
          }
        });
  }

  private boolean isListedWrite(String method) {
    return roles.containsKey(method) && !READS.contains(method);
  }

  private static boolean matchesAt(List<String> pattern, List<String> path, int start) {
    boolean matches = start >= 0 && start + pattern.size() <= path.size();
    for (int i = 0; matches && i < pattern.size(); i++) {
      String segment = path.get(start + i);
      matches = pattern.get(i).equals("*") ? !segment.isEmpty() : pattern.get(i).equals(segment);
    }
    return matches;
  }

  /**
   * The route of a request that matches this row. The set of traits is extended, and becomes part
   * of the result.
   */
  Route route(String method, Set<Trait> traits) {
    Set<ParleyHeader> headers = EnumSet.of(ParleyHeader.CURSOR, ParleyHeader.TARGET);
    if (readOnly || READS.contains(method)) {
      traits.add(Trait.READ);
      if (cells) {
        traits.add(Trait.CELL_READ);
      }
    } else {
      headers.addAll(writeHeaders);
      headers.addAll(methodHeaders.getOrDefault(method, List.of()));
    }
    if (roles.getOrDefault("GET", Role.ADMIN) == Role.ADMIN) {
      traits.add(Trait.CONFIDENTIAL);
    }
    if (partlyAdmin.contains(method)) {
      traits.add(Trait.PARTLY_ADMIN);
    }
    if (audited.contains(method)) {
      traits.add(Trait.AUDITED);
    }
    if (publicMethods.contains(method)) {
      traits.add(Trait.PUBLIC);
    }
    if (gzip && method.equals("POST")) {
      traits.add(Trait.GZIP_BODY);
    }
    if (forSites && method.equals("POST")) {
      traits.add(Trait.SITE);
    }
    if (uncached) {
      traits.add(Trait.UNCACHED);
    }
    return new Route(
        roles.getOrDefault(method, Role.ADMIN),
        headers,
        traits,
        Optional.ofNullable(risks.get(method)));
  }
}
