package io.parley.api.group.state;

import io.parley.api.csv.CsvRequest;
import io.parley.api.response.Download;
import io.parley.api.response.Downloads;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.group.PartitionStates;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** A processor's state as JSON or CSV. */
@Path("groups/{group}/states/{name}")
@ApplicationScoped
public class StateValuesResource {
  @Inject private Service<DataServices> data;
  @Inject private Service<PartitionStates> states;
  @Inject private Downloads downloads;

  /** Streams all keys and values. Pages would each have to read a whole partition. */
  @GET
  @Produces({MediaType.APPLICATION_JSON, CsvRequest.MEDIA_TYPE})
  public void values(
      @PathParam("group") String group,
      @PathParam("name") String name,
      @QueryParam("codec") @Nullable String codec,
      @QueryParam("separator") @Nullable String separator,
      @QueryParam("raw") @Nullable String raw,
      @Context HttpServletRequest request) {
    RequestContext call = RequestContext.of(request);
    StateValues values =
        new StateValues(
            data.get().groups(),
            states.get().reader(),
            call.caller().name(),
            call.caller().rights(),
            group,
            name,
            StateCodec.of(codec));
    downloads.respond(
        request,
        CsvRequest.of(call.accept(), separator, raw)
            .map(csv -> csv.download(group + "-" + name, values::writeCsv))
            .orElseGet(
                () -> new Download(MediaType.APPLICATION_JSON, null, values::writeJson, "")));
  }
}
