package io.parley.node.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** An OpenID Connect provider on loopback, whose responses a test can change. */
@NullMarked
public final class MockProvider implements AutoCloseable {
  static final String DISCOVERY = "/.well-known/openid-configuration";

  interface Signer {
    String sign(Payload claims) throws JOSEException;
  }

  record Reply(int status, String body) {
    Reply(int status, Map<String, ?> json) {
      this(status, JSONObjectUtils.toJSONString(json));
    }
  }

  private record Authorized(AuthenticationRequest request, String idToken) {}

  final Map<String, Object> metadata = new ConcurrentHashMap<>();
  final Map<String, Object> claims = new ConcurrentHashMap<>();
  final Map<String, Object> userInfo = new ConcurrentHashMap<>(Map.of("sub", "17"));

  /** These replace the usual responses of their paths. */
  final Map<String, Reply> replies = new ConcurrentHashMap<>();

  volatile ECKey key = newKey();
  volatile boolean checksVerifier = true;
  volatile String clientAuthorization = "";
  volatile Map<String, List<String>> tokenRequest = Map.of();
  Signer signer = payload -> signed(payload, key);

  private final Map<String, Authorized> codes = new ConcurrentHashMap<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  public final String issuer = "http://127.0.0.1:" + server.getAddress().getPort();

  public MockProvider() throws IOException, JOSEException {
    metadata.put("issuer", issuer);
    metadata.put("subject_types_supported", List.of("public"));
    metadata.put("jwks_uri", issuer + "/keys");
    for (String name : List.of("authorization", "token", "userinfo")) {
      metadata.put(name + "_endpoint", issuer + "/" + name);
    }
    long now = Instant.now().getEpochSecond();
    claims.putAll(
        Map.of("iss", issuer, "aud", "parley", "sub", "17", "iat", now, "exp", now + 3600));
    claims.putAll(Map.of("preferred_username", "ann", "groups", List.of("staff")));
    server.createContext("/", this::serve);
    server.start();
  }

  static ECKey newKey() throws JOSEException {
    return new ECKeyGenerator(Curve.P_256).generate();
  }

  static String signed(Payload claims, ECKey key) throws JOSEException {
    JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), claims);
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }

  /** Logs the user in, and returns the code that the browser would bring back. */
  public String authorize(URI url) throws ParseException, JOSEException {
    AuthenticationRequest request = AuthenticationRequest.parse(url);
    Map<String, Object> all = new HashMap<>(claims);
    all.putIfAbsent("nonce", request.getNonce().getValue());
    String code = UUID.randomUUID().toString();
    codes.put(code, new Authorized(request, signer.sign(new Payload(all))));
    return code;
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String authorization =
        exchange.getRequestHeaders().getOrDefault("Authorization", List.of("")).get(0);
    Reply usual =
        switch (path) {
          case DISCOVERY -> new Reply(200, metadata);
          case "/keys" -> new Reply(200, new JWKSet(key).toJSONObject());
          case "/userinfo" ->
              new Reply(authorization.equals("Bearer opaque") ? 200 : 401, userInfo);
          case "/token" -> token(authorization, exchange.getRequestBody().readAllBytes());
          default -> new Reply(404, "{}");
        };
    Reply reply = replies.getOrDefault(path, usual);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      // A kept connection of this server delays each response by 40 ms.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(reply.status(), 0);
      exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
    }
  }

  private Reply token(String authorization, byte[] body) {
    clientAuthorization = authorization;
    tokenRequest = URLUtils.parseParameters(new String(body, UTF_8));
    Authorized code = codes.remove(parameter("code"));
    CodeChallenge challenge =
        CodeChallenge.compute(
            CodeChallengeMethod.S256, new CodeVerifier(parameter("code_verifier")));
    if (code == null
        || !code.request().getRedirectionURI().toString().equals(parameter("redirect_uri"))
        || (checksVerifier && !challenge.equals(code.request().getCodeChallenge()))) {
      return new Reply(400, Map.of("error", "invalid_grant"));
    }
    return new Reply(
        200, Map.of("token_type", "Bearer", "access_token", "opaque", "id_token", code.idToken()));
  }

  /** A parameter of the last token request; empty if it had none. */
  String parameter(String name) {
    return tokenRequest.getOrDefault(name, List.of("")).get(0);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
