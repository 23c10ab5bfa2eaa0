package io.parley.node.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.parley.node.config.SignOnSettings;
import io.parley.outbound.HttpCalls;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The calls to the provider for one step of a sign-on. Sign-ons are rare, so nothing is cached: new
 * keys apply at once, and no browser is sent to a provider that is down.
 */
final class Provider {
  /** A step makes up to four calls, and the page waits 30 s for it. */
  private static final Duration TIMEOUT = Duration.ofSeconds(7);

  private static final int MAX_BYTES = 1 << 20;

  private final HttpCalls calls;
  private final ClientID client;
  private final OIDCProviderMetadata metadata;

  /** Reads the provider's discovery document. */
  Provider(HttpCalls calls, Issuer issuer, ClientID client) throws IOException, ParseException {
    this.calls = calls;
    this.client = client;
    this.metadata =
        OIDCProviderMetadata.parse(
            body(new OIDCProviderConfigurationRequest(issuer).toHTTPRequest()));
    if (!issuer.equals(metadata.getIssuer())) {
      throw new ParseException(
          "it calls itself %s, but %s is %s"
              .formatted(metadata.getIssuer(), SignOnSettings.ISSUER.name(), issuer));
    }
  }

  URI authorizationEndpoint() throws ParseException {
    return secure("authorization_endpoint", metadata.getAuthorizationEndpointURI());
  }

  OIDCTokens exchange(AuthorizationGrant code, Optional<Secret> secret)
      throws IOException, ParseException {
    URI endpoint = secure("token_endpoint", metadata.getTokenEndpointURI());
    TokenRequest.Builder request =
        secret.isPresent()
            ? new TokenRequest.Builder(endpoint, authentication(secret.get()), code)
            : new TokenRequest.Builder(endpoint, client, code);
    HTTPResponse response = send(request.build().toHTTPRequest());
    if (!response.indicatesSuccess()) {
      ErrorObject error = ErrorObject.parse(response);
      String cause =
          Objects.requireNonNullElse(error.getCode(), "status " + response.getStatusCode())
              + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")");
      if ("invalid_grant".equals(error.getCode())) {
        throw new SignOnRefusedException("The provider has refused the code: " + cause);
      }
      // Any other error, such as a wrong client secret, affects all users.
      throw new IOException(endpoint + " responded with " + cause);
    }
    OIDCTokens tokens = OIDCTokenResponse.parse(response).getOIDCTokens();
    if (tokens.getIDToken() == null) {
      throw new ParseException("it has sent no ID token");
    }
    return tokens;
  }

  private ClientAuthentication authentication(Secret secret) {
    List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
    return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(client, secret)
        : new ClientSecretPost(client, secret);
  }

  /** Checks the signature, issuer, audience, times and nonce. */
  IDTokenClaimsSet validate(JWT token, Nonce nonce) throws IOException, ParseException {
    if (!(token.getHeader().getAlgorithm() instanceof JWSAlgorithm algorithm)
        || !(JWSAlgorithm.Family.RSA.contains(algorithm)
            || JWSAlgorithm.Family.EC.contains(algorithm))) {
      throw new SignOnRefusedException(
          "The ID token has the algorithm %s, but needs an RSA or ECDSA signature."
              .formatted(token.getHeader().getAlgorithm()));
    }
    try {
      return new IDTokenValidator(metadata.getIssuer(), client, algorithm, keys())
          .validate(token, nonce);
    } catch (BadJOSEException | JOSEException e) {
      throw new SignOnRefusedException("The ID token is invalid: " + e.getMessage());
    }
  }

  private JWKSet keys() throws IOException, ParseException {
    URI url = secure("jwks_uri", metadata.getJWKSetURI());
    try {
      return JWKSet.parse(
          JSONObjectUtils.parse(body(new HTTPRequest(HTTPRequest.Method.GET, url))));
    } catch (java.text.ParseException e) {
      throw new ParseException(url + " has no key set: " + e.getMessage(), e);
    }
  }

  /** The user's claims at the UserInfo endpoint; none if there is no such endpoint. */
  Map<String, Object> userInfo(AccessToken token, IDTokenClaimsSet user)
      throws IOException, ParseException {
    if (metadata.getUserInfoEndpointURI() == null) {
      return Map.of();
    }
    URI endpoint = secure("userinfo_endpoint", metadata.getUserInfoEndpointURI());
    UserInfo info = UserInfo.parse(body(new UserInfoRequest(endpoint, token).toHTTPRequest()));
    if (!user.getSubject().equals(info.getSubject())) {
      throw new SignOnRefusedException("The provider's UserInfo describes another user.");
    }
    return Collections.unmodifiableMap(info.toJSONObject());
  }

  private static URI secure(String name, @Nullable URI url) throws ParseException {
    if (url == null || !SignOnSettings.isSecure(url)) {
      throw new ParseException("its %s is no https URL".formatted(name));
    }
    return url;
  }

  private String body(HTTPRequest request) throws IOException {
    HTTPResponse response = send(request);
    if (!response.indicatesSuccess()) {
      throw new IOException(
          request.getURI() + " responded with status " + response.getStatusCode());
    }
    return response.getBody();
  }

  /** The library's own client limits neither the size of a response nor its whole time. */
  private HTTPResponse send(HTTPRequest request) throws IOException {
    URI url = request.getURI();
    Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json, */*"));
    request.getHeaderMap().forEach((name, values) -> headers.put(name, String.join(", ", values)));
    HttpCalls.Response received =
        request.getMethod() == HTTPRequest.Method.GET
            ? calls.get(url, headers, TIMEOUT, MAX_BYTES)
            : calls.post(url, headers, request.getBody().getBytes(UTF_8), TIMEOUT, MAX_BYTES);
    if (!received.whole()) {
      throw new IOException("the response of " + url + " is incomplete or too large");
    }
    HTTPResponse response = new HTTPResponse(received.status());
    received.header("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
    response.setBody(new String(received.body(), UTF_8));
    return response;
  }
}
