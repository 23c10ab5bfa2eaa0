package io.parley.app.site.service.hub;

import com.google.protobuf.ByteString;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;

/**
 * Stores and checks the secrets of sites. An administrator issues a <b>token</b>, which the site
 * uses to <b>enrol</b>. Enrolment registers a <b>credential</b>, with which the site makes all
 * other requests. Only the hashes of both are stored. Thread-safe.
 */
record Credentials(SharedRecords records) {
  private static final String PREFIX = "access/";

  private static String record(String site) {
    return PREFIX + site;
  }

  SiteAccess of(String site) {
    return merged(records.get(record(site), SiteAccess.parser()).all());
  }

  static SiteAccess of(WriteBatch batch, String site) {
    return merged(SharedRecords.read(batch, record(site), SiteAccess.parser()).all());
  }

  /**
   * A revocation wins against all that is concurrent. Two tokens, or two enrolments with one token,
   * count as a revocation too, because nobody can tell which is meant.
   */
  private static SiteAccess merged(List<SiteAccess> all) {
    if (all.size() < 2) {
      return all.isEmpty() ? SiteAccess.getDefaultInstance() : all.get(0);
    }
    SiteAccess latest = all.get(all.size() - 1);
    boolean revoked =
        all.stream()
            .anyMatch(
                one ->
                    one.getRevoked()
                        || !one.getTokenHash().equals(latest.getTokenHash())
                        || !one.getCredentialHash().equals(latest.getCredentialHash()));
    return latest.toBuilder()
        .setRevoked(revoked)
        .setEnrolled(
            all.stream()
                .mapToLong(SiteAccess::getEnrolled)
                .filter(time -> time > 0)
                .min()
                .orElse(0))
        .build();
  }

  /** Stores a new token, which ends any earlier token and credential. */
  static Stamp issue(WriteBatch batch, Secret token) {
    return SharedRecords.write(
        batch,
        record(token.site()),
        SiteAccess.newBuilder()
            .setTokenHash(token.hash())
            .setIssued(batch.now())
            .setEnrolled(of(batch, token.site()).getEnrolled())
            .build());
  }

  static Stamp revoke(WriteBatch batch, String site) {
    return SharedRecords.write(
        batch, record(site), of(batch, site).toBuilder().setRevoked(true).build());
  }

  /**
   * Repeats, after a restore, the revocations, token changes and enrolments that the backup lacks.
   * Otherwise an old secret or a used token would work again. Returns the number of sites that it
   * has changed.
   *
   * @param records the shared records from after the backup, by name
   */
  static int revokeAgain(WriteBatch batch, Map<String, byte[]> records) {
    int count = 0;
    for (var record : records.entrySet()) {
      if (record.getKey().startsWith(PREFIX)) {
        SiteAccess restored = of(batch, record.getKey().substring(PREFIX.length()));
        SiteAccess later = Wire.decode(SiteAccess.parser(), record.getValue(), 0);
        if (!restored.getTokenHash().isEmpty()
            && !restored.getRevoked()
            && (later.getRevoked()
                || !later.getTokenHash().equals(restored.getTokenHash())
                || (restored.getCredentialHash().isEmpty()
                    && !later.getCredentialHash().isEmpty()))) {
          SharedRecords.write(batch, record.getKey(), later);
          count++;
        }
      }
    }
    return count;
  }

  /** Uses up a token, and returns false if it was used for this credential before. */
  static boolean enrol(WriteBatch batch, Secret token, ByteString credentialHash) {
    SiteAccess access = of(batch, token.site());
    require(access, access.getTokenHash(), token);
    if (access.getCredentialHash().equals(credentialHash)) {
      return false;
    }
    if (!access.getCredentialHash().isEmpty()) {
      throw new LinkException(
          LinkException.UNAUTHENTICATED,
          "The token of site %s has been used. Issue a new one at headquarters"
              .formatted(token.site()));
    }
    SharedRecords.write(
        batch,
        record(token.site()),
        access.toBuilder()
            .setCredentialHash(credentialHash)
            .setEnrolled(access.getEnrolled() > 0 ? access.getEnrolled() : batch.now())
            .build());
    return true;
  }

  /**
   * Throws unless a secret has this hash and its site is not revoked. The hash is checked first, so
   * that only a caller who has the secret learns of a revocation.
   */
  static void require(SiteAccess access, ByteString hash, Secret secret) {
    if (!MessageDigest.isEqual(hash.toByteArray(), secret.hash().toByteArray())) {
      throw unknown();
    }
    if (access.getRevoked()) {
      throw new LinkException(
          LinkException.UNAUTHENTICATED,
          "Site %s is revoked. It needs a new token from headquarters".formatted(secret.site()));
    }
  }

  static LinkException unknown() {
    return new LinkException(
        LinkException.UNAUTHENTICATED,
        "This node of headquarters does not know the token. It is wrong or was replaced, or its site was deleted");
  }
}
