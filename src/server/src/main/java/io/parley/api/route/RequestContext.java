package io.parley.api.route;

import io.parley.access.Caller;
import io.parley.access.Scope;
import io.parley.api.http.AcceptHeader;
import io.parley.api.http.Paths;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What Parley knows about one request, over HTTP or local, and what the request must release. One
 * thread uses it at a time, except that any thread may call {@link #onEnd} and {@link #end}.
 */
public final class RequestContext {
  private static final String ATTRIBUTE = RequestContext.class.getName();

  /** Sends the response of a resource method that returned none. */
  public interface Responder {
    void send(HttpServletRequest request, HttpServletResponse response) throws IOException;
  }

  private final String method;
  private final String contextPath;
  private final String path;
  private final Route route;
  private final List<Runnable> onReturn = new ArrayList<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private @Nullable Caller caller;
  private AcceptHeader accept = new AcceptHeader(List.of());
  private Runnable onBodyRead = () -> {};
  private Runnable onCutOff = () -> {};
  private @Nullable Responder responder;
  private volatile boolean suspended;

  /** Takes the whole path, as it was sent. */
  public RequestContext(String method, String contextPath, String path) {
    this.method = method;
    this.contextPath = contextPath;
    this.path = path;
    this.route = Routes.of(method, contextPath, path);
  }

  /** Makes this the context that {@code of} returns for the request. */
  public void attach(ServletRequest request) {
    request.setAttribute(ATTRIBUTE, this);
  }

  public static RequestContext of(ServletRequest request) {
    return (RequestContext) request.getAttribute(ATTRIBUTE);
  }

  public static RequestContext of(ContainerRequestContext request) {
    return (RequestContext) request.getProperty(ATTRIBUTE);
  }

  public String method() {
    return method;
  }

  public String path() {
    return path;
  }

  public Route route() {
    return route;
  }

  /**
   * Whether a customer link with this scope may make the request. A link with neither keys nor
   * sites may make none.
   */
  public boolean isOpenTo(Scope scope) {
    if (!route.is(Route.Trait.SCOPED) || (scope.keys().isEmpty() && scope.sites().isEmpty())) {
      return false;
    }
    List<String> segments =
        Paths.segments(path.substring((contextPath + Paths.BASE).length())).orElseThrow();
    // Scoped routes are the index, /views, and paths below /views/{view}. Only the last name a
    // view.
    return segments.size() < 2 || scope.views().contains(segments.get(1));
  }

  /** Who has made the request. Every admitted request has a caller. */
  public Caller caller() {
    return Objects.requireNonNull(caller, "The request has no caller yet");
  }

  public void setCaller(Caller caller) {
    this.caller = caller;
  }

  public boolean hasCaller() {
    return caller != null;
  }

  /** Whether the request has valid credentials, even if it is refused. */
  public boolean isLoggedIn() {
    return caller != null && !caller.name().isEmpty();
  }

  public AcceptHeader accept() {
    return accept;
  }

  public void setAccept(AcceptHeader accept) {
    this.accept = accept;
  }

  /** Runs the responder, if any, and drops it: an idle connection may keep its last request. */
  public void respond(HttpServletRequest request, HttpServletResponse response) throws IOException {
    Responder pending = responder;
    responder = null;
    if (pending != null) {
      pending.send(request, response);
    }
  }

  public void setResponder(Responder responder) {
    this.responder = responder;
  }

  /**
   * Sets the task to run when the request's thread stops waiting for the body. It may run twice: at
   * the end of the body, and when the resource returns.
   */
  public void onBodyRead(Runnable task) {
    onBodyRead = task;
  }

  public void bodyRead() {
    onBodyRead.run();
  }

  /** Sets what runs before the response of a slow or logged-out client is closed. */
  public void onCutOff(Runnable task) {
    onCutOff = task;
  }

  public void cutOff() {
    onCutOff.run();
  }

  /** Runs a task on the request thread once JAX-RS has returned or failed. It must not block. */
  public void onReturn(Runnable task) {
    onReturn.add(task);
  }

  public void returned() {
    while (!onReturn.isEmpty()) {
      onReturn.remove(0).run();
    }
  }

  /** Runs a task once the request has ended, or now if it has. It must not throw. */
  public void onEnd(Runnable task) {
    var _ = ended.thenRun(task);
  }

  /**
   * Promises a later call of {@link #end}. Otherwise a request ends with its first thread, because
   * Payara does not report the end of a request whose client has gone.
   */
  public void suspend() {
    suspended = true;
  }

  public boolean isSuspended() {
    return suspended;
  }

  /** Ends the request, whatever its outcome. Idempotent. */
  public void end() {
    ended.complete(true);
  }
}
