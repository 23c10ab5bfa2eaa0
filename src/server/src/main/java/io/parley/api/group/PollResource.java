package io.parley.api.group;

import io.parley.access.Caller;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.AsyncResponses;
import io.parley.api.response.PageBudget;
import io.parley.api.route.RequestContext;
import io.parley.api.session.Sessions;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.group.EventChanges;
import io.parley.node.group.Poll;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The entries of a member's partitions. */
@Path("groups/{group}/members/{member}/poll")
@ApplicationScoped
public class PollResource {
  @Inject private NodeStatus node;
  @Inject private Service<DataServices> data;
  @Inject private Service<EventChanges> eventChanges;
  @Inject private PageBudget budget;
  @Inject private Sessions sessions;
  @Inject private WaitingPolls waiting;
  @Inject private AsyncResponses responses;

  /** Returns a page, or null if the response follows after a wait. */
  @POST
  @Produces(MediaType.APPLICATION_JSON)
  public @Nullable Response poll(
      @PathParam("group") String group,
      @PathParam("member") String member,
      @QueryParam("limit") @Nullable String limit,
      @QueryParam("wait") @Nullable String wait,
      @QueryParam("corrections") @Nullable String corrections,
      @QueryParam("changes") @Nullable String changes,
      @QueryParam("partial") @Nullable String partial,
      InputStream body,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    Caller caller = call.caller();
    Poll poll =
        PollPages.open(
            data.get(),
            QueryFlag.of("changes", changes) ? eventChanges.get() : null,
            node::time,
            caller.rights(),
            group,
            member,
            new PollPages.Query(limit, wait, corrections, partial),
            GroupFields.body(body, headers));
    try {
      Response first = page(call, poll);
      if (!poll.shouldWait()) {
        return first;
      }
      // A caller whose login has ended meanwhile gets the empty page.
      responses.when(
          waiting.add(poll), request, due -> caller.isCurrent() ? laterPage(call, poll) : first);
    } catch (RequestException e) {
      if (e.kind() != ProblemKind.BEHIND) {
        throw e;
      }
      responses.when(
          // This node lacks writes that the cursors cover. It waits for them, and tries once more.
          sessions.catchUp(poll.needed(), caller.name()), request, waited -> laterPage(call, poll));
    }
    return null;
  }

  private Response page(RequestContext call, Poll poll) {
    int origins = Math.max(node.state().states().size(), poll.needed().size());
    return budget.page(call, PageBudget.PAGE_BYTES, origins, () -> PollPages.read(poll));
  }

  private Response laterPage(RequestContext call, Poll poll) {
    try {
      return page(call, poll);
    } finally {
      // The resource method has returned, so nothing else would release the page's budget.
      call.onEnd(call::returned);
    }
  }
}
