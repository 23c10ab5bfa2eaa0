package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a stream keeps, as the responding node has it.
 *
 * @param retention applies to entries that nobody needs any more
 * @param hardLimit applies to all entries
 * @param archive entries beyond these limits move to the archive
 * @param erasable whether its entries may be erased
 * @param heldBy who keeps entries beyond the retention
 * @param policyFrom the pattern whose policy applies, if the stream has no limits of its own
 * @since 1.0.0
 */
public record StreamPolicy(
    RetentionLimits retention,
    RetentionLimits hardLimit,
    RetentionLimits archive,
    boolean erasable,
    List<Hold> heldBy,
    Optional<String> policyFrom) {
  static final StreamPolicy DEFAULT =
      new StreamPolicy(
          RetentionLimits.NONE, RetentionLimits.NONE, RetentionLimits.NONE, true, List.of());

  /**
   * Something that holds retention up.
   *
   * @param kind {@code peer}, {@code group}, {@code state}, {@code parked}, {@code stream}, {@code
   *     identity}, {@code statement} or {@code site}. Later releases may add others
   * @param name of the peer, group, site or stream, or of the view whose final statement is
   *     awaited; empty if the user may not see it
   * @param since the time from which it holds entries
   * @since 1.0.0
   */
  public record Hold(String kind, String name, Instant since) {}

  /** Copies the list. */
  public StreamPolicy {
    heldBy = List.copyOf(heldBy);
  }

  /** A policy that comes from no pattern. */
  public StreamPolicy(
      RetentionLimits retention,
      RetentionLimits hardLimit,
      RetentionLimits archive,
      boolean erasable,
      List<Hold> heldBy) {
    this(retention, hardLimit, archive, erasable, heldBy, Optional.empty());
  }

  static StreamPolicy of(JsonObject stream) {
    return new StreamPolicy(
        RetentionLimits.of(stream.object("retention")),
        RetentionLimits.of(stream.object("hardLimit")),
        RetentionLimits.of(stream.object("archive")),
        stream.isTrue("erasable"),
        stream.objects(
            "heldBy",
            hold ->
                new Hold(
                    hold.text("kind"),
                    hold.find("name").orElse(""),
                    Instant.parse(hold.text("since")))),
        stream.find("policyFrom"));
  }
}
