package io.parley.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import io.parley.crdt.InvalidInputException;
import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks bearer tokens: JWT (RFC 7519) signed with RS256, ES256 or EdDSA by a key of the issuer's
 * set. Issuer, audience, subject and expiry are required. Valid tokens and keys are each cached for
 * half a minute, so a revoked key stops working after a minute. Thread-safe.
 */
final class TokenLogin {
  private static final Duration CACHE_TIME = Duration.ofSeconds(30);
  private static final int MAX_CACHED = 1024;

  /** The allowed clock skew between issuer and node. */
  private static final Duration SKEW = Duration.ofSeconds(30);

  /** The end of the year 9999. */
  private static final long LAST_SECOND = 253_402_300_799L;

  private static final int MAX_CHARS = 16_384;
  private static final int MIN_RSA_BITS = 2048;

  /** Three parts in base64url (RFC 7515, section 7.1). */
  private static final Pattern FORM = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]*+");

  private static final Set<JWSAlgorithm> ALGORITHMS =
      Set.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256, JWSAlgorithm.EdDSA, JWSAlgorithm.Ed25519);

  /** A type is a media type, whose "application/" may be left out (RFC 7515, section 4.1.9). */
  private static final Pattern TYPES = Pattern.compile("(?i)(application/)?(at\\+)?jwt");

  private record CachedLogin(Caller caller, Instant until) {}

  private final TokenSettings settings;
  private final InstantSource clock;
  private final IssuerKeys keys;
  private final DefaultJWTClaimsVerifier<SecurityContext> claims;

  /** Valid tokens, keyed by hash to save memory. */
  private final Cache<Hash, CachedLogin> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();

  TokenLogin(TokenSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
    this.keys = new IssuerKeys(settings, clock);
    this.claims =
        new DefaultJWTClaimsVerifier<>(
            settings.audience(),
            new JWTClaimsSet.Builder().issuer(settings.issuer()).build(),
            Set.of("exp", "sub")) {
          @Override
          protected Date currentTime() {
            return Date.from(clock.instant());
          }
        };
    this.claims.setMaxClockSkew((int) SKEW.toSeconds());
  }

  Login check(String token) {
    if (token.length() > MAX_CHARS) {
      return new Login.Refused("token: got more than " + MAX_CHARS + " characters");
    }
    Instant now = clock.instant();
    Hash hash = Hash.sha256(token.getBytes(StandardCharsets.UTF_8));
    CachedLogin before = cache.getIfPresent(hash);
    if (before != null && now.isBefore(before.until())) {
      return new Login.Accepted(before.caller());
    }
    if (!FORM.matcher(token).matches()) {
      // The library skips other characters, so one token would have many valid spellings.
      return notAJwt();
    }
    try {
      SignedJWT signed = SignedJWT.parse(token);
      Optional<String> fault = fault(signed.getHeader());
      if (fault.isPresent()) {
        return new Login.Refused(fault.get());
      }
      if (!isSigned(signed)) {
        return notSignedByIssuer();
      }
      JWTClaimsSet claimed = signed.getJWTClaimsSet();
      requireTimes(signed.getPayload().toJSONObject());
      claims.verify(claimed, null);
      if (claimed.getSubject().isBlank()) {
        return new Login.Refused("token: the subject is empty");
      }
      return accept(hash, claimed, now);
    } catch (InvalidInputException e) {
      return new Login.Refused("token: " + e.getMessage());
    } catch (ParseException | RuntimeException e) {
      // The library's parser throws unchecked exceptions too, for example for the header "null".
      return notAJwt();
    } catch (BadJWTException e) {
      return new Login.Refused("token: " + e.getMessage());
    } catch (RateLimitReachedException e) {
      // An unknown key id, and the keys were looked up a moment ago.
      return notSignedByIssuer();
    } catch (KeySourceException e) {
      return new Login.Busy(
          "token: the issuer's keys cannot be read now; retry later. If that lasts, an administrator finds the cause in this node's log");
    } catch (JOSEException e) {
      return notSignedByIssuer();
    }
  }

  private static Login notAJwt() {
    return new Login.Refused(
        "token: no signed JWT; want a whole token from the issuer, or one that begins with "
            + Authenticator.TOKEN_PREFIX);
  }

  private static Login notSignedByIssuer() {
    return new Login.Refused(
        "token: not signed by any of the issuer's keys; get a new token from the issuer that this node trusts");
  }

  /** The library turns seconds into milliseconds, and a very large number overflows there. */
  private static void requireTimes(Map<String, Object> claimed) throws BadJWTException {
    for (String name : List.of("exp", "nbf")) {
      if (claimed.get(name) instanceof Number time && Math.abs(time.doubleValue()) > LAST_SECOND) {
        throw new BadJWTException(
            "%s: got %s, want seconds since 1970, at most %d".formatted(name, time, LAST_SECOND));
      }
    }
  }

  private Login accept(Hash hash, JWTClaimsSet claimed, Instant now) throws ParseException {
    Instant expiry = claimed.getExpirationTime().toInstant().plus(SKEW);
    Set<Role> roles = RolesClaim.roles(claimed.getClaims(), settings.rolesClaim());
    Caller caller =
        new Caller(
            "token:" + claimed.getSubject(),
            roles,
            RolesClaim.rights(claimed.getClaims(), settings.rightsClaim()).checkedFor(roles),
            () -> clock.instant().isBefore(expiry),
            null,
            new Caller.External(expiry));
    Instant until = now.plus(CACHE_TIME).isBefore(expiry) ? now.plus(CACHE_TIME) : expiry;
    cache.put(hash, new CachedLogin(caller, until));
    return new Login.Accepted(caller);
  }

  private static Optional<String> fault(JWSHeader header) {
    if (!ALGORITHMS.contains(header.getAlgorithm())) {
      return Optional.of("token: the algorithm is not RS256, ES256 or EdDSA");
    }
    if (header.getType() != null && !TYPES.matcher(header.getType().getType()).matches()) {
      return Optional.of("token: the type is neither JWT nor at+jwt");
    }
    return header.getCriticalParams() == null || header.getCriticalParams().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "token: a critical header is not known; want a token without \"crit\" in its header");
  }

  private boolean isSigned(SignedJWT signed) throws JOSEException {
    JWSHeader header = signed.getHeader();
    for (JWK key : keys.matching(new JWKSelector(JWKMatcher.forJWSHeader(header)))) {
      Optional<JWSVerifier> verifier = verifier(key);
      if (verifier.isPresent()
          && verifier.get().supportedJWSAlgorithms().contains(header.getAlgorithm())
          && signed.verify(verifier.get())) {
        return true;
      }
    }
    return false;
  }

  private static Optional<JWSVerifier> verifier(JWK key) throws JOSEException {
    return switch (key) {
      case RSAKey rsa ->
          rsa.size() >= MIN_RSA_BITS ? Optional.of(new RSASSAVerifier(rsa)) : Optional.empty();
      case ECKey ec -> Optional.of(new ECDSAVerifier(ec));
      case OctetKeyPair pair -> Ed25519.verifier(pair);
      default -> Optional.empty();
    };
  }
}
