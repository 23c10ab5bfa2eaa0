package io.parley.app.site.http;

import io.parley.api.http.RequestBody;
import io.parley.api.response.AsyncResponses;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.service.hub.Hub;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Takes a site's requests. The guard has checked its token or credential. */
@Path("link/{exchange: enrol|up|down}")
@ApplicationScoped
public class ExchangeResource {
  /** The longest wait for a response. It is generous because all sites may reconnect at once. */
  private static final Duration WAIT = Duration.ofSeconds(55);

  @Inject private Service<Hub> hub;
  @Inject private AsyncResponses responses;

  @POST
  @Consumes(Wire.MEDIA_TYPE)
  @Produces(Wire.MEDIA_TYPE)
  public void post(
      @PathParam("exchange") String exchange,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Secret secret =
        HubLogin.secret(headers.getRequestHeader(HttpHeaders.AUTHORIZATION)).orElseThrow();
    Hub node = hub.get();
    byte[] bytes =
        RequestBody.read(
            body, headers, node.maxBodyBytes(), "twice " + LimitSettings.MAX_LINES_BYTES.name());
    CompletableFuture<byte[]> response =
        switch (exchange) {
          case "enrol" -> node.enrol(secret, bytes);
          case "up" -> node.up(secret, bytes);
          default -> node.down(secret, bytes);
        };
    responses.when(response, uri, WAIT, result -> Response.ok(result, Wire.MEDIA_TYPE).build());
  }
}
