package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Append;
import java.net.URLDecoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/**
 * An entry of the log.
 *
 * @param id its place in the log
 * @param mediaType the media type of the bytes
 * @param bytes as written, except that line breaks between JSON values become spaces; not copied
 * @param stream the name of its stream
 * @param key see {@link AppendOptions#withKey}
 * @param writer the user who appended it; empty if the entry was stored without one
 * @param identity the application's, or the one that the client gave it
 * @param conflict whether another entry has this identity with other content; only the feed tells
 * @param copyOf names the original, if this entry was written again after a fork or restamping
 * @param absence why it has no payload; its bytes, key, writer and identity are then empty
 * @since 1.0.0
 */
@SuppressWarnings("ArrayRecordComponent")
public record Entry(
    Appended id,
    String mediaType,
    byte[] bytes,
    String stream,
    Optional<String> key,
    Optional<String> writer,
    Optional<EntryIdentity> identity,
    boolean conflict,
    Optional<String> copyOf,
    Optional<Absence> absence) {
  private static final String SITE = "site:";

  /** An entry that has its payload. */
  public Entry(
      Appended id,
      String mediaType,
      byte[] bytes,
      String stream,
      Optional<String> key,
      Optional<String> writer,
      Optional<EntryIdentity> identity,
      boolean conflict,
      Optional<String> copyOf) {
    this(id, mediaType, bytes, stream, key, writer, identity, conflict, copyOf, Optional.empty());
  }

  /** An entry that is not a copy. */
  public Entry(
      Appended id,
      String mediaType,
      byte[] bytes,
      String stream,
      Optional<String> key,
      Optional<String> writer,
      Optional<EntryIdentity> identity,
      boolean conflict) {
    this(id, mediaType, bytes, stream, key, writer, identity, conflict, Optional.empty());
  }

  /** An entry of the stream {@code default}, without key, writer or identity. */
  public Entry(Appended id, String mediaType, byte[] bytes) {
    this(
        id,
        mediaType,
        bytes,
        Append.DEFAULT_STREAM,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  static Entry of(String json) {
    return from(Json.members(json));
  }

  static Entry from(JsonObject entry) {
    Optional<Absence> absence = Absence.of(entry);
    return new Entry(
        Appended.of(entry, false),
        entry.text("mediaType"),
        absence.isPresent() ? new byte[0] : entry.payload(),
        entry.find("stream").orElse(Append.DEFAULT_STREAM),
        entry.find("key"),
        entry.find("writer"),
        EntryIdentity.of(entry.find("id"), entry.find("source"), entry.find("sourceSequence")),
        entry.isTrue("conflict"),
        entry.find("copyOf"),
        absence);
  }

  static Entry of(String origin, long sequence, HttpResponse<byte[]> response) {
    Instant written =
        Instant.parse(response.headers().firstValue("Parley-Timestamp").orElseThrow());
    return new Entry(
        new Appended(origin, sequence, written),
        response.headers().firstValue("Content-Type").orElseThrow(),
        response.body(),
        header(response, "Parley-Stream").orElse(Append.DEFAULT_STREAM),
        header(response, "Parley-Key"),
        header(response, "Parley-Writer"),
        EntryIdentity.of(
            header(response, "Parley-Id"),
            header(response, "Parley-Source"),
            header(response, "Parley-Source-Sequence")),
        false,
        header(response, "Parley-Copy-Of"));
  }

  private static Optional<String> header(HttpResponse<byte[]> response, String name) {
    // The decoder is for forms, in which a plus means a space.
    return response
        .headers()
        .firstValue(name)
        .map(value -> URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
  }

  /**
   * The site that it came from, or {@code hq} for an entry that a site has from its headquarters.
   * Empty for the cluster's own entries, and for one without a payload.
   */
  public Optional<String> site() {
    // Nodes give each copy this writer, so a verified receipt proves the site too.
    return writer.filter(name -> name.startsWith(SITE)).map(name -> name.substring(SITE.length()));
  }

  /** False if it was erased, has expired or is lost; see {@link #absence}. */
  public boolean hasPayload() {
    return absence.isEmpty();
  }

  /**
   * Its value.
   *
   * @throws IllegalStateException unless it {@linkplain #hasPayload has a payload}
   */
  public <T> T as(Codec<T> codec) {
    if (absence.isPresent()) {
      throw new IllegalStateException(
          "Entry %s/%s has no payload (%s)".formatted(id.origin(), id.sequence(), absence.get()));
    }
    return codec.decode(bytes);
  }
}
