package io.parley.api.group;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.InputStream;

/** What a member of a group writes. */
@Path("groups/{group}/members/{member}")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class MemberResource {
  @Inject private GroupRequests requests;

  @PUT
  public void renew(
      @PathParam("group") String group,
      @PathParam("member") String member,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> MemberWrites.renew(request, member));
  }

  @DELETE
  public void leave(
      @PathParam("group") String group,
      @PathParam("member") String member,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> MemberWrites.leave(request, member));
  }

  @POST
  @Path("acks")
  public void acknowledge(
      @PathParam("group") String group,
      @PathParam("member") String member,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> MemberWrites.acknowledge(request, member));
  }

  @POST
  @Path("failures")
  public void fail(
      @PathParam("group") String group,
      @PathParam("member") String member,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> MemberWrites.fail(request, member));
  }
}
