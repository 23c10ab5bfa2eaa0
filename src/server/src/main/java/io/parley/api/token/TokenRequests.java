package io.parley.api.token;

import io.parley.access.Caller;
import io.parley.access.Disclosure;
import io.parley.access.LinkColumns;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.api.admin.RightsJson;
import io.parley.api.admin.UserResource;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.node.token.Claims;
import io.parley.node.token.Issued;
import io.parley.node.token.TokenId;
import io.parley.node.token.Tokens;
import io.parley.replica.EntryAttributes;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** One caller's requests about tokens, on a server or in the in-memory cluster. */
public final class TokenRequests {
  private static final String EXPIRES_IN = "expiresIn";
  private static final List<String> LINK_FIELDS =
      List.of("views", "keys", "sites", "shows", "values", "fields", "sellerName", "customerName");
  private static final List<String> API_TOKEN_FIELDS = List.of("name", "roles", "rights");

  /** The fields of a request for a token. */
  public static final List<String> FIELDS =
      Stream.of(LINK_FIELDS, API_TOKEN_FIELDS, List.of(EXPIRES_IN)).flatMap(List::stream).toList();

  private final Tokens tokens;
  private final Caller caller;

  public TokenRequests(Tokens tokens, Caller caller) {
    this.tokens = tokens;
    this.caller = caller;
  }

  static boolean isLink(JsonFields fields) {
    return LINK_FIELDS.stream().anyMatch(fields::has);
  }

  /**
   * Issues a link or an API token.
   *
   * @param columns gives those of a view, and fails for a view that the caller cannot read whole
   * @param warnings tells what the issuer of a link should know
   * @param application the URL of the context root, with a final slash
   */
  public JsonObject issue(
      JsonFields fields,
      Function<String, LinkColumns> columns,
      Function<Scope, List<Warning>> warnings,
      URI application) {
    // The body must have the fields of exactly one of the two kinds.
    if (isLink(fields) == API_TOKEN_FIELDS.stream().anyMatch(fields::has)) {
      throw RequestException.invalid(
          "body: want either name and roles for an API token, or views with keys or sites for a link");
    }
    Optional<Duration> lifetime = fields.duration(EXPIRES_IN, Tokens.LONGEST);
    if (!isLink(fields)) {
      return json(tokens.create(
              caller,
              fields.text("name", "a name").orElse(""),
              UserResource.roles(texts(fields, "roles")),
              RightsJson.read(fields).orElse(caller.rights()),
              lifetime.orElse(Duration.ofDays(90))))
          .build();
    }
    List<String> views = texts(fields, "views");
    Disclosure shows = shows(fields);
    Map<String, Set<String>> chosen = Map.of();
    // Only a reader's views are checked. tokens.link refuses any other caller, who must not learn
    // from an earlier error which views exist.
    if (caller.may(Role.READER) && !views.isEmpty()) {
      Map<String, LinkColumns> offered = new LinkedHashMap<>();
      views.forEach(view -> offered.put(view, columns.apply(view)));
      // An empty list of fields means the default, so a program need not leave it out.
      List<String> named = fields.texts("fields", "strings").orElse(List.of());
      chosen = new LinkColumns(texts(fields, "values"), named).choose(shows, offered);
    }
    List<String> keys = texts(fields, "keys");
    List<String> sites = texts(fields, "sites");
    Scope.Display display =
        new Scope.Display(shows, chosen, name(fields, "sellerName"), name(fields, "customerName"));
    Issued link =
        tokens.link(caller, views, keys, sites, display, lifetime.orElse(Duration.ofHours(1)));
    return WarningJson.addAlways(
            json(link).add("url", application + "page/customer.html#token=" + link.token()),
            warnings.apply(new Scope(views, keys, sites, link.expires(), display)))
        .build();
  }

  private static Disclosure shows(JsonFields fields) {
    if (!fields.has("shows")) {
      return Disclosure.TOTALS;
    }
    String want = "totals, fields or everything";
    return fields
        .text("shows", want)
        .flatMap(Disclosure::of)
        .orElseThrow(() -> RequestException.invalid("shows: want " + want));
  }

  private static String name(JsonFields fields, String field) {
    Optional<String> name = fields.text(field, "a name").map(String::strip);
    name.ifPresent(text -> EntryAttributes.check(field, text));
    return name.orElse("");
  }

  /**
   * Reads an optional list. An empty one is refused, because treating it as omitted would give the
   * token more access than was meant.
   */
  private static List<String> texts(JsonFields fields, String name) {
    List<String> texts = fields.texts(name, "strings").orElse(List.of());
    if (texts.isEmpty() && fields.has(name)) {
      throw RequestException.invalid(name + ": got none, want at least one");
    }
    return texts.stream().distinct().toList();
  }

  private static JsonObjectBuilder json(Issued issued) {
    return Json.object()
        .add("id", issued.id())
        .add("token", issued.token())
        .add("expires", time(issued.expires()));
  }

  public JsonObjectBuilder list() {
    return Json.object().add("items", Json.array(tokens.list(caller), TokenRequests::item));
  }

  private static JsonObjectBuilder item(Tokens.Listed listed) {
    Claims claims = listed.claims();
    JsonObjectBuilder json =
        Json.object().add("id", claims.id().text()).add("kind", Json.label(claims.id().kind()));
    if (!claims.name().isEmpty()) {
      json.add("name", claims.name());
    }
    json.add("roles", Json.strings(claims.roles().stream().sorted().map(Role::label).toList()))
        .addAll(RightsJson.field(claims.rights()))
        .add("issuer", claims.issuer())
        .add("node", claims.own().node())
        .add("issued", time(claims.own().issued()))
        .add("expires", time(claims.id().expires()));
    if (!claims.alias().isEmpty()) {
      json.add("issuerAlias", claims.alias());
    }
    return listed.problem() == null ? json : json.add("problem", listed.problem());
  }

  private static String time(Instant time) {
    return Times.rfc3339(Times.microsRoundedUp(time));
  }

  /** The write that revokes a token. Its JSON is empty, because the response is a 204. */
  public DataWrite<?> revoke(String id) {
    return new DataWrite<>(
        tokens.revoking(caller, TokenId.parse(id)),
        revoked -> Json.object(),
        List.of("revoke", id));
  }
}
