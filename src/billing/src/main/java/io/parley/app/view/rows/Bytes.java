package io.parley.app.view.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A compact binary encoding for a view's rows, terms, traces and page tokens. It has no tags, so a
 * {@link Reader} must read exactly what the {@link Writer} wrote, in the same order.
 *
 * <p><b>Do not change the encoding.</b> Besides the indexes, the replicated records of traces and
 * signed statements hold these bytes. Raising {@code Keys.FORMAT} only makes a node read its own
 * rows again. It rewrites no trace and no statement.
 */
public final class Bytes {
  private Bytes() {}

  public static final class Writer {
    private byte[] bytes;
    private int size;

    public Writer() {
      this(32);
    }

    /** It grows beyond this size as needed. */
    public Writer(int capacity) {
      bytes = new byte[capacity];
    }

    private void reserve(int more) {
      if (size + more > bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * (size + more));
      }
    }

    public Writer raw(byte[] some, int length) {
      reserve(length);
      System.arraycopy(some, 0, bytes, size, length);
      size += length;
      return this;
    }

    /**
     * Eight bytes, big-endian. The sign bit is flipped, so that the bytes sort as the numbers do.
     */
    public Writer fixed(long number) {
      reserve(Long.BYTES);
      for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
        bytes[size++] = (byte) ((number ^ Long.MIN_VALUE) >>> shift);
      }
      return this;
    }

    /** A number that is not negative as a varint, in which one below 128 takes one byte. */
    public Writer natural(long number) {
      reserve(10);
      long rest = number;
      for (; rest >>> 7 != 0; rest >>>= 7) {
        bytes[size++] = (byte) (rest | 0x80);
      }
      bytes[size++] = (byte) rest;
      return this;
    }

    /** The length plus one, and then the bytes. A 0 stands for null. */
    public Writer bytes(byte @Nullable [] some) {
      return some == null ? natural(0) : natural(some.length + 1L).raw(some, some.length);
    }

    public Writer text(@Nullable String text) {
      return bytes(text == null ? null : text.getBytes(UTF_8));
    }

    public Writer lists(List<List<String>> lists) {
      natural(lists.size());
      for (int i = 0; i < lists.size(); i++) {
        texts(lists.get(i));
      }
      return this;
    }

    public Writer texts(List<String> texts) {
      natural(texts.size());
      for (int i = 0; i < texts.size(); i++) {
        text(texts.get(i));
      }
      return this;
    }

    /** An origin, in bytes that sort as origins do. */
    public Writer origin(Origin origin) {
      byte[] node = origin.node().getBytes(UTF_8);
      // A zero byte ends the node's id. Incarnations sort as unsigned numbers, so the XOR cancels
      // the flip of the sign bit in fixed.
      return raw(node, node.length).natural(0).fixed(origin.incarnation() ^ Long.MIN_VALUE);
    }

    public Writer vector(VersionVector vector) {
      natural(vector.size());
      vector.asMap().forEach((origin, version) -> origin(origin).natural(version));
      return this;
    }

    public byte[] toBytes() {
      return Arrays.copyOf(bytes, size);
    }

    public Key toKey() {
      return new Key(toBytes());
    }

    /** The first bytes of its SHA-256. */
    public Key toHash(int length) {
      return new Key(Arrays.copyOf(Hash.sha256(toBytes()).bytes(), length));
    }
  }

  public static final class Reader {
    private final ByteBuffer in;

    public Reader(byte[] bytes) {
      in = ByteBuffer.wrap(bytes);
    }

    public boolean hasMore() {
      return in.hasRemaining();
    }

    public long fixed() {
      return in.getLong() ^ Long.MIN_VALUE;
    }

    public long natural() {
      long number = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = in.get();
        number |= (long) (next & 0x7f) << shift;
        if (next >= 0) {
          return number;
        }
      }
    }

    /** Reads a {@link #natural} that must fit an int. */
    public int count() {
      return Math.toIntExact(natural());
    }

    public byte @Nullable [] bytes() {
      int length = count() - 1;
      if (length < 0) {
        return null;
      }
      int from = in.position();
      in.position(from + length);
      return Arrays.copyOfRange(in.array(), from, from + length);
    }

    public Key key() {
      return new Key(Objects.requireNonNull(bytes()));
    }

    public @Nullable String text() {
      byte[] bytes = bytes();
      return bytes == null ? null : new String(bytes, UTF_8);
    }

    /** Reads a {@link #text} that must not be null. */
    public String name() {
      return Objects.requireNonNull(text());
    }

    public List<List<String>> lists() {
      List<List<String>> lists = new ArrayList<>();
      for (int left = count(); left > 0; left--) {
        lists.add(texts());
      }
      return lists;
    }

    public List<String> texts() {
      List<String> texts = new ArrayList<>(1);
      for (int left = count(); left > 0; left--) {
        texts.add(name());
      }
      return texts;
    }

    public VersionVector vector() {
      Map<Origin, Long> versions = new HashMap<>();
      for (int left = count(); left > 0; left--) {
        versions.put(origin(), natural());
      }
      return VersionVector.of(versions);
    }

    public Origin origin() {
      int from = in.position();
      int length = 0;
      while (in.get() != 0) {
        length++;
      }
      return new Origin(new String(in.array(), from, length, UTF_8), in.getLong());
    }
  }
}
