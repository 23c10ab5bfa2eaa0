package io.parley.api.group;

import io.parley.access.Caller;
import io.parley.access.Role;
import io.parley.api.response.AsyncResponses;
import io.parley.api.route.RequestContext;
import io.parley.api.session.IdempotencyKey;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.InputStream;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Runs the present HTTP request as a {@link GroupRequest}, and responds. */
@ApplicationScoped
public class GroupRequests {
  @Inject private Service<DataServices> data;
  @Inject private AsyncResponses responses;
  @Inject private HttpServletRequest current;

  public GroupReads reads() {
    return new GroupReads(data.get(), RequestContext.of(current).caller().rights());
  }

  public void write(
      String group,
      InputStream body,
      HttpHeaders headers,
      Function<GroupRequest, CompletionStage<GroupResponse>> write) {
    Caller caller = RequestContext.of(current).caller();
    GroupRequest request =
        new GroupRequest(
            data.get(),
            caller.rights(),
            group,
            GroupFields.body(body, headers),
            IdempotencyKey.of(current),
            caller.may(Role.ADMIN) ? null : caller.name());
    responses.when(write.apply(request), current, GroupResponse::toResponse);
  }
}
