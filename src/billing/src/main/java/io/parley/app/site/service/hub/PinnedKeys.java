package io.parley.app.site.service.hub;

import io.parley.app.site.LinkException;
import io.parley.app.site.Proofs;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.SignedHead;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.site.proto.SiteKeys;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.replica.WriteBatch;
import io.parley.tlog.VerifierKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The keys that sign a site's logs. A node's key is pinned at enrolment or at its first entry, and
 * only an enrolment adds another for that node. All stay, because earlier receipts need them.
 */
record PinnedKeys(SharedRecords records) {
  private static final int MAX_KEYS = 1024;

  private static String record(String site) {
    return "keys/" + site;
  }

  /** A site's keys, the oldest first. */
  List<SiteKey> of(String site) {
    return merged(records.get(record(site), SiteKeys.parser()).all());
  }

  /** Whether a site has keys. It bypasses the cache, because a caller may ask for any name. */
  boolean exist(String site) {
    return !records.read(record(site), SiteKeys.parser()).all().isEmpty();
  }

  private static List<SiteKey> merged(List<SiteKeys> all) {
    Map<String, SiteKey> keys = new LinkedHashMap<>();
    all.forEach(one -> one.getKeysList().forEach(key -> keys.putIfAbsent(key.getVkey(), key)));
    return List.copyOf(keys.values());
  }

  /**
   * Checks the keys of a page, and returns what pins the new ones.
   *
   * @param since keys from before this time are of a site that was replaced
   */
  Consumer<WriteBatch> check(String site, Page page, long since) {
    List<SiteKey> pinned = of(site);
    List<SiteKey> added = new ArrayList<>();
    for (SignedHead head : page.getHeadsList()) {
      SiteKey key = Proofs.signer(head);
      if (pinned.stream().anyMatch(one -> one.getVkey().equals(key.getVkey()))) {
        continue;
      }
      List<SiteKey> others =
          pinned.stream()
              .filter(one -> one.getSigner().equals(key.getSigner()))
              .filter(one -> one.getSince() >= since)
              .toList();
      // A custodian, which signs a log in place of its writer, names its key after each log. So the
      // public keys are compared, and not their names.
      if (!others.isEmpty()
          && others.stream()
              .noneMatch(
                  one ->
                      Arrays.equals(
                          VerifierKey.parse(one.getVkey()).publicKey(),
                          head.getKey().toByteArray()))) {
        throw new LinkException(
            LinkException.FORBIDDEN,
            "Node %s of site %s signs with the key %s, but %s is pinned. If the change is yours, issue a new token at headquarters"
                .formatted(key.getSigner(), site, key.getVkey(), others.get(0).getVkey()));
      }
      added.add(key);
    }
    return batch -> pin(batch, site, added);
  }

  static void pin(WriteBatch batch, String site, List<SiteKey> added) {
    if (added.isEmpty()) {
      return;
    }
    Map<String, SiteKey> keys = new LinkedHashMap<>();
    merged(SharedRecords.read(batch, record(site), SiteKeys.parser()).all())
        .forEach(key -> keys.put(key.getVkey(), key));
    added.forEach(
        key -> keys.put(key.getVkey(), key.toBuilder().setSince(batch.nextTimestamp()).build()));
    if (keys.size() > MAX_KEYS) {
      throw new LinkException(
          LinkException.FORBIDDEN,
          "Site %s has %d keys, which is the limit. Use another name for it"
              .formatted(site, MAX_KEYS));
    }
    SharedRecords.write(
        batch, record(site), SiteKeys.newBuilder().addAllKeys(keys.values()).build());
  }
}
