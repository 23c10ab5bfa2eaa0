package io.parley.it.support;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jwt.JWTClaimsSet;
import io.parley.access.Role;
import io.parley.access.TestKeys;
import io.parley.it.server.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Valid and invalid bearer tokens from the issuer that the test servers trust. */
public final class Tokens {
  public static final String ISSUER = "https://issuer.example.org/";
  public static final String AUDIENCE = "parley";

  private static final TestKeys KEYS = new TestKeys("it");
  private static final TestKeys OTHER = new TestKeys("it");
  private static final TestKeys UNKNOWN = new TestKeys("unknown");

  /** In seconds. No token changes its validity while a test uses it. */
  private static final int DAY = 86_400;

  private Tokens() {}

  /** The file of the issuer's keys. */
  public static Path keys() throws IOException {
    Path nodes = Nodes.folder();
    return Files.writeString(nodes.resolve("keys.json"), KEYS.publicSet()).toAbsolutePath();
  }

  /** {@code Authorization} with a token of this role. */
  public static String good(Role role) {
    JWSAlgorithm algorithm =
        switch (role) {
          case MONITOR, AUDITOR -> JWSAlgorithm.EdDSA;
          case READER, WRITER, CORRECTOR -> JWSAlgorithm.ES256;
          case ADMIN -> JWSAlgorithm.RS256;
        };
    return "Bearer " + KEYS.sign(algorithm, claims(role, DAY).build());
  }

  /** A writer's token with rights in their text form. */
  public static String restricted(String rights) {
    return "Bearer "
        + KEYS.sign(
            JWSAlgorithm.ES256, claims(Role.WRITER, DAY).claim("parley_rights", rights).build());
  }

  /** Returns a token that expires after the given seconds. */
  public static String ending(Role role, int seconds) {
    return "Bearer " + KEYS.sign(JWSAlgorithm.ES256, claims(role, seconds).build());
  }

  private static JWTClaimsSet.Builder claims(Role role, int seconds) {
    return new JWTClaimsSet.Builder()
        .issuer(ISSUER)
        .audience(AUDIENCE)
        .subject("token-of-" + role.label())
        .expirationTime(Date.from(Instant.now().plusSeconds(seconds)))
        .claim("roles", List.of(role.label()));
  }

  private static JWTClaimsSet.Builder claims() {
    return claims(Role.ADMIN, 2 * DAY);
  }

  /** Returns invalid tokens, keyed by their defect. */
  public static Map<String, String> bad() {
    Map<String, String> bad = new LinkedHashMap<>();
    bad.put("expired", KEYS.sign(JWSAlgorithm.RS256, claims(Role.ADMIN, -300).build()));
    bad.put(
        "not yet valid",
        KEYS.sign(
            JWSAlgorithm.RS256,
            claims().notBeforeTime(Date.from(Instant.now().plusSeconds(DAY))).build()));
    bad.put("without expiry", KEYS.sign(JWSAlgorithm.RS256, claims().expirationTime(null).build()));
    bad.put("wrong audience", KEYS.sign(JWSAlgorithm.ES256, claims().audience("x").build()));
    bad.put("wrong issuer", KEYS.sign(JWSAlgorithm.ES256, claims().issuer("https://x").build()));
    bad.put("other key", OTHER.sign(JWSAlgorithm.EdDSA, claims().build()));
    bad.put("unknown key id", UNKNOWN.sign(JWSAlgorithm.RS256, claims().build()));
    bad.put("alg none", KEYS.unsigned(claims().build()));
    bad.put("HS256 with the public key", KEYS.confused(claims().build()));
    bad.replaceAll((what, token) -> "Bearer " + token);
    return bad;
  }
}
