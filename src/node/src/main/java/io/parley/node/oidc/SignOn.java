package io.parley.node.oidc;

import static io.parley.node.config.SignOnSettings.CLIENT_ID;
import static io.parley.node.config.SignOnSettings.CLIENT_SECRET_FILE;
import static io.parley.node.config.SignOnSettings.GROUPS;
import static io.parley.node.config.SignOnSettings.ISSUER;
import static io.parley.node.config.SignOnSettings.REQUIRE_AUTH_TIME;
import static io.parley.node.config.SignOnSettings.SCOPES;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.parley.crdt.InvalidInputException;
import io.parley.identity.PrivateFile;
import io.parley.merkle.Hash;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.outbound.HttpCalls;
import io.parley.outbound.HttpProxy;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Signs users on at an OpenID Connect provider, by the authorization code flow with PKCE. The
 * browser keeps all state between the two steps, so any node can finish what another has started.
 * Both steps throw a {@link ReplicationException} if the provider is down or misconfigured.
 * Thread-safe.
 */
public final class SignOn {
  private static final System.Logger LOG = System.getLogger(SignOn.class.getName());
  private static final int MAX_SECRET_BYTES = 4096;
  private static final int LEEWAY_SECONDS = 60;

  /**
   * A sign-on that has started.
   *
   * @param url where the browser goes
   * @param state the browser must find this in the provider's response
   * @param verifier the browser keeps this secret for the second step
   */
  public record Started(URI url, String state, String verifier) {}

  /**
   * A user for whom the provider has vouched.
   *
   * @param name identifies the user
   * @param alias a readable name that identifies nobody; may be empty
   */
  public record Identity(String name, String alias, Grant grant, boolean lastingLinks) {}

  private interface Step<T> {
    T run(Provider provider) throws IOException, ParseException;
  }

  private final Issuer issuer;
  private final ClientID client;
  private final Optional<PrivateFile> secretFile;
  private final Scope scope;
  private final UserClaims users;
  private final boolean requireAuthTime;
  private final ThreadFactory threads;
  private final Counter accepted;
  private final Counter refused;
  private final Counter failed;
  private final AtomicBoolean failureLogged = new AtomicBoolean();

