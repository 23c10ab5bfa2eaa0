package io.parley.api.guard;

import io.parley.api.problem.RequestException;
import io.parley.api.route.QueryNames;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Quoted;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Refuses a request that does not fit its resource method's media types or query parameters. */
@Provider
@Priority(Priorities.HEADER_DECORATOR)
public class SignatureFilter implements ContainerRequestFilter {

  @Context private ResourceInfo resource;

  @Override
  public void filter(ContainerRequestContext request) {
    Method method = resource.getResourceMethod();
    if (method != null) {
      requireAcceptable(request, method);
    }
    if (request.getUriInfo().getRequestUri().getRawQuery() != null) {
      requireKnownParameters(request, method);
    }
  }

  /** A method that declares no media type does this check itself, once it knows the type. */
  private static void requireAcceptable(ContainerRequestContext request, Method method) {
    Produces produces = method.getAnnotation(Produces.class);
    if (produces == null) {
      produces = method.getDeclaringClass().getAnnotation(Produces.class);
    }
    if (produces != null) {
      RequestContext.of(request).accept().require(List.of(produces.value()));
    }
  }

  /** Only a parameter that takes a list may be repeated. */
  private static void requireKnownParameters(
      ContainerRequestContext request, @Nullable Method method) {
    TreeSet<String> known = new TreeSet<>();
    Set<String> lists = new HashSet<>();
    List<String> prefixes = new ArrayList<>();
    if (method != null) {
      QueryNames names = method.getAnnotation(QueryNames.class);
      if (names != null) {
        lists.addAll(List.of(names.lists()));
        known.addAll(lists);
        known.addAll(List.of(names.value()));
        prefixes.addAll(List.of(names.prefixes()));
        prefixes.forEach(prefix -> known.add(prefix + "NAME"));
      }
      for (Parameter parameter : method.getParameters()) {
        QueryParam named = parameter.getAnnotation(QueryParam.class);
        if (named != null) {
          known.add(named.value());
          if (parameter.getType() == List.class) {
            lists.add(named.value());
          }
        }
      }
    }
    for (Map.Entry<String, List<String>> given :
        request.getUriInfo().getQueryParameters().entrySet()) {
      if (!known.contains(given.getKey())
          && prefixes.stream().noneMatch(given.getKey()::startsWith)) {
        throw RequestException.invalid(
            "query parameter %s: unknown, want %s"
                .formatted(Quoted.of(given.getKey()), known.isEmpty() ? "none" : "only " + known));
      }
      if (given.getValue().size() > 1 && !lists.contains(given.getKey())) {
        throw RequestException.invalid(
            "%s: given %d times, want once".formatted(given.getKey(), given.getValue().size()));
      }
    }
  }
}
