package io.parley.app.site.http;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.app.site.proto.SiteKey;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.StringJoiner;

/** Shows the keys that have signed a site's entries. */
final class SiteKeys {
  private SiteKeys() {}

  static JsonObjectBuilder json(List<SiteKey> keys) {
    return Json.object()
        .add(
            "items",
            Json.array(
                keys,
                key ->
                    Json.object()
                        .add("signer", key.getSigner())
                        .add("key", key.getVkey())
                        .addAll(LinkParts.time("since", key.getSince()))));
  }

  /**
   * The site's keys as a policy file in the format C2SP tlog-policy. It demands no witnesses
   * ({@code quorum none}), because a site's entry arrives with only its own log's signature.
   */
  static String policy(String site, List<SiteKey> keys) {
    StringJoiner lines = new StringJoiner("\n", "", "\n");
    lines.add("# Compare these keys with those of site %s, and keep this file.".formatted(site));
    lines.add("# A policy that you fetch with each receipt only repeats what headquarters claims.");
    if (keys.isEmpty()) {
      lines.add("\n# The site has not sent its keys yet.");
    }
    for (SiteKey key : keys) {
      lines.add("\n# Known since " + Times.rfc3339(key.getSince())).add("log " + key.getVkey());
    }
    return lines.add("\nquorum none").toString();
  }
}
