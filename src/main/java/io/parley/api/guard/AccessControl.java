package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Permissions;
import io.parley.access.Quotas;
import io.parley.access.Role;
import io.parley.api.http.Paths;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.session.Route;
import io.parley.api.text.Quoted;
import io.parley.node.Node;
import io.parley.node.admin.Access;
import io.parley.node.admin.AuditTrail;
import io.parley.node.config.AccessSettings;
import io.parley.node.error.ParleyException;
import io.parley.persistence.admin.StoredEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Decides whether to admit a call. The host must be this server, and the connection must be
 * encrypted or local. The caller must be authenticated and have a role that allows the call. These
 * checks run before the body is read or the path is resolved.
 */
@ApplicationScoped
public class AccessControl {

  /** The request attribute that holds the caller. */
  private static final String CALLER = AccessControl.class.getName() + ".caller";

  /** The request attribute that marks a call as counted against its caller's quota. */
  private static final String COUNTED = AccessControl.class.getName() + ".counted";

  /** The request attribute that caches the parsed path. */
  private static final String SEGMENTS = AccessControl.class.getName() + ".segments";

  private static final Caller ANYBODY = new Caller("", Set.of(), () -> true);

  private record Segments(Optional<List<String>> all) {}

  @Inject private Node node;

  /** The nodes whose pages may call this one. */
  List<String> playground() {
    try {
      return node.settings().get(AccessSettings.PLAYGROUND);
    } catch (ParleyException e) {
      // The node has not started, or is stopping.
      return List.of();
    }
  }

  /** Why the call is refused; empty if it is admitted. */
  Optional<Problem> problem(HttpServletRequest request) {
    try {
      return host(request).or(() -> proxies().problem(request)).or(() -> caller(request));
    } catch (ParleyException e) {
      return Optional.of(Problems.of(e));
    }
  }

  /** Who has made this call. */
  public static Caller callerOf(HttpServletRequest request) {
    return (Caller) request.getAttribute(CALLER);
  }

  /** Whether the call has valid credentials, even if it is refused. */
  static boolean isLoggedIn(HttpServletRequest request) {
    return request.getAttribute(CALLER) instanceof Caller caller && !caller.name().isEmpty();
  }

