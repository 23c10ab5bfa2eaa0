package io.parley.client;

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

  /** Its value. */
  public <T> T as(Codec<T> codec) {
    return codec.decode(bytes);
  }
}
