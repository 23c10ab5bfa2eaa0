package io.parley.api.group;

import io.parley.api.response.Responses;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The response to a committed write.
 *
 * @param body may read the store, so only a request thread calls it
 */
public record GroupResponse(int status, @Nullable Supplier<JsonObjectBuilder> body) {
  static final GroupResponse NO_CONTENT = new GroupResponse(204, null);

  Response toResponse() {
    return body == null
        ? Response.status(status).build()
        : Responses.jsonBuilder(Response.Status.fromStatusCode(status), body.get()).build();
  }
}
