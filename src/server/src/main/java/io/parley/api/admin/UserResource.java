package io.parley.api.admin;

import io.parley.access.Role;
import io.parley.access.User;
import io.parley.api.http.Cursor;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.RequestException;
import io.parley.api.response.Responses;
import io.parley.api.text.Quoted;
import io.parley.api.text.WarningJson;
import io.parley.node.Service;
import io.parley.node.admin.Access;
import io.parley.node.admin.Accounts;
import io.parley.node.error.UnknownNameException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The users who may log in to this node with a password. */
@Path("users")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class UserResource {
  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char LIST = 'u';

  private static final String PASSWORD = "password";
  private static final String ROLES = "roles";
  private static final int MAX_BODY_BYTES = 8192;

  private static final List<String> LABELS = Arrays.stream(Role.values()).map(Role::label).toList();

  @Inject private Service<Access> access;

  /** All users, by name. */
  @GET
  public Response list(@QueryParam("limit") String limitText, @QueryParam("after") String after) {
    int limit = Paging.limit(limitText);
    String last = after == null ? "" : Cursor.decode(LIST, after);
    List<User> remaining =
        access.get().users().all().stream().filter(u -> u.name().compareTo(last) > 0).toList();
    return Responses.json(
        Paging.first(limit, remaining, UserJson::of, u -> Cursor.encode(LIST, u.name())));
  }

  /** One user. */
  @GET
  @Path("{name}")
  public Response user(@PathParam("name") String name) {
    return Responses.json(UserJson.of(find(User.requireName(name))));
  }

  private User find(String name) {
    return access
        .get()
        .users()
        .find(name)
        .orElseThrow(
            () ->
                new UnknownNameException(
                    "user: got \"%s\", which this node does not know; GET /users lists the users"
                        .formatted(name)));
  }

  /** Creates or changes a user. */
  @PUT
  @Path("{name}")
  public Response put(
      @PathParam("name") String name,
      @QueryParam("scope") @Nullable String scope,
      InputStream body,
      @Context HttpHeaders headers) {
    User.requireName(name);
    JsonFields fields =
        RequestBody.fields(
            body, headers, List.of(PASSWORD, ROLES, RightsJson.FIELD), MAX_BODY_BYTES);
    Optional<User> before = access.get().users().find(name);
    Accounts.Saved saved =
        access
            .get()
            .accounts()
            .put(
                name,
                fields.secret(PASSWORD).orElse(null),
                fields.texts(ROLES, "roles").map(UserResource::roles).orElse(null),
                RightsJson.read(fields).orElse(null),
                scope(name, scope));
    Response.Status status = saved.created() ? Response.Status.CREATED : Response.Status.OK;
    JsonObjectBuilder json = UserJson.of(saved.user());
    before
        .flatMap(old -> UserJson.warning(old.rights(), saved.user().rights()))
        .ifPresent(one -> WarningJson.add(json, one));
    return Responses.jsonBuilder(status, json).build();
  }

  private User.Scope scope(String name, @Nullable String text) {
    if (text == null) {
      return access.get().accounts().scopeOf(name);
    }
    return Arrays.stream(User.Scope.values())
        .filter(scope -> scope.label().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () ->
                RequestException.invalid(
                    "scope: got %s, want node or cluster".formatted(Quoted.of(text))));
  }

  public static Set<Role> roles(List<String> labels) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String label : labels) {
      roles.add(
          Role.of(label)
              .orElseThrow(
                  () ->
                      RequestException.invalid(
                          "roles: got %s, want only %s".formatted(Quoted.of(label), LABELS))));
    }
    return roles;
  }

  /** Removes a user. */
  @DELETE
  @Path("{name}")
  public Response remove(
      @PathParam("name") String name, @QueryParam("scope") @Nullable String scope) {
    access.get().accounts().remove(name, scope(name, scope));
    return Response.noContent().build();
  }
}
