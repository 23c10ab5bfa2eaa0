package io.parley.node.token;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.MONITOR;
import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static io.parley.node.token.TokenHost.YEAR;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Disclosure;
import io.parley.access.ForbiddenException;
import io.parley.access.LinkColumns;
import io.parley.access.Login;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.token.TokenRequests;
import io.parley.crdt.InvalidInputException;
import io.parley.head.NodeKeys;
import io.parley.json.JsonLibrary;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.UnknownNameException;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What one node issues, and to whom. */
class TokensTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final TokenCluster cluster = new TokenCluster(1);
  private final TokenHost node = cluster.start("n1");
  private final Tokens tokens = node.tokens;
  private final Caller admin = node.ownUser("admin", ADMIN, null);
  private final Caller ann =
      node.ownUser(
          "ann", WRITER, "readStreams=sales.* appendStreams=sales.york readNames=a/ writeNames=a/");

  private Issued create(Caller caller, String rights) {
    return tokens.create(caller, "admin", Set.of(WRITER), RightsFormat.parse(rights), HOUR);
  }

  private JsonObject request(String body) {
    return new TokenRequests(tokens, ann)
        .issue(
            JsonFields.parse(body.replace('\'', '"').getBytes(UTF_8), TokenRequests.FIELDS),
            view ->
                view.equals("stock")
                    ? new LinkColumns(List.of("left"), List.of("shelf"))
                    : new LinkColumns(List.of("total", "cost"), List.of("item", "note")),
            link -> List.of(),
            URI.create("https://a.example/parley/"));
  }

  @Test
  void aTokenAllowsNoMoreThanItsIssuerAndPosesAsNobody() {
    String rights = "readStreams=sales.york writeNames=a/b";
    Caller caller = node.accepts(create(ann, rights));
    assertEquals(RightsFormat.parse(rights), caller.rights());
    assertEquals("api:admin:ann", caller.tenant());
    assertNull(caller.scope());
    for (String more :
        List.of("readStreams=sales.**", "appendStreams=sales.*", "readNames=a", "writeNames=*")) {
      assertThrows(ForbiddenException.class, () -> create(ann, more), more);
    }
    assertThrows(ForbiddenException.class, () -> create(caller, "readStreams=sales.*"));
    assertThrows(ForbiddenException.class, () -> node.create(ann, Role.CORRECTOR));
    assertThrows(ForbiddenException.class, () -> node.link(node.ownUser("eye", MONITOR, null)));
    assertThrows(
        InvalidInputException.class,
        () -> tokens.create(admin, "a", Set.of(ADMIN), ann.rights(), HOUR));
  }

  private Claims linkWith(String choices) {
    String body = "{'views':['sales','stock'],'keys':['acme']%s}".formatted(choices);
    return SignedToken.parse(request(body).getString("token"))
        .flatMap(SignedToken::claims)
        .orElseThrow();
  }

  @Test
  void aLinkNamesTheColumnsThatItShows() {
    Map<String, Set<String>> main = Map.of("sales", Set.of("total"), "stock", Set.of("left"));
    assertEquals(
        new Scope.Display(Disclosure.TOTALS, main, "", ""), linkWith("").scope().display());
    assertEquals(main, linkWith(",'shows':'fields','fields':[]").scope().display().columns());
    assertEquals(
        Map.of("sales", Set.of("cost", "item"), "stock", Set.of("left")),
        linkWith(",'values':['cost','left'],'fields':['item']").scope().display().columns());
    assertEquals(
        Map.of("sales", Set.of("total", "cost", "item", "note"), "stock", Set.of("left", "shelf")),
        linkWith(",'shows':'everything'").scope().display().columns());
    assertEquals(
        "Lovelace", linkWith(",'customerName':'Lovelace'").scope().display().customerName());
    assertFalse(node.definitions.all().toString().contains("Lovelace"));
    for (String wrong :
        List.of(
            "'shows':null",
            "'shows':''",
            "'shows':'Totals'",
            "'shows':['totals']",
            "'values':[]")) {
      assertThrows(RequestException.class, () -> linkWith("," + wrong), wrong);
    }
    for (String wrong :
        List.of(
            "'values':['total']",
            "'values':['total','left','item']",
            "'fields':['cost']",
            "'shows':'everything','fields':['item']")) {
      assertThrows(InvalidInputException.class, () -> linkWith("," + wrong), wrong);
    }
  }

  @Test
  void aLinkWithoutChoicesStillShowsEverything() {
    JsonObject earlier =
        JsonLibrary.PROVIDER
            .createObjectBuilder(ClaimsJson.write(linkWith("")))
            .remove("shows")
            .remove("columns")
            .build();
    assertEquals(Scope.Display.UNLIMITED, ClaimsJson.read(earlier).orElseThrow().scope().display());
  }

  @Test
  void linksOnlyReadAndShareOneRecord() {
    Issued link = node.link(ann);
    var version = node.state().version();
    Caller caller = node.accepts(link);
    assertEquals(
        new Scope(List.of("sales"), List.of("acme"), List.of(), link.expires(), TokenHost.DISPLAY),
        caller.scope());
    assertEquals(Set.of(READER), caller.roles());
    assertEquals(RightsFormat.parse("readStreams=sales.*"), caller.rights());
    assertNotEquals(caller.name(), node.accepts(node.link(ann)).name());
    assertEquals(version, node.state().version());
    assertFalse((caller.name() + node.definitions.all()).contains("acme"));
    assertThrows(ForbiddenException.class, () -> node.link(caller));
    assertThrows(ForbiddenException.class, () -> node.create(caller, READER));

    node.revoke(ann, node.listed(ann).iterator().next());
    node.refuses(link, "revoked");
    node.accepts(node.link(ann));
  }

  @Test
  void aLateLinkGetsItsWholeLifetime() {
    node.link(ann);
    cluster.pass(Duration.ofDays(180).minusMinutes(1));
    assertEquals(
        cluster.now().plus(HOUR).getEpochSecond(), node.link(ann).expires().getEpochSecond());
  }

  @Test
  void whatATokenHasIssuedEndsWithIt() {
    Issued parent = create(ann, "readStreams=sales.*");
    Issued child = node.create(node.accepts(parent), READER);
    assertEquals(parent.expires(), child.expires());
    Issued link = node.link(node.accepts(child));
    Caller open = node.accepts(link);
    assertTrue(open.isCurrent());
    node.revoke(ann, parent.id());
    assertFalse(open.isCurrent());
    List.of(parent, child, link).forEach(one -> node.refuses(one, "revoked"));
    assertEquals(Set.of(), node.listed(admin));
  }

  @Test
  void callersListAndRevokeOnlyTheirOwn() {
    Issued first = node.create(ann, READER);
    Issued second = node.create(ann, WRITER);
    Issued child = node.create(node.accepts(second), READER);
    Issued other = node.create(admin, READER);
    assertEquals(Set.of(first.id(), second.id(), child.id()), node.listed(ann));
    assertEquals(Set.of(other.id()), node.listed(node.accepts(other)));
    assertEquals(4, node.listed(admin).size());
    Issued link = node.link(admin);
    assertThrows(UnknownNameException.class, () -> node.revoke(ann, other.id()));
    assertThrows(UnknownNameException.class, () -> node.revoke(ann, link.id()));
    assertThrows(UnknownNameException.class, () -> node.revoke(node.accepts(first), second.id()));
    assertThrows(
        InvalidInputException.class, () -> node.revoke(admin, "s" + link.id().substring(1)));

    Issued own = node.link(ann);
    Issued kept = node.link(ann);
    node.revoke(ann, own.id());
    node.revoke(ann, own.id());
    node.refuses(own, "revoked");
    node.accepts(kept);
  }

  @Test
  void onlyAnAdministratorsTokensOutlastALoginAtAProvider() {
    Issued staff = node.session("ann", READER, false);
    Issued boss = node.session("bob", ADMIN, false);
    assertEquals(1, node.definitions.all().size(), "only the run is recorded");
    assertEquals("sso:ann", node.accepts(staff).name());
    Issued brief = node.create(node.accepts(staff), READER);
    Issued lasting = node.create(node.accepts(boss), READER);
    List.of(staff, boss).forEach(one -> node.revoke(node.accepts(one), one.id()));
    List.of(staff, boss, brief).forEach(one -> node.refuses(one, "revoked"));

    Caller jwt =
        new Caller(
            "token:c",
            Set.of(READER),
            Rights.ALL,
            () -> true,
            null,
            new Caller.External(staff.expires()));
    assertEquals(staff.expires(), node.create(jwt, READER).expires());
    cluster.pass(HOUR);
    node.accepts(lasting);
  }

  @Test
  void recordsGoOnlyAfterTheirTokensHaveExpired() {
    Issued token = node.create(ann, READER);
    Issued revoked = node.create(ann, READER);
    node.revoke(ann, revoked.id());
    assertEquals(0, tokens.expiringWithin(HOUR));
    cluster.pass(YEAR.minus(HOUR));
    tokens.sweep(cluster.now());
    node.refuses(revoked, "revoked");
    Caller open = node.accepts(token);
    assertEquals(1, tokens.expiringWithin(HOUR));
    cluster.pass(HOUR);
    assertFalse(open.isCurrent());
    assertEquals("expired at " + token.expires(), tokens.list(ann).get(0).problem());
    cluster.pass(Sweeper.KEPT.plus(HOUR));
    tokens.sweep(cluster.now());
    assertEquals(List.of(), node.definitions.all());
    node.refuses(revoked, "expired");
  }

  @Test
  void aChangedTokenOrAnUnknownRestrictionIsRefused() {
    Issued link = node.link(ann);
    String text = link.token();
    String json = ClaimsJson.write((Claims) node.accepts(link).credential()).toString();
    NodeKeys keys = TokenCluster.keys("n1", 0);
    assertEquals(text, SignedToken.sign("n1", json, keys));
    String[] parts = text.split("\\.", -1);
    assertEquals(2, parts.length, "a JWT has three parts");
    String other = SignedToken.sign("n1", json.replace("acme", "else"), keys);
    node.refuses(other.substring(0, other.indexOf('.') + 1) + parts[1], "not signed");
    node.refuses(SignedToken.sign("n1", json.replace("{", "{\"until\":1,"), keys), "later release");
    node.refuses(SignedToken.sign("n1", json.replace("reader", "guest"), keys), "later release");
    for (int length = 0; length < text.length(); length++) {
      node.refuses(text.substring(0, length), "malformed");
    }
    assertThrows(IllegalArgumentException.class, () -> keys.signLine("a head\n"));
  }

  @Test
  void aNodeThatCannotReadItsRevocationsAcceptsNoToken() {
    Issued token = node.create(ann, READER);
    Caller open = node.accepts(token);
    node.revoke(ann, token.id());
    cluster.members.get("n1").store.failReads(true);
    assertInstanceOf(Login.Busy.class, tokens.check(token.token()));
    assertFalse(open.isCurrent());
  }

  @Test
  void oneUserCannotTakeAllRoom() {
    Issued first = node.create(ann, READER);
    for (int i = 1; i < Issuer.MAX_OF_ISSUER; i++) {
      node.create(ann, READER);
    }
    assertThrows(LimitReachedException.class, () -> node.create(node.accepts(first), READER));
    node.accepts(node.link(ann));
    node.revoke(ann, first.id());
    node.accepts(node.create(ann, READER));
  }

  @Test
  void aBadRequestNamesItsCause() {
    String cases =
        """
        {} | either name
        {'name':'a','views':['v'],'keys':['k']} | either name
        {'name':'a'} | roles
        {'name':'a:b','roles':['parley-reader']} | name
        {'name':'a','roles':['parley-reader'],'rights':null} | no more than
        {'name':'a','roles':['parley-reader'],'expiresIn':'9999d'} | expiresIn
        {'views':['v']} | keys or sites
        {'keys':['k']} | needs views
        {'views':['v'],'keys':[],'sites':['s']} | keys
        {'views':['v'],'keys':null,'sites':['s']} | keys
        {'views':['v'],'keys':['']} | empty key
        {'views':['v'],'keys':['\\ud800']} | surrogate
        {'views':['v'],'sites':['']} | sites
        {'views':['v'],'keys':['k'],'expiresIn':'91d'} | 1s to 90d
        {'views':['v'],'keys':['k'],'expiresIn':'0s'} | expiresIn
        {'views':['v'],'keys':['%s']} | fewer keys
        """
            .formatted("k".repeat(6000));
    for (String line : cases.lines().toList()) {
      String[] parts = line.split(" \\| ", -1);
      String message =
          assertThrows(RuntimeException.class, () -> request(parts[0]), line).getMessage();
      assertTrue(message.contains(parts[1]), line + ": " + message);
    }
  }
}
