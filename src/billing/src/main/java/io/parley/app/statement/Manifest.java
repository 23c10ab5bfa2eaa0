package io.parley.app.statement;

import io.parley.app.view.Correction;
import io.parley.app.view.Sighting;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A site's signed list of the entries that it has recorded since its previous manifest. With it, an
 * auditor can check that headquarters has billed all of them. A manifest is an ordinary entry in
 * the site's log, and the time at which it was written identifies it. Each names the one before it,
 * so they form a <b>chain</b>. All times are in microseconds since the epoch, by the site's clock.
 *
 * @param previous the time of the previous manifest; 0 if it begins a chain
 * @param streams the patterns that the chain lists
 * @param since entries until this time may have expired without being listed; or 0
 * @param until the chain lists all entries from before this time; 0 if more manifests follow
 * @param started when the site's database wrote its first manifest, or was last restored
 * @param erased when the site itself last erased anything; or 0
 * @param lost entries until this time may have expired before they could be sent; or 0
 */
public record Manifest(
    String site,
    long number,
    long previous,
    List<String> streams,
    long since,
    long until,
    long started,
    long erased,
    long lost,
    List<Item> items) {
  /** The size of an encoded item: three longs, an int, and a byte of flags. */
  private static final int ITEM_BYTES = 29;

  /** The bit of the flags that marks a correction. The other bits hold the state's code. */
  private static final int CORRECTION = 0x80;

  /** What the site has of an entry. A later manifest lists an entry again when it is erased. */
  public enum State {
    /** Its body was gone before it was listed. */
    GONE(0),
    RECORDED(1),
    ERASED_BY_HQ(2),
    ERASED_BY_SITE(3);

    final int code;

    State(int code) {
      this.code = code;
    }
  }

  /**
   * One entry. Its place alone would not do, because headquarters rightly stores only one of
   * several equal entries, and a copy without a body no longer names its original.
   *
   * @param time when it was first written
   * @param event the hash of its copy's event, which the copy's header gives too
   * @param content tells entries with one id apart; 0 for all others, and without a body
   */
  public record Item(
      String stream,
      Origin origin,
      long sequence,
      long time,
      long event,
      int content,
      boolean corrects,
      State state) {
    public static Item of(Entry entry, String site, State state) {
      boolean corrects = Correction.in(entry).isPresent();
      boolean repeatable =
          state == State.RECORDED && !corrects && entry.header().identity() != null;
      return new Item(
          entry.stream(),
          entry.origin(),
          entry.sequence(),
          Originals.time(entry),
          IdentitySet.hash(ViewRow.eventOfCopy(entry, site)),
          repeatable ? (int) Sighting.contentOf(entry) : 0,
          corrects,
          state);
    }

    /** All but the stream and the origin. */
    public byte[] encode() {
      return ByteBuffer.allocate(ITEM_BYTES)
          .putLong(sequence)
          .putLong(time)
          .putLong(event)
          .putInt(content)
          .put((byte) (state.code | (corrects ? CORRECTION : 0)))
          .array();
    }

    public static Item decode(String stream, Origin origin, ByteBuffer in) {
      // The flags are an item's last byte. For a truncated item, -1 matches no state, and so
      // throws.
      int flags =
          in.remaining() < ITEM_BYTES
              ? -1
              : Byte.toUnsignedInt(in.get(in.position() + ITEM_BYTES - 1));
      State state =
          Stream.of(State.values())
              .filter(one -> one.code == (flags & ~CORRECTION))
              .findAny()
              .orElseThrow(
                  () -> new IllegalArgumentException("items: got one that cannot be read"));
      return new Item(
          stream,
          origin,
          in.getLong(),
          in.getLong(),
          in.getLong(),
          in.getInt(),
          (in.get() & CORRECTION) != 0,
          state);
    }
  }

  private record Part(String stream, Origin origin) {}

  /** The entry that the site appends. */
  public NewEntry entry() {
    Map<Part, ByteArrayOutputStream> parts = new LinkedHashMap<>();
    for (Item item : items) {
      parts
          .computeIfAbsent(
              new Part(item.stream(), item.origin()), first -> new ByteArrayOutputStream())
          .writeBytes(item.encode());
    }
    JsonArrayBuilder entries = Records.array();
    parts.forEach(
        (part, bytes) ->
            entries.add(
                Records.object()
                    .add("stream", part.stream())
                    .add("origin", part.origin().toString())
                    .add("items", Base64.getEncoder().encodeToString(bytes.toByteArray()))));
    JsonObjectBuilder json =
        Records.object()
            .add("type", "manifest")
            .add("site", site)
            .add("number", number)
            .add("previous", previous)
            .add("streams", Records.strings(streams))
            .add("since", since)
            .add("until", until)
            .add("started", started)
            .add("erased", erased)
            .add("lost", lost)
            .add("entries", entries);
    return entryOf(json);
  }

  /**
   * What headquarters appends when a closing asks its sites. A verifier demands later manifests.
   */
  public static NewEntry request() {
    return entryOf(Records.object().add("type", "request"));
  }

  private static NewEntry entryOf(JsonObjectBuilder json) {
    return new NewEntry(
        StatementStreams.MANIFESTS,
        Records.MEDIA_TYPE,
        Records.bytes(json),
        new EntryAttributes(null, null, StatementStreams.WRITER));
  }

  /** Reads a manifest or its copy, or throws an {@link IllegalArgumentException}. */
  public static Manifest in(Entry entry) {
    if (!entry.stream().equals(StatementStreams.MANIFESTS)
        || !StatementStreams.WRITER.equals(entry.attributes().writer())) {
      throw new IllegalArgumentException("manifest: got another entry");
    }
    return Records.read(
        entry.payload(),
        json ->
            new Manifest(
                Records.name(json, "site"),
                Records.number(json, "number"),
                Records.number(json, "previous"),
                Records.strings(json, "streams"),
                Records.number(json, "since"),
                Records.number(json, "until"),
                Records.number(json, "started"),
                Records.number(json, "erased"),
                Records.number(json, "lost"),
                itemsIn(json)));
  }

  private static List<Item> itemsIn(JsonObject json) {
    List<Item> items = new ArrayList<>();
    for (JsonObject part :
        Records.member(json, "entries").asJsonArray().getValuesAs(JsonObject.class)) {
      String stream = StreamPattern.requireName(Records.name(part, "stream"));
      Origin origin = Origin.parse(Records.name(part, "origin"));
      ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(Records.name(part, "items")));
      while (in.hasRemaining()) {
        items.add(Item.decode(stream, origin, in));
      }
    }
    return items;
  }
}
