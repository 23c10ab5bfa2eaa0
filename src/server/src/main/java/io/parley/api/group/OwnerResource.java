package io.parley.api.group;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.InputStream;

/** The manual assignment of a partition. */
@Path("groups/{group}/partitions/{partition}/owner")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class OwnerResource {
  @Inject private GroupRequests requests;

  @PUT
  public void assign(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> GroupWrites.assign(request, partition));
  }

  @DELETE
  public void unassign(
      @PathParam("group") String group,
      @PathParam("partition") String partition,
      InputStream body,
      @Context HttpHeaders headers) {
    requests.write(group, body, headers, request -> GroupWrites.unassign(request, partition));
  }
}
