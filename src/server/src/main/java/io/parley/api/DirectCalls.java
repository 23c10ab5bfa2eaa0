package io.parley.api;

import static java.util.Map.entry;

import io.parley.api.batch.BatchResource;
import io.parley.api.data.CounterResource;
import io.parley.api.data.MapResource;
import io.parley.api.data.MaximumResource;
import io.parley.api.data.ReadsResource;
import io.parley.api.data.RegisterResource;
import io.parley.api.data.SetResource;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.PercentEncoding;
import io.parley.api.http.RequestBody;
import io.parley.api.http.ServletResponses;
import io.parley.api.log.StreamResource;
import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.api.route.RequestContext;
import io.parley.node.NodeStatus;
import io.parley.text.internal.PathNames;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Calls the resources of the most frequent requests directly: appends, batches, and reads and
 * writes by name. Routing through JAX-RS costs more than most of these requests themselves. Only
 * the usual form of each path is handled here. A request with any query but {@code atomic=false},
 * or with another form of the path, reaches the same method by JAX-RS. This is the last filter in
 * {@code web.xml}, so all checks of the {@code RequestGuard} have run.
 */
public class DirectCalls extends HttpFilter {
  private static final long serialVersionUID = 1;
  private static final List<String> PRODUCED = List.of(MediaTypes.JSON);

  /**
   * Splits a path such as {@code /maps/prices/entries/tea/values}. Its groups are the resource (1,
   * "maps"), the name (2, "prices"), the next segment (3, "/entries"), the member or key (4, "tea")
   * and "/values" (5). All but the first are optional. {@code web.xml} lists the same paths.
   */
  private static final Pattern DIRECT =
      Pattern.compile(
          Paths.BASE
              + "/([a-z]+(?:\\?atomic=false)?)(?:/NAME(?:(/[a-z]+)(?:/NAME(/values)?)?)?)?"
                  .replace("NAME", "([\\w.:@%~-]+)"));

  /** Calls a resource with the name in the path. Returns null if the resource responds later. */
  private interface Call {
    @Nullable Response run(String name, HttpServletRequest request) throws IOException;
  }

  /** The same with the member or key that follows the name. */
  private interface ElementCall {
    @Nullable Response run(String name, String key, HttpServletRequest request) throws IOException;
  }

  private interface Write {
    void run(String name, InputStream body, HttpServletRequest request);
  }

  @Inject private transient NodeStatus node;
  @Inject private transient StreamResource streams;
  @Inject private transient BatchResource batches;
  @Inject private transient ReadsResource reads;
  @Inject private transient CounterResource counters;
  @Inject private transient MaximumResource maxima;
  @Inject private transient RegisterResource registers;
  @Inject private transient SetResource sets;
  @Inject private transient MapResource maps;

  /** By method and path, with {@code *} for the name. */
  private transient Map<String, Call> calls = Map.of();

  private transient Map<String, ElementCall> elementCalls = Map.of();

  @Override
  public void init() {
    calls =
        Map.ofEntries(
            entry(
                "POST batch",
                write((none, body, request) -> batches.write(/* atomic= */ null, body, request))),
            entry(
                "POST batch?atomic=false",
                write(
                    (none, body, request) -> batches.write(/* atomic= */ "false", body, request))),
            entry("POST streams/*/entries", write(streams::append)),
            entry(
                "POST log/entries",
                write((none, body, request) -> streams.appendToDefault(body, request))),
            entry(
                "POST reads",
                json((none, request) -> reads.read(request.getInputStream(), request))),
            entry("GET counters/*", json(counters::counter)),
            entry("POST counters/*/increments", write(counters::increment)),
            entry("POST counters/*/decrements", write(counters::decrement)),
            entry("GET maxima/*", json(maxima::maximum)),
            entry("POST maxima/*", write(maxima::raise)),
            entry("GET registers/*", registers::value),
            entry("PUT registers/*", write(registers::put)));
    elementCalls =
        Map.of(
            "GET sets/*/members/*",
            sets::member,
            "PUT sets/*/members/*",
            (name, member, request) -> {
              sets.add(name, member, request.getInputStream(), request);
              return null;
            },
            "GET maps/*/entries/*/values",
            maps::values,
            "PUT maps/*/entries/*",
            (name, key, request) -> {
              maps.put(name, key, request.getInputStream(), request);
              return null;
            });
  }

  private static Call write(Write resource) {
    return json(
        (name, request) -> {
          resource.run(name, request.getInputStream(), request);
          return null;
        });
  }

  /** Adds the check that the caller accepts JSON, which JAX-RS would make for {@code @Produces}. */
  private static Call json(Call resource) {
    return (name, request) -> {
      RequestContext.of(request).accept().require(PRODUCED);
      return resource.run(name, request);
    };
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Matcher path = DIRECT.matcher(plainPath(request));
    Call call = path.matches() ? call(request.getMethod(), path) : null;
    if (call == null) {
      chain.doFilter(request, response);
      return;
    }
    Response result;
    try {
      String name = Objects.requireNonNullElse(path.group(2), "");
      result = call.run(decoded(name), request);
    } catch (RuntimeException e) {
      RequestBody.refused(request);
      Problem problem = Problems.of(e);
      // If this node lags behind its peers, the problem can say so, since a name may yet arrive.
      result = node.lag().map(problem::at).orElse(problem).response(request.getRequestURI());
    }
    if (result != null) {
      ServletResponses.write(response, request, result);
    }
  }

  private static String decoded(String segment) {
    // The guard has refused a malformed escape.
    return PathNames.name(PercentEncoding.decoded(segment).orElseThrow());
  }

  private @Nullable Call call(String method, Matcher path) {
    String first = method + " " + path.group(1);
    if (path.group(2) == null) {
      return calls.get(first);
    }
    String last = Objects.requireNonNullElse(path.group(3), "");
    if (path.group(4) != null) {
      ElementCall call =
          elementCalls.get(
              first + "/*" + last + "/*" + Objects.requireNonNullElse(path.group(5), ""));
      return call == null
          ? null
          : json((name, request) -> call.run(name, decoded(path.group(4)), request));
    }
    // In /log/entries, the second segment is a fixed word instead of a name.
    return calls.get(first + (path.group(1).equals("log") ? "/" + path.group(2) : "/*") + last);
  }

  /**
   * The path within the application, with the query. It is empty for a read that may get 304 or has
   * a media type for the server to check.
   */
  private static String plainPath(HttpServletRequest request) {
    String uri = request.getRequestURI();
    String context = request.getContextPath();
    boolean unusualRead =
        request.getMethod().equals("GET")
            && (request.getHeader(HttpHeaders.IF_NONE_MATCH) != null
                || request.getHeader(HttpHeaders.CONTENT_TYPE) != null);
    String query = request.getQueryString();
    return !unusualRead && uri.startsWith(context)
        ? uri.substring(context.length()) + (query == null ? "" : "?" + query)
        : "";
  }
}