  private SignOn(URI issuer, Settings settings, ThreadFactory threads, MeterRegistry metrics) {
    this.issuer = new Issuer(issuer);
    this.client = new ClientID(settings.get(CLIENT_ID));
    this.secretFile =
        settings
            .get(CLIENT_SECRET_FILE)
            .map(path -> new PrivateFile(CLIENT_SECRET_FILE.name(), path, MAX_SECRET_BYTES));
    secretFile.ifPresent(SignOn::readSecret);
    this.scope = Scope.parse("openid " + settings.get(SCOPES).replace(',', ' '));
    this.users = new UserClaims(settings);
    this.requireAuthTime = settings.get(REQUIRE_AUTH_TIME);
    this.threads = threads;
    this.accepted = counter(metrics, "accepted");
    this.refused = counter(metrics, "refused");
    this.failed = counter(metrics, "failed");
    List<String> ambiguous = users.ambiguousGroups(issuer.toString());
    if (!ambiguous.isEmpty()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "{0}: {1} can match any Keycloak subgroup of the same name. Turn on \"Full group path\" in"
              + " the mapper, and write paths such as /{2}",
          GROUPS.name(),
          ambiguous,
          ambiguous.get(0));
    }
  }

  /**
   * Checks the settings, and does not call the provider. Empty if sign-on is not configured.
   *
   * @throws IllegalArgumentException naming an invalid setting
   */
  public static Optional<SignOn> of(
      Settings settings, ThreadFactory threads, MeterRegistry metrics) {
    Optional<URI> issuer = settings.get(ISSUER);
    if (issuer.isEmpty() != settings.get(CLIENT_ID).isEmpty()
        || issuer.isEmpty() != settings.get(GROUPS).isEmpty()) {
      throw new InvalidInputException(
          "Set all of %s, %s and %s, or none."
              .formatted(ISSUER.name(), CLIENT_ID.name(), GROUPS.name()));
    }
    return issuer.map(url -> new SignOn(url, settings, threads, metrics));
  }

  private static Counter counter(MeterRegistry metrics, String outcome) {
    return Counter.builder("parley.sign.ons")
        .description("Single sign-ons. One has failed if the provider is down or misconfigured")
        .tag("outcome", outcome)
        .register(metrics);
  }

  /**
   * Builds the request that the browser takes to the provider.
   *
   * @param redirectUri the page's address, which the provider compares with the registered ones
   * @param reauthenticate whether the provider must ask for credentials despite a session
   */
  public Started start(String redirectUri, boolean reauthenticate) {
    URI page = page(redirectUri);
    State state = new State();
    // The time of a demand to log in again travels in the verifier. The nonce is a hash of the
    // verifier, so the browser cannot drop the demand.
    String demand = reauthenticate ? "~" + Instant.now().getEpochSecond() : "";
    CodeVerifier verifier = new CodeVerifier(new CodeVerifier().getValue() + demand);
    AuthenticationRequest request =
        new AuthenticationRequest.Builder(ResponseType.CODE, scope, client, page)
            .endpointURI(call(Provider::authorizationEndpoint))
            .state(state)
            .nonce(nonce(verifier))
            .codeChallenge(verifier, CodeChallengeMethod.S256)
            .prompt(reauthenticate ? new Prompt(Prompt.Type.LOGIN) : null)
            .maxAge(reauthenticate ? 0 : -1)
            .build();
    return new Started(request.toURI(), state.getValue(), verifier.getValue());
  }

  /**
   * Exchanges the code, which the provider accepts only once.
   *
   * @throws SignOnRefusedException if the user is not proved, or has no access
   */
  public Identity finish(String redirectUri, String code, String verifier) {
    if (!code.matches("[!-~][ -~]*") || !verifier.matches("[\\w.~-]{43,128}")) {
      throw new InvalidInputException(
          "A sign-on needs the provider's code, and the verifier from its start.");
    }
    AuthorizationCodeGrant grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), page(redirectUri), new CodeVerifier(verifier));
    try {
      Map<String, Object> claims = call(provider -> claims(provider, grant));
      failureLogged.set(false);
      Identity identity = users.identity(claims);
      accepted.increment();
      return identity;
    } catch (SignOnRefusedException e) {
      refused.increment();
      throw e;
    }
  }

  private Map<String, Object> claims(Provider provider, AuthorizationCodeGrant grant)
      throws IOException, ParseException {
    OIDCTokens tokens = provider.exchange(grant, secret());
    IDTokenClaimsSet user = provider.validate(tokens.getIDToken(), nonce(grant.getCodeVerifier()));
    String verifier = grant.getCodeVerifier().getValue();
    // If start() has demanded a new login, the verifier ends with "~" and that time in seconds.
    if (verifier.matches("[^~]+~[0-9]{1,12}")) {
      requireLoginSince(Long.parseLong(verifier.substring(verifier.indexOf('~') + 1)), user);
    }
    Map<String, Object> claims = user.toJSONObject();
    return users.areComplete(claims)
        ? claims
        : UserClaims.merge(claims, provider.userInfo(tokens.getAccessToken(), user));
  }

  /**
   * Refuses a login that is older than the demand for it. It compares the login's age by the
   * provider's clock with the demand's age by this node's, because the two clocks may differ.
   */
  private void requireLoginSince(long demanded, IDTokenClaimsSet user) {
    Number login = user.getNumberClaim("auth_time");
    long maxAge = Instant.now().getEpochSecond() - demanded + LEEWAY_SECONDS;
    if (login == null) {
      String problem = "The provider has sent no auth_time, so it may have reused a login.";
      if (requireAuthTime) {
        throw new SignOnRefusedException(problem);
      }
      LOG.log(System.Logger.Level.WARNING, "{0} See {1}", problem, REQUIRE_AUTH_TIME.name());
    } else if (user.getIssueTime().toInstant().getEpochSecond() - login.longValue() > maxAge) {
      throw new SignOnRefusedException(
          "The provider has ignored max_age: its auth_time shows an earlier login. Log out there.");
    }
  }

  /** Binds the ID token to the browser's secret, even if the provider ignores PKCE. */
  private static Nonce nonce(CodeVerifier verifier) {
    return new Nonce(Hash.sha256(("nonce " + verifier.getValue()).getBytes(UTF_8)).hex());
  }

  private <T> T call(Step<T> step) {
    try (HttpCalls calls = new HttpCalls(threads, null, HttpProxy.SYSTEM)) {
      return step.run(new Provider(calls, issuer, client));
    } catch (IOException | ParseException e) {
      failed.increment();
      String message = "The sign-on provider cannot be used: " + e.getMessage();
      if (!failureLogged.getAndSet(true)) {
        LOG.log(System.Logger.Level.WARNING, message, e);
      }
      throw new ReplicationException(message, e);
    }
  }

  /** Reads the file each time, so a new secret needs no restart. */
  private Optional<Secret> secret() throws IOException {
    try {
      return secretFile.map(SignOn::readSecret);
    } catch (IllegalArgumentException e) {
      // The caller has no login, so only the log names the path.
      throw new IOException("this node cannot read " + CLIENT_SECRET_FILE.name(), e);
    }
  }

  private static Secret readSecret(PrivateFile file) {
    List<String> lines = file.lines();
    if (lines.size() != 1) {
      throw file.refused("has " + lines.size() + " lines, want one");
    }
    return new Secret(lines.get(0));
  }

  private static URI page(String redirectUri) {
    String problem = "redirectUri must be an http or https URL without a query or fragment.";
    if (!redirectUri.matches("https?://[^?#]{1,2000}")) {
      throw new InvalidInputException(problem);
    }
    try {
      return new URI(redirectUri);
    } catch (URISyntaxException e) {
      throw new InvalidInputException(problem, e);
    }
  }
}
