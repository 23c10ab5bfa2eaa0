package io.parley.client;

import java.net.http.HttpResponse;
import java.time.Instant;

/**
 * An entry of the log.
 *
 * @param id identifies the entry
 * @param mediaType the media type of the bytes
 * @param bytes as written, except that line breaks between JSON values become spaces; not copied
 */
@SuppressWarnings("ArrayRecordComponent")
public record Entry(Appended id, String mediaType, byte[] bytes) {
  static Entry of(String json) {
    JsonObject entry = Json.members(json);
    return new Entry(Appended.of(entry), entry.text("mediaType"), entry.payload());
  }

  static Entry of(String origin, long sequence, HttpResponse<byte[]> response) {
    Instant written =
        Instant.parse(response.headers().firstValue("Parley-Timestamp").orElseThrow());
    return new Entry(
        new Appended(origin, sequence, written),
        response.headers().firstValue("Content-Type").orElseThrow(),
        response.body());
  }

  /** Its value. */
  public <T> T as(Codec<T> codec) {
    return codec.decode(bytes);
  }
}
