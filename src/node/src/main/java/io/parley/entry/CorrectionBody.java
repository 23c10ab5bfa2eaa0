package io.parley.entry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.json.DefinitionJson;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Limits;
import jakarta.json.JsonObjectBuilder;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a correction, which is an entry that replaces an earlier event or <b>voids</b>
 * (cancels) it.
 *
 * @param by the user who has made the correction
 * @param corrects the event's own entry, in the cluster that has written the correction
 * @param replaces the event's current version in that cluster: its own entry, or an earlier
 *     correction
 * @param replacement null for a void
 * @param site where the event came from; null if this cluster has appended it
 */
public record CorrectionBody(
    String reason,
    String by,
    Place corrects,
    Place replaces,
    @Nullable Replacement replacement,
    @Nullable String site) {

  /** For an event that this cluster has appended. */
  public CorrectionBody(
      String reason, String by, Place corrects, Place replaces, @Nullable Replacement replacement) {
    this(reason, by, corrects, replaces, replacement, null);
  }

  /** Where an entry is. */
  public record Place(String origin, long sequence) {
    public static Place of(Entry entry) {
      return new Place(entry.origin().toString(), entry.sequence());
    }

    public JsonObjectBuilder json() {
      return DefinitionJson.object().add("origin", origin).add("sequence", sequence);
    }

    private static Place parse(@Nullable Object value) {
      Map<String, @Nullable Object> all = DefinitionJson.members("place", value, Integer.MAX_VALUE);
      return new Place(text(all, "origin"), Long.parseLong(text(all, "sequence")));
    }
  }

  /** The event's new content. The payload is not copied. */
  public record Replacement(String mediaType, byte[] payload) {
    /** Refuses a media type that no entry could have. */
    public Replacement {
      EntryAttributes.check("mediaType", mediaType);
      if (mediaType.length() > Limits.MAX_MEDIA_TYPE_CHARS) {
        throw DefinitionJson.wrong(
            "mediaType", mediaType, "at most %s characters".formatted(Limits.MAX_MEDIA_TYPE_CHARS));
      }
    }
  }

  public byte[] encode() {
    JsonObjectBuilder json =
        DefinitionJson.object()
            .add("reason", reason)
            .add("by", by)
            .add("corrects", corrects.json())
            .add("replaces", replaces.json());
    if (site != null) {
      json.add("site", site);
    }
    if (replacement != null) {
      json.add("mediaType", replacement.mediaType());
      // Even a JSON payload is stored as a string, which keeps its exact bytes, such as the decimal
      // places of its numbers. Bytes that are not valid UTF-8 need Base64.
      String text = new String(replacement.payload(), UTF_8);
      if (Arrays.equals(text.getBytes(UTF_8), replacement.payload())) {
        json.add("text", text);
      } else {
        json.add("base64", Base64.getEncoder().encodeToString(replacement.payload()));
      }
    }
    return json.build().toString().getBytes(UTF_8);
  }

  /** Empty if the correction has no body, or one that cannot be read. It is then a void. */
  public static Optional<CorrectionBody> in(Entry correction) {
    if (!correction.hasBody()) {
      return Optional.empty();
    }
    try {
      Map<String, @Nullable Object> all =
          DefinitionJson.parse(new String(correction.payload(), UTF_8));
      Replacement replacement = null;
      if (all.containsKey("mediaType")) {
        replacement =
            new Replacement(
                text(all, "mediaType"),
                all.containsKey("text")
                    ? text(all, "text").getBytes(UTF_8)
                    : Base64.getDecoder().decode(text(all, "base64")));
      }
      return Optional.of(
          new CorrectionBody(
              text(all, "reason"),
              text(all, "by"),
              Place.parse(all.get("corrects")),
              Place.parse(all.get("replaces")),
              replacement,
              all.containsKey("site") ? text(all, "site") : null));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String text(Map<String, @Nullable Object> all, String name) {
    if (all.get(name) instanceof String text) {
      return text;
    }
    throw DefinitionJson.wrong(name, all.get(name), "a string");
  }
}
