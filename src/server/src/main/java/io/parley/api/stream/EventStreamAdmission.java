package io.parley.api.stream;

import io.parley.api.route.RequestContext;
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

/**
 * Refuses an event stream while an error status can still be sent. Once the server opens the
 * stream, it has answered 200.
 */
@Provider
@EventStreamAdmission.Required
public class EventStreamAdmission implements ContainerRequestFilter {

  /** Marks the calls that open a stream. */
  @NameBinding
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.TYPE, ElementType.METHOD})
  public @interface Required {}

  @Inject private EventStreams streams;

  @Override
  public void filter(ContainerRequestContext request) {
    FeedCursor.position(
        request.getUriInfo().getQueryParameters().getFirst("after"),
        request.getHeaderString(HttpHeaders.LAST_EVENT_ID_HEADER));
    FilterQuery.of(request.getUriInfo().getQueryParameters()).parse();
    streams.requireRoom(RequestContext.of(request).caller());
  }
}
