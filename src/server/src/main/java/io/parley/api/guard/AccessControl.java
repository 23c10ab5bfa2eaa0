package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Quotas;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.text.Quoted;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.admin.Access;
import io.parley.node.admin.AuditTrail;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ParleyException;
import io.parley.persistence.admin.StoredEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Decides whether to admit a call. The host must be this server, and the connection must be
 * encrypted or local. The caller must be authenticated and have a role that allows the call. These
 * checks run before the body is read or the path is resolved.
 */
@ApplicationScoped
public class AccessControl {

  /**
   * Stands in for the address of callers inside this server. No HTTP client has it, so wrong
   * passwords over HTTP cannot throttle local callers.
   */
  private static final String LOCAL = "local";

  /** The caller of public routes and of the page's files, which has no name and no role. */
  private static final Caller ANYBODY = new Caller("", Set.of(), () -> true);

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;
  @Inject private Service<Access> access;
  @Inject private ApiPlugin plugin;
  @Inject private SiteLogin sites;
  @Inject private Service<AuditTrail> audit;

  /** The nodes whose pages may call this one. */
  List<String> playground() {
    try {
      return settings.get().get(AccessSettings.PLAYGROUND);
    } catch (ParleyException e) {
      // The node has not started, or is stopping.
      return List.of();
    }
  }

