package io.parley.persistence.log;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.store.ByteArrayDataInput;
import org.apache.lucene.store.ByteBuffersDataOutput;
import org.apache.lucene.util.compress.LZ4;
import org.jspecify.annotations.Nullable;

/**
 * Packs entries into one compressed {@link BlockRow}, and unpacks them. A block covers {@value
 * #WIDTH} consecutive sequences of one log, beginning at a multiple of that number, and may hold
 * any subset of them. {@link BlockColumn} explains the terms text and dictionary.
 *
 * <p>The text of the column {@code headers} is a bit for each sequence, followed by the fields of
 * each entry. Digests, identities and salts come after the text, because they are random. The text
 * of {@code bodies} is the payloads. Its dictionary is the fields, because a payload often repeats
 * its id and key.
 *
 * <p>Values are copied unchecked, so a damaged entry stays damaged, and {@link LogTree} finds it.
 */
final class EntryBlock {
  /**
   * The number of sequences in a block. A set of a block's entries is therefore an {@code int} with
   * one {@link #bit} for each. The number divides {@link TileRow#WIDTH}, and logs are cut between
   * tiles, so a cut never splits a block. A wider block would slow reads of single entries.
   */
  static final int WIDTH = Integer.SIZE;

  /** A larger entry stays a row. That limits what a read of its neighbours loads. */
  static final int MAX_PAYLOAD_BYTES = 4096;

  /** Selects every entry of a block. */
  static final int ALL = -1;

  // The flags that begin the fields of each entry. The media type and the stream are written only
  // if they differ from those of the entry before it in the block.
  private static final int NEW_MEDIA_TYPE = 1;
  private static final int NEW_STREAM = 2;
  private static final int HAS_IDENTITY = 4;
  private static final int HAS_BODY = 8;

  private static final byte[] NOTHING = {};

  private EntryBlock() {}

  /** The id of the block that can hold the entry with this id. */
  static long idOf(long entryId) {
    return entryId & -WIDTH;
  }

  /** Selects one entry of a block. */
  static int bit(long entryId) {
    return 1 << (entryId % WIDTH);
  }

  /**
   * Whether a block can hold this row unchanged. It cannot hold a large entry, or a row with some
   * kinds of damage.
   */
  static boolean takes(EntryRow row) {
    return row.sizeBytes <= MAX_PAYLOAD_BYTES
        && (row.hasBody()
            ? row.payload.length == row.sizeBytes
            : row.payload.length <= MAX_PAYLOAD_BYTES)
        && row.hasHeader();
  }

  /**
   * Packs rows into a block.
   *
   * @param rows of one block, ascending and not empty; it {@link #takes} them all
   */
  static BlockRow pack(List<EntryRow> rows) {
    return pack(rows, new LZ4.FastCompressionHashTable());
  }

