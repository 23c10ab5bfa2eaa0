package io.parley.identity;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that the node makes for itself from the cluster's secret, for a key that never
 * leaves this process. The first secret signs the certificate, and all secrets are trusted.
 */
final class SecretCredentials implements Credentials.Source {
  /** The age at which a certificate is renewed, long before it expires. */
  private static final Duration RENEWAL_AGE = SecretAuthority.VALID.dividedBy(7);

  private final String node;
  private final Supplier<List<ClusterSecret>> secrets;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final KeyPair keys;
  private final String[] hosts;
  private List<ClusterSecret> known = List.of();
  private Instant made = Instant.MIN;
  private @Nullable Credentials credentials;

  /**
   * Generates the node's key, and reads no secret yet.
   *
   * @param secrets at least one
   * @param hosts the names and addresses for an HTTPS certificate; none for the member port
   */
  SecretCredentials(
      String node, Supplier<List<ClusterSecret>> secrets, InstantSource clock, String... hosts) {
    this.hosts = hosts;
    this.node = node;
    this.secrets = secrets;
    this.clock = clock;
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      keys = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This JVM does not support P-256 keys", e);
    }
  }

  @Override
  public Credentials current() {
    List<ClusterSecret> now = secrets.get();
    Instant time = clock.instant();
    Credentials present = credentials;
    // The age counts in both directions, so that a clock that was set back renews it too.
    if (present == null
        || !now.equals(known)
        || Duration.between(made, time).abs().compareTo(RENEWAL_AGE) > 0) {
      List<SecretAuthority> authorities = now.stream().map(SecretAuthority::new).toList();
      present =
          new Credentials(
              keys.getPrivate(),
              List.of(
                  authorities.get(0).certify(node, keys, new BigInteger(127, random), time, hosts)),
              authorities.stream().map(SecretAuthority::anchor).collect(Collectors.toSet()),
              Optional.of(time));
      known = now;
      made = time;
      credentials = present;
    }
    return present;
  }

  /**
   * One authority for each secret of the current credentials, beginning with the one that signs.
   */
  List<X509Certificate> signers() {
    return known.stream().map(one -> new SecretAuthority(one).anchor().getTrustedCert()).toList();
  }
}
