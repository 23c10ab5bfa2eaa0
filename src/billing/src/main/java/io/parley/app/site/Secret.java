package io.parley.app.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.parley.merkle.Hash;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A site's token, or the credential that replaces it at enrolment. Its text is the site's name, a
 * dot and 256 random bits.
 */
public record Secret(String site, String random) {
  /** Of the {@code Authorization} header. */
  public static final String SCHEME = "Parley-Site";

  private static final int BYTES = 32;

  /** The 32 random bytes take 43 characters in Base64 without padding. */
  private static final Pattern TEXT =
      Pattern.compile("(" + SiteDefinition.NAME + ")\\.([A-Za-z0-9_-]{43})");

  public static Secret create(String site, RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return of(site, bytes);
  }

  private static Secret of(String site, byte[] bytes) {
    return new Secret(site, Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
  }

  /** Empty unless it is what {@link #text} gives. */
  public static Optional<Secret> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new Secret(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /**
   * The credential for this token. The site keeps the token in a file and the nonce in its
   * database, so neither a used token nor a backup is enough to act as the site.
   */
  public Secret credential(ByteString nonce) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(text().getBytes(UTF_8), mac.getAlgorithm()));
      return of(site, mac.doFinal(nonce.toByteArray()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This JDK lacks HMAC-SHA256", e);
    }
  }

  public String text() {
    return site + "." + random;
  }

  /** All that headquarters stores of it. */
  public ByteString hash() {
    return Wire.bytes(Hash.sha256(text().getBytes(UTF_8)));
  }

  @Override
  public String toString() {
    return "a secret of " + site;
  }
}