  /**
   * As {@link #pack(List)}, but reuses the compressor's table, for callers that pack many blocks.
   */
  static BlockRow pack(List<EntryRow> rows, LZ4.FastCompressionHashTable table) {
    try {
      ByteBuffersDataOutput fields = new ByteBuffersDataOutput(128L * rows.size());
      ByteBuffer random = ByteBuffer.allocate(rows.size() * (2 * Hash.SIZE + Entry.SALT_BYTES));
      int present = 0;
      int payloads = 0;
      for (EntryRow row : rows) {
        present |= bit(row.id);
        payloads += row.payloadBytes();
      }
      fields.writeInt(present);
      fields.writeVInt(payloads);
      for (int i = 0; i < rows.size(); i++) {
        write(rows.get(i), i == 0 ? null : rows.get(i - 1), fields, random);
      }
      int length = (int) fields.size();
      ByteBuffer text = ByteBuffer.allocate(length + payloads);
      fields.toBufferList().forEach(text::put);
      for (EntryRow row : rows) {
        text.put(row.payload, 0, row.payloadBytes());
      }
      long id = idOf(rows.get(0).id);
      byte[] tail = Arrays.copyOf(random.array(), random.position());
      return new BlockRow(
          id,
          rows.get(0).stamp,
          BlockColumn.write(id, text.array(), 0, length, tail, table),
          BlockColumn.write(bodiesId(id), text.array(), length, length + payloads, NOTHING, table));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes one entry, except for its payload. {@link Unpacker#readRow} must read the same order.
   * The version and timestamp are differences from those of {@code before}, the previous entry.
   *
   * @param fields receives what will be compressed
   * @param random receives the hashes and the salt, which would not compress
   */
  private static void write(
      EntryRow row, @Nullable EntryRow before, ByteBuffersDataOutput fields, ByteBuffer random)
      throws IOException {
    EntryHeader header = row.header();
    Hash identity = header.identity();
    boolean newMediaType = before == null || !before.mediaType.equals(row.mediaType);
    boolean newStream = before == null || !before.header().stream().equals(header.stream());
    fields.writeVInt(
        (newMediaType ? NEW_MEDIA_TYPE : 0)
            | (newStream ? NEW_STREAM : 0)
            | (identity != null ? HAS_IDENTITY : 0)
            | (row.hasBody() ? HAS_BODY : 0));
    fields.writeZLong(row.version - (before == null ? 0 : before.version));
    fields.writeZLong(row.stamp - (before == null ? 0 : before.stamp));
    fields.writeVInt(row.sizeBytes);
    // An entry without a key has the partition -1, which would take five bytes as a VInt.
    fields.writeVInt(header.partition() + 1);
    if (newMediaType) {
      fields.writeString(row.mediaType);
    }
    if (newStream) {
      fields.writeString(header.stream());
    }
    header.digest().writeTo(random);
    if (identity != null) {
      identity.writeTo(random);
    }
    int salt = saltBytes(row.prefix.length);
    random.put(row.prefix, 0, salt);
    fields.writeVInt(row.prefix.length);
    fields.writeBytes(row.prefix, salt, row.prefix.length - salt);
    if (!row.hasBody()) {
      // The payload column holds the encoded absence. It goes with the fields, so that a read of
      // the headers alone can tell why the body is gone.
      fields.writeVInt(row.payload.length);
      fields.writeBytes(row.payload);
    }
  }

  /**
   * The id that the checksum of the column {@code bodies} covers. It is the id of no block, so
   * bodies cannot pass for headers.
   */
  private static long bodiesId(long id) {
    return id + 1;
  }

  /**
   * How many bytes at the start of a row's prefix are salt. A prefix that is too short for a salt,
   * such as the checksum of an absence, has none.
   */
  private static int saltBytes(int prefixBytes) {
    return prefixBytes < Entry.SALT_BYTES ? 0 : Entry.SALT_BYTES;
  }

  /**
   * The wanted rows that a block has, ascending and with their absences. It has none if its headers
   * are damaged. A payload that cannot be recovered from damaged bodies consists of zeros.
   *
   * @param bodies null to leave the payloads out
   * @param wanted a {@link #bit} for each
   */
  static List<EntryRow> unpack(long id, byte[] headers, byte @Nullable [] bodies, int wanted) {
    if (!BlockColumn.isIntact(id, headers)) {
      return List.of();
    }
    try {
      Unpacker block = new Unpacker(id, headers);
      block.readRows(wanted);
      if (bodies != null) {
        block.readPayloads(bodies);
      }
      return block.rows;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class Unpacker {
    private final long id;
    private final byte[] headers;
    private final byte[] text;
    private final ByteArrayDataInput fields;
    private final ByteArrayDataInput random;
    private final int present;
    private final int payloadBytes;
    private final List<EntryRow> rows = new ArrayList<>();

    /** Where the payload of each of the rows begins among the payloads. */
    private final int[] offsets = new int[WIDTH];

    /** The total size of the payloads of the entries that were read or skipped so far. */
    private int offset;

    private long version;
    private long stamp;
    private String mediaType = "";
    private String stream = "";

    Unpacker(long id, byte[] headers) throws IOException {
      this.id = id;
      this.headers = headers;
      text = new byte[BlockColumn.textLength(headers)];
      random = BlockColumn.read(headers, text, 0, text.length);
      fields = new ByteArrayDataInput(text);
      present = fields.readInt();
      payloadBytes = fields.readVInt();
    }

    void readRows(int wanted) throws IOException {
      // Each step clears the lowest bit. Unwanted entries before a wanted one are parsed too,
      // because fields have variable lengths and build on those of the entry before.
      for (int left = present; (left & wanted) != 0; left &= left - 1) {
        long entryId = id + Integer.numberOfTrailingZeros(left);
        readRow(entryId, (wanted & bit(entryId)) != 0);
      }
    }

    private void readRow(long entryId, boolean wanted) throws IOException {
      int flags = fields.readVInt();
      version += fields.readZLong();
      stamp += fields.readZLong();
      int size = fields.readVInt();
      int partition = fields.readVInt() - 1;
      if ((flags & NEW_MEDIA_TYPE) != 0) {
        mediaType = fields.readString();
      }
      if ((flags & NEW_STREAM) != 0) {
        stream = fields.readString();
      }
      boolean hasIdentity = (flags & HAS_IDENTITY) != 0;
      boolean hasBody = (flags & HAS_BODY) != 0;
      int prefixBytes = fields.readVInt();
      int salt = saltBytes(prefixBytes);
      if (wanted) {
        Hash digest = readHash();
        Hash identity = hasIdentity ? readHash() : null;
        byte[] prefix = new byte[prefixBytes];
        random.readBytes(prefix, 0, salt);
        fields.readBytes(prefix, salt, prefixBytes - salt);
        EntryHeader header =
            new EntryHeader(
                OriginKey.number(entryId), mediaType, size, digest, stream, partition, identity);
        EntryRow row = new EntryRow(entryId, version, stamp, header, prefix);
        if (!hasBody) {
          row.payload = new byte[fields.readVInt()];
          fields.readBytes(row.payload, 0, row.payload.length);
        }
        offsets[rows.size()] = offset;
        rows.add(row);
      } else {
        random.skipBytes((hasIdentity ? 2L : 1L) * Hash.SIZE + salt);
        fields.skipBytes(prefixBytes - salt);
        if (!hasBody) {
          fields.skipBytes(fields.readVInt());
        }
      }
      offset += hasBody ? size : 0;
    }

    private Hash readHash() {
      Hash hash = Hash.of(headers, random.getPosition());
      random.skipBytes(Hash.SIZE);
      return hash;
    }

    /**
     * Gives the rows their payloads. It decompresses only as far as the last row that was read. The
     * buffer begins with the fields, because they are the dictionary.
     */
    void readPayloads(byte[] bodies) {
      byte[] buffer = Arrays.copyOf(text, text.length + payloadBytes);
      boolean intact = BlockColumn.isIntact(bodiesId(id), bodies);
      try {
        BlockColumn.read(bodies, buffer, text.length, offset);
      } catch (IOException | RuntimeException | AssertionError e) {
        // The payloads before the damage may be whole.
        intact = false;
      }
      for (int i = 0; i < rows.size(); i++) {
        EntryRow row = rows.get(i);
        if (row.hasBody()) {
          int from = text.length + offsets[i];
          row.payload = Arrays.copyOfRange(buffer, from, from + row.sizeBytes);
          if (!intact && !Hash.sha256(row.prefix, row.payload).equals(row.header().digest())) {
            // It may hold parts of other payloads, which their erasure would not reach.
            Arrays.fill(row.payload, (byte) 0);
          }
        }
      }
    }
  }
}
