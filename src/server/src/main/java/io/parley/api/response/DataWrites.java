package io.parley.api.response;

import io.parley.api.session.IdempotencyKey;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Commits a request's write under its idempotency key, and responds. */
@NullMarked
@ApplicationScoped
public class DataWrites {
  @Inject private Service<DataServices> data;
  @Inject private AsyncResponses responses;
  @Inject private HttpServletRequest current;

  public void respond(DataWrite<?> write, UriInfo uri) {
    respond(write, uri, Responses::json);
  }

  /** As {@link #respond(DataWrite, UriInfo, Function)}, also without JAX-RS or a request scope. */
  public void respond(
      DataWrite<?> write,
      HttpServletRequest request,
      Function<JsonObjectBuilder, Response> response) {
    responses.when(
        write.commit(IdempotencyKey.of(request), data.get()),
        request,
        json -> response.apply(json.get()));
  }

  /**
   * Responds with more than the JSON.
   *
   * @param response must depend only on the JSON, which is all that a repeated request has
   */
  public void respond(
      DataWrite<?> write, UriInfo uri, Function<JsonObjectBuilder, Response> response) {
    responses.when(
        write.commit(IdempotencyKey.of(current), data.get()),
        uri,
        json -> response.apply(json.get()));
  }
}
