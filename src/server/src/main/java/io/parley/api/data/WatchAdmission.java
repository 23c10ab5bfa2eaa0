package io.parley.api.data;

import io.parley.api.route.RequestContext;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Refuses an invalid watch query before the server opens the stream and answers 200. */
@Provider
@WatchAdmission.Required
public class WatchAdmission implements ContainerRequestFilter {

  /** Marks the calls that watch. */
  @NameBinding
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.TYPE, ElementType.METHOD})
  public @interface Required {}

  @Override
  public void filter(ContainerRequestContext request) {
    WatchQuery.of(request.getUriInfo().getQueryParameters())
        .within(RequestContext.of(request).caller().rights());
  }
}