  private Optional<Problem> host(HttpServletRequest request) {
    String host = request.getHeader(HttpHeaders.HOST);
    return Hosts.serves(host, node.settings().get(AccessSettings.HOSTS))
            || node.settings()
                .get(AccessSettings.ADVERTISED)
                .filter(own -> Hosts.serves(host, Set.of(own.getHost())))
                .isPresent()
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.MISDIRECTED,
                "Host: got "
                    + Quoted.of(String.valueOf(host))
                    + ", want an address, localhost, or a name of "
                    + AccessSettings.HOSTS.name()));
  }

  private TrustedProxies proxies() {
    return new TrustedProxies(node.settings().get(AccessSettings.PROXIES));
  }

  private Optional<Problem> caller(HttpServletRequest request) {
    if (PageFiles.isOne(request)) {
      request.setAttribute(CALLER, ANYBODY);
      return Optional.empty();
    }
    Access access = node.access();
    Login login =
        access
            .authenticator()
            .login(
                Collections.list(request.getHeaders(HttpHeaders.AUTHORIZATION)),
                proxies().origin(request));
    if (login instanceof Login.Accepted accepted) {
      request.setAttribute(CALLER, accepted.caller());
      return permission(request, accepted.caller()).or(() -> quota(request, accepted.caller()));
    } else if (login instanceof Login.Refused refused) {
      return unauthenticated(access, refused.why());
    } else if (login instanceof Login.TooMany many) {
      return Optional.of(
          Problem.of(
                  ProblemKind.TOO_MANY_REQUESTS,
                  "user name or password: too many were wrong, so this one was not checked")
              .with(HttpHeaders.RETRY_AFTER, seconds(many.pause())));
    } else if (login instanceof Login.Busy busy) {
      return Optional.of(Problem.of(ProblemKind.REPLICATION, busy.why()));
    }
    return unauthenticated(access, "Authorization: got none, want a user's name and password");
  }

  private Optional<Problem> quota(HttpServletRequest request, Caller caller) {
    Quotas quotas = node.access().quotas();
    Optional<Duration> pause = quotas.entered(caller.name(), System.nanoTime());
    if (pause.isEmpty()) {
      request.setAttribute(COUNTED, quotas);
      return Optional.empty();
    }
    String detail =
        pause.get().isZero()
            ? "calls of %s: got one beside %d that are not answered yet, want no more at once (%s)"
                .formatted(caller.name(), quotas.atOnce(), AccessSettings.USER_CALLS.name())
            : "calls of %s: got more than %d a second, want no more (%s)"
                .formatted(
                    caller.name(),
                    node.settings().get(AccessSettings.USER_RATE),
                    AccessSettings.USER_RATE.name());
    return Optional.of(
        Problem.of(ProblemKind.TOO_MANY_REQUESTS, detail)
            .with(HttpHeaders.RETRY_AFTER, seconds(pause.get().plusMillis(1))));
  }

  /** The action that releases the call's quota. Run it once the call is answered. */
  static Runnable leaving(HttpServletRequest request) {
    if (request.getAttribute(COUNTED) instanceof Quotas quotas) {
      String caller = callerOf(request).name();
      return () -> quotas.left(caller, System.nanoTime());
    }
    return () -> {};
  }

  /** Audits a refused call, if the reason is who called or how, or if it is an administrator's. */
  void refused(HttpServletRequest request, Problem problem) {
    if (!node.started()) {
      return;
    }
    Caller caller = callerOf(request);
    if (StoredEvent.REFUSALS.contains(problem.status())) {
      node.audit()
          .refused(
              caller == null ? claimed(request) : caller.name(),
              proxies().origin(request),
              request.getMethod(),
              request.getRequestURI(),
              problem.status());
    } else if (caller != null) {
      audited(request).ifPresent(audit -> audit.accept(problem.status()));
    }
  }

  private String claimed(HttpServletRequest request) {
    return node.access().claimed(Collections.list(request.getHeaders(HttpHeaders.AUTHORIZATION)));
  }

  /** A callback that audits the status of an admin-only call; empty for other calls. */
  Optional<IntConsumer> audited(HttpServletRequest request) {
    if (needed(request) != Role.ADMIN || PageFiles.isOne(request)) {
      return Optional.empty();
    }
    String caller = callerOf(request).name();
    String from = proxies().origin(request);
    String method = request.getMethod();
    String path = request.getRequestURI();
    AuditTrail audit = node.audit();
    return Optional.of(status -> audit.done(caller, from, method, path, status));
  }

  private static String seconds(Duration pause) {
    return Long.toString(pause.plusMillis(999).toSeconds());
  }

  private static Optional<Problem> unauthenticated(Access access, String why) {
    return Optional.of(
        Problem.of(ProblemKind.UNAUTHENTICATED, why)
            .with(
                HttpHeaders.WWW_AUTHENTICATE,
                String.join(", ", access.authenticator().challenges())));
  }

  private static Optional<Problem> permission(HttpServletRequest request, Caller caller) {
    Role needed = needed(request);
    return caller.may(needed)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.FORBIDDEN,
                "role: %s has none that allows this, want %s"
                    .formatted(caller.name(), needed.label())));
  }

  private static Role needed(HttpServletRequest request) {
    return path(request)
        .map(path -> Permissions.needed(request.getMethod(), path))
        .orElse(Role.ADMIN);
  }

  public static Route route(HttpServletRequest request) {
    return Route.of(request.getMethod(), path(request).orElse(List.of()));
  }

  /** Whether the response is only for administrators. */
  static boolean isConfidential(HttpServletRequest request) {
    return path(request).map(path -> Permissions.needed("GET", path)).orElse(Role.ADMIN)
        == Role.ADMIN;
  }

  private static Optional<List<String>> path(HttpServletRequest request) {
    if (request.getAttribute(SEGMENTS) instanceof Segments known) {
      return known.all();
    }
    Optional<List<String>> all = read(request);
    request.setAttribute(SEGMENTS, new Segments(all));
    return all;
  }

  /**
   * The path segments below the base; empty if the path is malformed, has dot segments, or is
   * outside the API. An encoded slash also splits segments, so no server can find a segment that
   * this check misses.
   */
  private static Optional<List<String>> read(HttpServletRequest request) {
    String uri = request.getRequestURI();
    String base = request.getContextPath() + Paths.BASE;
    if (!uri.equals(base) && !uri.startsWith(base + "/")) {
      return Optional.empty();
    }
    return Paths.segments(uri.substring(base.length()));
  }
}
