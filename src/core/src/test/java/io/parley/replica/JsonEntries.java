package io.parley.replica;

/** Makes entries without a log. */
public final class JsonEntries {
  private JsonEntries() {}

  public static Entry of(Stamp stamp, String stream, EntryAttributes attributes, byte[] payload) {
    EntryBody body = EntryBody.of(new byte[Entry.SALT_BYTES], attributes, payload);
    EntryHeader header =
        new EntryHeader(
            stamp.version() - 1,
            "application/json",
            payload.length,
            body.digest(),
            stream,
            attributes.partition(),
            attributes.identityHash(stream));
    return new Entry(stamp, header, body);
  }
}
