package io.parley.api.oidc;

import io.parley.api.guard.AccessControl;
import io.parley.api.http.JsonFields;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.Service;
import io.parley.node.admin.AuditTrail;
import io.parley.node.config.Settings;
import io.parley.node.config.SignOnSettings;
import io.parley.node.error.UnknownNameException;
import io.parley.node.oidc.SignOn;
import io.parley.node.oidc.SignOnRefusedException;
import io.parley.node.token.Issued;
import io.parley.node.token.Tokens;
import io.parley.node.writer.Bulkhead;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives a token of this node to a user for whom the OpenID Connect provider vouches. */
@Path("sign-on")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class SignOnResource {
  private static final String REDIRECT_URI = "redirectUri";

  @Inject private Service<Optional<SignOn>> signOn;
  @Inject private Service<Tokens> tokens;
  @Inject private Service<Settings> settings;
  @Inject private Service<AuditTrail> audit;
  @Inject private AccessControl access;

  /**
   * Limits the requests that wait for the provider, so that one that hangs cannot occupy all server
   * threads.
   */
  private final Bulkhead providerCalls = new Bulkhead("sign-ons that wait for the provider", 8);

  @GET
  public Response status() {
    return Responses.json(Json.object().add("enabled", signOn.get().isPresent()));
  }

  @POST
  @Path("start")
  public Response start(
      InputStream body, @Context HttpHeaders headers, @Context HttpServletRequest request) {
    JsonFields fields = RequestBody.fields(body, headers, List.of(REDIRECT_URI, "reauthenticate"));
    String page = required(fields, REDIRECT_URI);
    boolean reauthenticate = fields.flag("reauthenticate").orElse(false);
    SignOn.Started started = run(access.origin(request), flow -> flow.start(page, reauthenticate));
    return Responses.json(
        Json.object()
            .add("url", started.url().toString())
            .add("state", started.state())
            .add("verifier", started.verifier()));
  }

  @POST
  @Path("finish")
  public Response finish(
      InputStream body, @Context HttpHeaders headers, @Context HttpServletRequest request) {
    JsonFields fields =
        RequestBody.fields(body, headers, List.of(REDIRECT_URI, "code", "verifier"));
    String page = required(fields, REDIRECT_URI);
    String code = required(fields, "code");
    String verifier = required(fields, "verifier");
    String from = access.origin(request);
    String path = request.getRequestURI();
    SignOn.Identity user;
    try {
      user = run(from, flow -> flow.finish(page, code, verifier));
    } catch (SignOnRefusedException e) {
      String name = e.user().map("sso:"::concat).orElse("");
      audit.get().refused(name, from, "POST", path, HttpServletResponse.SC_FORBIDDEN);
      throw new RequestException(ProblemKind.FORBIDDEN, String.valueOf(e.getMessage()));
    }
    Duration lifetime = settings.get().get(SignOnSettings.LIFETIME);
    var grant = user.grant();
    Issued session =
        tokens
            .get()
            .session(
                user.name(),
                user.alias(),
                grant.roles(),
                grant.rights(),
                lifetime,
                user.lastingLinks());
    String name = session.name();
    // The token is not stored, so only this record tells an administrator which id to revoke.
    audit.get().done(name, from, "POST", path + "#" + session.id(), HttpServletResponse.SC_OK);
    return Responses.json(
        Json.object()
            .add("id", session.id())
            .add("name", name)
            .add("token", session.token())
            .add("expires", session.expires().toString()));
  }

  private <T> T run(String from, Function<SignOn, T> step) {
    SignOn flow = signOn.get().orElseThrow(SignOnResource::disabled);
    Bulkhead.Permit permit = providerCalls.take(from);
    try (permit) {
      return step.apply(flow);
    }
  }

  private static UnknownNameException disabled() {
    return new UnknownNameException(
        "This node has no single sign-on. See " + SignOnSettings.ISSUER.name() + ".");
  }

  private static String required(JsonFields fields, String name) {
    return fields.secret(name).orElseThrow(() -> RequestException.invalid(name + " is missing."));
  }
}
