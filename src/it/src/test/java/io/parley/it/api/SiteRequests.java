package io.parley.it.api;

import com.google.protobuf.ByteString;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EnrolRequest;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.site.proto.UpRequest;
import io.parley.head.KeyNames;
import io.parley.tlog.VerifierKey;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The headers and bodies with which a test acts as a site of one node. */
@NullMarked
public final class SiteRequests {
  private final Secret token;
  private final Secret credential;
  private final String key = newKey();

  public SiteRequests(String token) {
    this.token = Secret.parse(token).orElseThrow();
    this.credential = this.token.credential(ByteString.copyFromUtf8(UUID.randomUUID().toString()));
  }

  private static String newKey() {
    try {
      byte[] x509 =
          KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
      byte[] raw = Arrays.copyOfRange(x509, x509.length - 32, x509.length);
      return new VerifierKey(KeyNames.node("n1"), VerifierKey.Type.SIGNATURE, raw).toString();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The value of {@code Authorization} for the enrolment. */
  public String token() {
    return Secret.SCHEME + " " + token.text();
  }

  /** The value of {@code Authorization} after the enrolment. */
  public String credential() {
    return Secret.SCHEME + " " + credential.text();
  }

  String key() {
    return key;
  }

  public byte[] enrol() {
    return Wire.encode(
        EnrolRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setCredentialHash(credential.hash())
            .addKeys(SiteKey.newBuilder().setSigner("n1").setVkey(key))
            .build());
  }

  /** A request without entries. */
  public static byte[] up(Report report) {
    return Wire.encode(
        UpRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setReport(report.toBuilder().setHasManifests(true).setErasedRelayed(true))
            .build());
  }
}
