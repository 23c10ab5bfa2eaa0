package io.parley.node.token;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.parley.access.Caller;
import io.parley.access.Login;
import io.parley.access.Role;
import io.parley.replica.StoreException;
import io.parley.tlog.VerifierKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a caller by a token. The token is authentic if a node of the cluster has signed it
 * with its present key, or with an earlier key if a replicated record has the token's hash. Only
 * the signature's check is cached, so a revocation applies at once. Thread-safe.
 */
final class TokenCheck {
  private static final int MAX_CACHED = 2048;
  static final String UNSIGNED =
      "is not signed by the present key of a node that this node knows; if its node has got another id or key, create a new one";

  private final Tokens.Parts parts;
  private final Records records;
  private final Validity validity;
  private final ClusterKeys keys;
  private final Cache<String, Checked> cache =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();

  TokenCheck(Tokens.Parts parts, Records records, Validity validity, ClusterKeys keys) {
    this.parts = parts;
    this.records = records;
    this.validity = validity;
    this.keys = keys;
  }

  Login check(String token) {
    try {
      Checked cached = cache.getIfPresent(token);
      return cached == null ? checkFirst(token) : cached.login();
    } catch (StoreException e) {
      return new Login.Busy("token: this node cannot read the revocations now");
    }
  }

  private Login checkFirst(String token) {
    SignedToken signed = SignedToken.parse(token).orElse(null);
    if (signed == null) {
      return refused("is incomplete or malformed; check that all of it was copied");
    }
    String hash = SignedToken.hash(token);
    VerifierKey key =
        keys.present(signed.signer)
            .filter(signed::isSignedBy)
            .or(() -> recordedSigner(hash).filter(signed::isSignedBy))
            .orElse(null);
    if (key == null) {
      return refused(UNSIGNED);
    }
    Claims claims = signed.claims().orElse(null);
    if (claims == null) {
      return refused("is from a later release, so this node needs an upgrade");
    }
    // With a users file, a peer must not be able to make an administrator of this node. A peer can
    // sign and record any token, so only this node's own signature will do.
    if (parts.usersFile() && claims.roles().contains(Role.ADMIN) && !keys.own.equals(key)) {
      return refused(
          "a node with parley.users-file accepts an administrator's token only if it has signed it itself");
    }
    Checked checked = new Checked(claims, hash, key);
    cache.put(token, checked);
    return checked.login();
  }

  /** The key that the record of an API token names, if that key is or was one of this cluster's. */
  private Optional<VerifierKey> recordedSigner(String hash) {
    Records.Snapshot now = records.now();
    return Optional.ofNullable(now.hashes().get(hash))
        .map(now.signers()::get)
        .filter(key -> keys.trusted().contains(key));
  }

  private static Login refused(String why) {
    return new Login.Refused("token: " + why);
  }

  /** A token that was authentic when it was first seen. */
  private final class Checked {
    private final Claims claims;
    private final String hash;
    private final VerifierKey key;
    private final Login accepted;

    Checked(Claims claims, String hash, VerifierKey key) {
      this.claims = claims;
      this.hash = hash;
      this.key = key;
      this.accepted =
          new Login.Accepted(
              new Caller(
                  claims.callerName(),
                  claims.roles(),
                  claims.rights(),
                  this::isCurrent,
                  claims.scope(),
                  claims));
    }

    Login login() {
      String fault = fault();
      return fault == null ? accepted : refused(fault);
    }

    private boolean isCurrent() {
      try {
        return fault() == null;
      } catch (StoreException e) {
        return false;
      }
    }

    /**
     * Why the token does not work now; null if it does. The signature is not verified again, but it
     * must still count: the token has a record, or its key is still its node's present one.
     */
    private @Nullable String fault() {
      Records.Snapshot now = records.now();
      return now.hashes().containsKey(hash)
              || keys.present(claims.own().node()).filter(one -> one.equals(key)).isPresent()
          ? validity.fault(claims, now)
          : UNSIGNED;
    }
  }
}
