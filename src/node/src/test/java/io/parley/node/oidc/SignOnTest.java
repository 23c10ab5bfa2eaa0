package io.parley.node.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.MACSigner;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.crdt.InvalidInputException;
import io.parley.identity.PrivateFile;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.node.oidc.MockProvider.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignOnTest {
  private static final String PAGE = "http://127.0.0.1/parley/";
  private static final SignOn.Identity ANN =
      new SignOn.Identity("17", "ann", new Grant(Set.of(Role.READER), Rights.ALL), false);

  private final Map<String, String> settings = new HashMap<>();
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private MockProvider provider;
  private boolean loggedOut;

  @BeforeEach
  void start() throws Exception {
    provider = new MockProvider();
    set("issuer", provider.issuer);
    set("client-id", "parley");
    set("groups", "staff: parley-reader; it: parley-admin");
  }

  @AfterEach
  void stop() {
    provider.close();
  }

  private void set(String name, String value) {
    settings.put("parley.oidc." + name, value);
  }

  private Optional<SignOn> configured() {
    return SignOn.of(
        Settings.read(name -> Optional.ofNullable(settings.get(name)), "n1"), Thread::new, metrics);
  }

  /** Each call gives another node, so no step can rely on what an earlier one has kept. */
  private SignOn node() {
    return configured().orElseThrow();
  }

  private SignOn.Identity signOn() throws Exception {
    return finishAt(node());
  }

  private SignOn.Identity finishAt(SignOn node) throws Exception {
    SignOn.Started started = node().start(PAGE, loggedOut);
    return node.finish(PAGE, provider.authorize(started.url()), started.verifier());
  }

  private double count(String outcome) {
    return metrics.get("parley.sign.ons").tag("outcome", outcome).counter().count();
  }

  private static <T extends Throwable> T assertFails(Class<T> type, String cause, Executable call) {
    T failure = assertThrows(type, call);
    assertTrue(failure.getMessage().contains(cause), failure.getMessage());
    return failure;
  }

  private SignOnRefusedException assertRefused(String cause) {
    return assertFails(SignOnRefusedException.class, cause, this::signOn);
  }

  @Test
  void oneNodeFinishesWhatAnotherHasStartedAndACodeWorksOnce() throws Exception {
    SignOn.Started started = node().start(PAGE, false);
    String code = provider.authorize(started.url());
    assertEquals(ANN, node().finish(PAGE, code, started.verifier()));
    assertEquals("parley", provider.parameter("client_id"));
    assertFails(
        SignOnRefusedException.class,
        "invalid_grant",
        () -> node().finish(PAGE, code, started.verifier()));
    assertEquals(
        List.of(1.0, 1.0, 0.0), List.of(count("accepted"), count("refused"), count("failed")));
  }

  @Test
  void theAddressAtTheProviderHasTheStateButNotTheVerifier() {
    set("scopes", "email, groups");
    SignOn.Started started = node().start(PAGE, true);
    String url = started.url().toString();
    for (String part :
        List.of(
            "state=" + started.state(),
            "method=S256",
            "prompt=login",
            "max_age=0",
            "scope=openid+email+groups")) {
      assertTrue(url.contains(part), url);
    }
    assertFalse(url.contains(started.verifier()));
    assertFalse(node().start(PAGE, false).url().toString().contains("prompt="));
  }

  @ParameterizedTest
  @CsvSource({"true, invalid_grant", "false, nonce"})
  void aCodeIsUselessInAnotherBrowser(boolean checksVerifier, String cause) throws Exception {
    provider.checksVerifier = checksVerifier;
    String code = provider.authorize(node().start(PAGE, false).url());
    String other = node().start(PAGE, false).verifier();
    assertFails(SignOnRefusedException.class, cause, () -> node().finish(PAGE, code, other));
  }

  @ParameterizedTest
  @CsvSource({"iss, issuer", "aud, audience", "nonce, nonce"})
  void anIdTokenForSomethingElseIsRefused(String claim, String cause) {
    provider.claims.put(claim, "another");
    assertEquals(Optional.empty(), assertRefused(cause).user());
  }

  @Test
  void aSignOnAfterALogoutNeedsAFreshLogin() throws Exception {
    long now = (Long) provider.claims.get("iat");
    provider.claims.put("auth_time", now - 86_400);
    assertEquals(ANN, signOn());
    loggedOut = true;
    assertRefused("max_age");
    provider.claims.put("auth_time", now);
    assertEquals(ANN, signOn());
    provider.claims.remove("auth_time");
    assertEquals(ANN, signOn());
    set("require-auth-time", "true");
    assertRefused("no auth_time");
  }

  @ParameterizedTest
  @CsvSource({"oid, roles", "email, hd", "sub, groups", "sub, https://example.org/roles"})
  void theClaimsOfEachProviderCanGrantLastingLinks(String name, String groups) throws Exception {
    set("name-claim", name);
    set("groups-claim", groups);
    set("lasting-links", "Domain Users; staff");
    provider.claims.keySet().removeAll(Set.of("preferred_username", "groups"));
    provider.claims.putAll(Map.of(name, "ann", groups, "staff"));
    String alias = name.equals("email") ? "ann" : "";
    assertEquals(new SignOn.Identity("ann", alias, ANN.grant(), true), signOn());
  }

  @Test
  void aRenamedAccountKeepsItsIdentityUnlessASettingNamesTheClaim() throws Exception {
    provider.claims.put("preferred_username", "bob");
    assertEquals(new SignOn.Identity("17", "bob", ANN.grant(), false), signOn());
    provider.claims.put("preferred_username", "bob\n");
    assertEquals(new SignOn.Identity("17", "", ANN.grant(), false), signOn());
    provider.claims.put("preferred_username", "bob");
    set("name-claim", "preferred_username");
    assertEquals("bob", signOn().name());
  }

  @Test
  void anExpiredIdTokenIsRefused() {
    provider.claims.put("exp", 1);
    assertRefused("Expired");
  }

  @Test
  void onlyAPublishedKeyCanSign() {
    provider.signer = claims -> MockProvider.signed(claims, MockProvider.newKey());
    assertRefused("signature");
    provider.signer = claims -> new PlainObject(claims).serialize();
    assertRefused("algorithm none");
    provider.signer =
        claims -> {
          JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), claims);
          token.sign(new MACSigner(new byte[32]));
          return token.serialize();
        };
    assertRefused("algorithm HS256");
  }

  @Test
  void aNewKeyAndANewSecretNeedNoRestart(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("secret");
    new PrivateFile("secret", file, 100).create("first");
    set("client-secret-file", file.toString());
    SignOn node = node();
    assertEquals(ANN, finishAt(node));
    assertEquals(
        "Basic " + Base64.getEncoder().encodeToString("parley:first".getBytes(UTF_8)),
        provider.clientAuthorization);

    Files.writeString(file, "second");
    provider.key = MockProvider.newKey();
    provider.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
    assertEquals(ANN, finishAt(node));
    assertEquals("second", provider.parameter("client_secret"));
  }

  @Test
  void aUserInNoMappedGroupIsToldWhy() {
    provider.claims.put("groups", List.of("/staff", "parley-admin"));
    assertEquals(Optional.of("17"), assertRefused("no rule for [/staff, parley-admin]").user());
    provider.claims.put("groups", "not it");
    assertRefused("no rule for [not it]");
    provider.claims.remove("groups");
    assertRefused("lists none in the claim \"groups\"");
    assertRefused("preferred_username, sub]. See parley.oidc.groups-claim");
    provider.claims.put("_claim_names", Map.of("groups", "src1"));
    assertRefused("over 200");
  }

  @Test
  void userInfoAddsOnlyMissingClaimsOfTheSameUser() throws Exception {
    set("groups-claim", "realm_access.roles");
    provider.userInfo.put("realm_access", Map.of("roles", List.of("staff")));
    provider.userInfo.put("preferred_username", "bob");
    assertEquals(ANN, signOn());
    provider.userInfo.put("sub", "18");
    assertRefused("another user");
  }

  @Test
  void aNameMustBePresentPrintableAndVerified() throws Exception {
    set("name-claim", "email");
    assertRefused("parley.oidc.name-claim");
    provider.claims.put("email", "ann\n@example.org");
    assertRefused("printable");
    provider.claims.putAll(Map.of("email", "ann@example.org", "email_verified", false));
    assertRefused("not verified");
    provider.claims.put("email_verified", true);
    assertEquals("ann@example.org", signOn().name());
  }

  @ParameterizedTest
  @CsvSource({
    "ann@x, true, , , true",
    "ann@x, false, , , false",
    "ann@x, , , , false",
    "ann@x, , ann@x, true, true",
    "ann@x, , bob@x, true, false",
    ", , ann@x, true, true",
    ", true, ann@x, false, false"
  })
  void onlyAVerifiedAddressIsAGroup(
      String inToken, Boolean byToken, String inInfo, Boolean byInfo, boolean accepted)
      throws Exception {
    set("groups-claim", "email");
    set("groups", "ann@x: parley-reader");
    provider.claims.compute("email", (name, old) -> inToken);
    provider.claims.compute("email_verified", (name, old) -> byToken);
    provider.userInfo.compute("email", (name, old) -> inInfo);
    provider.userInfo.compute("email_verified", (name, old) -> byInfo);
    if (accepted) {
      assertEquals(ANN, signOn());
    } else {
      assertRefused("not verified");
    }
  }

  @Test
  void anUnverifiedAddressGrantsNothingInAnotherClaim() throws Exception {
    set("groups", "boss@x: parley-admin; staff: parley-reader");
    provider.claims.putAll(
        Map.of("email", "Boss@x", "email_verified", false, "groups", List.of("boss@x", "staff")));
    assertEquals(ANN, signOn());
  }

  @Test
  void aSubgroupMatchesOnlyByItsFullPath() throws Exception {
    set("groups", "it: parley-admin; /it: parley-admin; /york/it: parley-reader");
    provider.claims.put("groups", List.of("/york/it"));
    assertEquals(ANN, signOn());
    UserClaims users =
        new UserClaims(Settings.read(name -> Optional.ofNullable(settings.get(name)), "host"));
    assertEquals(List.of("it"), users.ambiguousGroups("https://id.example.org/realms/shops"));
    assertEquals(List.of(), users.ambiguousGroups("https://id.example.org"));
  }

  @Test
  void aNodeStartsWhileTheProviderIsDownAndRecoversWithIt() throws Exception {
    provider.replies.put(MockProvider.DISCOVERY, new Reply(502, ""));
    SignOn node = node();
    assertFails(ReplicationException.class, "status 502", () -> node.start(PAGE, false));
    assertEquals(1, count("failed"));
    provider.replies.clear();
    assertEquals(ANN, finishAt(node));
  }

  @ParameterizedTest
  @ValueSource(strings = {MockProvider.DISCOVERY, "/token", "/keys", "/userinfo"})
  void aMalformedResponseIsTheProvidersFailure(String path) {
    provider.claims.remove("groups");
    for (String body : List.of("", "<html>", "null", "{}")) {
      provider.replies.put(path, new Reply(200, body));
      assertFails(ReplicationException.class, "provider cannot be used", this::signOn);
    }
  }

  @Test
  void aMisconfigurationIsNamed() {
    provider.replies.put("/token", new Reply(401, Map.of("error", "invalid_client")));
    assertFails(ReplicationException.class, "invalid_client", this::signOn);
    provider.metadata.put("authorization_endpoint", "javascript:void(0)");
    assertFails(ReplicationException.class, "authorization_endpoint is no https", this::signOn);
    set("issuer", provider.issuer + "/");
    assertFails(ReplicationException.class, "calls itself " + provider.issuer, this::signOn);
  }

  @Test
  void invalidRequestsAreRejected() {
    for (String page : List.of("", "/parley/", PAGE + "#views", PAGE + "?code=1", PAGE + " ")) {
      assertFails(InvalidInputException.class, "redirectUri", () -> node().start(page, false));
    }
    assertFails(InvalidInputException.class, "verifier", () -> node().finish(PAGE, "c", "short"));
    for (String code : List.of("", " ", "\u2003")) {
      assertFails(
          InvalidInputException.class, "code", () -> node().finish(PAGE, code, "v".repeat(43)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "issuer, ''",
    "issuer, http://provider.invalid",
    "client-id, ''",
    "groups, ''",
    "groups, staff",
    "client-secret-file, no-such-file"
  })
  void anInvalidSettingStopsTheNode(String name, String value) {
    set(name, value);
    assertFails(IllegalArgumentException.class, "parley.oidc." + name, this::configured);
  }

  @Test
  void itIsOffByDefault() {
    settings.clear();
    assertEquals(Optional.empty(), configured());
    assertEquals(List.of(), metrics.getMeters());
  }
}
