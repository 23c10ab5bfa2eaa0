package io.parley.api.log;

import io.parley.api.http.QueryFlag;
import io.parley.api.route.RequestContext;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FilterQuery;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.inject.Inject;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/** Refuses an expired cursor before the server opens the event stream and responds 200. */
@NullMarked
@Provider
@FeedAdmission.Required
public class FeedAdmission implements ContainerRequestFilter {
  /** Marks the calls that stream the feed. */
  @NameBinding
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.TYPE, ElementType.METHOD})
  public @interface Required {}

  @Inject private Service<DataServices> data;

  @Override
  public void filter(ContainerRequestContext request) {
    var query = request.getUriInfo().getQueryParameters();
    FilterQuery.wantsCorrections(query.getFirst("corrections"));
    QueryFlag.of("partial", query.getFirst("partial"));
    FeedPages.requireUncut(
        data.get().feed(),
        FeedCursor.position(
            query.getFirst("after"), request.getHeaderString(HttpHeaders.LAST_EVENT_ID_HEADER)),
        FilterQuery.of(query).readableBy(RequestContext.of(request).caller()));
  }
}