  Optional<Problem> host(HttpServletRequest request) {
    String host = request.getHeader(HttpHeaders.HOST);
    return Hosts.serves(host, settings.get().get(AccessSettings.HOSTS))
            || Stream.of(AccessSettings.ADVERTISED, AccessSettings.PUBLIC_URL)
                .flatMap(setting -> settings.get().get(setting).stream())
                .anyMatch(own -> Hosts.serves(host, Set.of(own.getHost())))
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.MISDIRECTED,
                "Host: got "
                    + Quoted.of(String.valueOf(host))
                    + ", want an address, localhost, or a name that is listed in the setting "
                    + AccessSettings.HOSTS.name()));
  }

  private TrustedProxies proxies() {
    return new TrustedProxies(settings.get().get(AccessSettings.PROXIES));
  }

  /** The client's address, as the audit log shows it. */
  public String origin(HttpServletRequest request) {
    return proxies().origin(request);
  }

  Optional<Problem> encryption(HttpServletRequest request) {
    return proxies().problem(request);
  }

  Optional<Problem> caller(HttpServletRequest request) {
    RequestContext context = RequestContext.of(request);
    if (PageFiles.isOne(request) || context.route().is(Route.Trait.PUBLIC)) {
      context.setCaller(ANYBODY);
      return Optional.empty();
    }
    return admit(context, authorization(request), proxies().origin(request));
  }

  /**
   * Checks and audits a request from this server like one over HTTP. End its context afterwards.
   */
  public boolean admitsLocal(RequestContext context, List<String> authorization) {
    Optional<Problem> problem = admit(context, authorization, LOCAL);
    problem.ifPresent(refusal -> refused(context, authorization, LOCAL, refusal.status()));
    return problem.isEmpty();
  }

  /** The steps for every caller, whichever way the request came. */
  private Optional<Problem> admit(RequestContext context, List<String> authorization, String from) {
    return login(context, authorization, from).or(() -> role(context)).or(() -> quota(context));
  }

  private Optional<Problem> login(RequestContext context, List<String> authorization, String from) {
    boolean ofSite = context.route().is(Route.Trait.SITE);
    Login login =
        ofSite
            ? sites.check(context, authorization)
            : access.get().authenticator().login(authorization, from);
    return switch (login) {
      case Login.Accepted accepted -> {
        context.setCaller(withStatements(accepted.caller(), context.route()));
        yield Optional.empty();
      }
      case Login.Refused refused ->
          ofSite
              ? unauthenticated(refused.why(), List.of(sites.scheme()))
              : unauthenticated(refused.why());
      case Login.TooMany many ->
          Optional.of(
              Problem.of(
                      ProblemKind.TOO_MANY_REQUESTS,
                      "user name or password: too many were wrong, so this one was not checked. Wait as Retry-After says, and check that no client still sends an old password")
                  .with(HttpHeaders.RETRY_AFTER, seconds(many.pause())));
      case Login.Busy busy -> Optional.of(Problem.of(ProblemKind.REPLICATION, busy.why()));
      case null, default ->
          unauthenticated("Authorization: got none, want a user's name and password");
    };
  }

  /**
   * Adds a restricted caller's rights to statement streams. Monitoring routes skip this, because it
   * reads the views, and they must work while the database is down.
   */
  private Caller withStatements(Caller caller, Route route) {
    return caller.rights().dependsOnViews() && route.role() != Role.MONITOR
        ? plugin.admit(caller)
        : caller;
  }

  private Optional<Problem> quota(RequestContext context) {
    Caller caller = context.caller();
    Quotas quotas = access.get().quotas();
    Optional<Duration> pause = quotas.entered(caller.name(), System.nanoTime());
    if (pause.isEmpty()) {
      context.onEnd(() -> quotas.left(caller.name()));
      return Optional.empty();
    }
    // A pause of zero means too many requests at once. Any other is the wait for the rate limit.
    String detail =
        pause.get().isZero()
            ? "User %s has %d requests in progress, which is the limit (%s). Send fewer at once, or raise the setting."
                .formatted(caller.name(), quotas.atOnce(), AccessSettings.USER_CALLS.name())
            : "User %s has exceeded %d requests a second (%s). Wait as Retry-After says, or raise the setting."
                .formatted(
                    caller.name(),
                    settings.get().get(AccessSettings.USER_RATE),
                    AccessSettings.USER_RATE.name());
    return Optional.of(
        Problem.of(ProblemKind.TOO_MANY_REQUESTS, detail)
            // The extra millisecond makes a pause of zero round up to one second.
            .with(HttpHeaders.RETRY_AFTER, seconds(pause.get().plusMillis(1))));
  }

  /**
   * Audits a call that the guard has refused, if its status is one of {@link StoredEvent#REFUSALS}
   * or its route is always audited.
   */
  void refused(HttpServletRequest request, Problem problem) {
    if (node.started()) {
      refused(
          RequestContext.of(request),
          authorization(request),
          proxies().origin(request),
          problem.status());
    }
  }

  private void refused(
      RequestContext context, List<String> authorization, String from, int status) {
    if (StoredEvent.REFUSALS.contains(status)) {
      String user =
          context.hasCaller() ? context.caller().name() : access.get().claimed(authorization);
      audit.get().refused(user, from, context.method(), context.path(), status);
    } else if (isAudited(context)) {
      auditor(context, from).accept(status);
    }
  }

  /**
   * A callback that audits an admin-only call, or a refusal for lack of rights or of a reader's
   * role; empty if neither can apply.
   */
  Optional<IntConsumer> audited(HttpServletRequest request) {
    RequestContext context = RequestContext.of(request);
    if (isAudited(context)) {
      return Optional.of(auditor(context, proxies().origin(request)));
    } else if (!context.caller().rights().isRestricted()
        && context.caller().scope() == null
        && !context.route().is(Route.Trait.PARTLY_ADMIN)
        && context.route().role() != Role.AUDITOR) {
      // The caller is limited neither by rights nor by a link's scope, and the route's traits and
      // role announce no further check. A resource that still refuses must audit that itself.
      return Optional.empty();
    }
    AuditTrail trail = audit.get();
    String from = proxies().origin(request);
    return Optional.of(
        status -> {
          if (status == HttpServletResponse.SC_FORBIDDEN) {
            trail.refused(context.caller().name(), from, context.method(), context.path(), status);
          }
        });
  }

  /**
   * Whether the call is audited whatever its outcome: the caller is logged in, and the route is for
   * administrators, is marked as audited, or has a part for administrators that this caller may
   * use.
   */
  private static boolean isAudited(RequestContext context) {
    Route route = context.route();
    return context.hasCaller()
        && !context.caller().equals(ANYBODY)
        && (route.role() == Role.ADMIN
            || route.is(Route.Trait.AUDITED)
            || (route.is(Route.Trait.PARTLY_ADMIN) && context.caller().may(Role.ADMIN)));
  }

  private IntConsumer auditor(RequestContext context, String from) {
    AuditTrail trail = audit.get();
    return status ->
        trail.done(context.caller().name(), from, context.method(), context.path(), status);
  }

  private static List<String> authorization(HttpServletRequest request) {
    return Collections.list(request.getHeaders(HttpHeaders.AUTHORIZATION));
  }

  /** The pause in whole seconds, rounded up. */
  private static String seconds(Duration pause) {
    return Long.toString(pause.plusMillis(999).toSeconds());
  }

  private Optional<Problem> unauthenticated(String why) {
    return unauthenticated(why, access.get().authenticator().challenges());
  }

  private static Optional<Problem> unauthenticated(String why, List<String> challenges) {
    return Optional.of(
        Problem.of(ProblemKind.UNAUTHENTICATED, why)
            .with(HttpHeaders.WWW_AUTHENTICATE, String.join(", ", challenges)));
  }

  private static Optional<Problem> role(RequestContext context) {
    Caller caller = context.caller();
    Scope scope = caller.scope();
    if (scope != null && !context.isOpenTo(scope)) {
      return Optional.of(
          Problem.of(
              ProblemKind.FORBIDDEN,
              "A link can only read the totals, entries and statements of its own views."));
    }
    Role needed = context.route().role();
    return caller.may(needed)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.FORBIDDEN,
                "role: %s has none that allows this, want %s; an administrator can grant it"
                    .formatted(caller.name(), needed.label())));
  }
}
