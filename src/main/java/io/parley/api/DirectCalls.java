package io.parley.api;

import io.parley.api.batch.BatchResource;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.http.ServletResponses;
import io.parley.api.log.StreamResource;
import io.parley.api.problem.Problems;
import io.parley.api.route.RequestContext;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Calls the resources of the most frequent requests directly: appends and batches. The way through
 * JAX-RS costs as much as an append's share of a commit. Only the plain spelling comes here. A
 * request with a query, or with another form of the path, reaches the same method by JAX-RS. This
 * is the last filter in {@code web.xml}, so all checks of the guard have run.
 */
public class DirectCalls extends HttpFilter {
  private static final long serialVersionUID = 1;
  private static final List<String> PRODUCED = List.of(MediaTypes.JSON);

  /** {@code web.xml} lists the same paths. */
  private static final Pattern DIRECT =
      Pattern.compile(
          Paths.BASE + "/(?:(?<batch>batch)|(?:log|streams/(?<stream>[\\w.-]+))/entries)");

  @Inject private transient StreamResource streams;
  @Inject private transient BatchResource batches;

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Matcher call = DIRECT.matcher(plainPost(request));
    if (!call.matches()) {
      chain.doFilter(request, response);
      return;
    }
    try {
      RequestContext.of(request).accept().require(PRODUCED);
      if (call.group("stream") != null) {
        streams.append(call.group("stream"), request.getInputStream(), request);
      } else if (call.group("batch") == null) {
        streams.appendToDefault(request.getInputStream(), request);
      } else {
        batches.write("false", request.getInputStream(), request);
      }
    } catch (RuntimeException e) {
      RequestBody.refused(request);
      ServletResponses.write(response, request, Problems.of(e).response(request.getRequestURI()));
    }
  }

  /** The path of a POST without a query, within the application; empty for other requests. */
  private static String plainPost(HttpServletRequest request) {
    String uri = request.getRequestURI();
    String context = request.getContextPath();
    return request.getMethod().equals("POST")
            && request.getQueryString() == null
            && uri.startsWith(context)
        ? uri.substring(context.length())
        : "";
  }
}
