package io.parley.api.body;

import io.parley.api.http.LimitedBody;
import io.parley.api.problem.RequestException;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntConsumer;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.NullMarked;

/**
 * Decompresses a body of one or more gzip members (RFC 1952). {@code GZIPInputStream} would ignore
 * what follows a member unless it has a whole header, and so lose the end of a body silently.
 */
@NullMarked
final class GzipBody {
  private static final int MAGIC_1 = 0x1f;
  private static final int MAGIC_2 = 0x8b;
  private static final int DEFLATE = 8;

  private static final int HAS_HEADER_CRC = 2;
  private static final int HAS_EXTRA = 4;
  private static final int HAS_NAME = 8;
  private static final int HAS_COMMENT = 16;
  private static final int RESERVED = 0xe0;

  /** The time, the compression level and the operating system. */
  private static final int IGNORED_BYTES = 6;

  private final ByteBuffer in;
  private final int limit;
  private final String setting;
  private final IntConsumer memory;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final byte[] piece = new byte[BufferedBody.PIECE];

  private GzipBody(byte[] compressed, int limit, String setting, IntConsumer memory) {
    this.in = ByteBuffer.wrap(compressed).order(ByteOrder.LITTLE_ENDIAN);
    this.limit = limit;
    this.setting = setting;
    this.memory = memory;
  }

  /**
   * Returns the whole content, or throws a {@link RequestException}.
   *
   * @param setting the limit's name, for the message
   * @param memory is told of bytes before they are kept, and may throw to refuse them
   */
  static byte[] decompress(byte[] compressed, int limit, String setting, IntConsumer memory) {
    return new GzipBody(compressed, limit, setting, memory).members();
  }

  private byte[] members() {
    Inflater inflater = new Inflater(true);
    try {
      do {
        header();
        inflater.reset();
        content(inflater);
      } while (in.hasRemaining());
      return out.toByteArray();
    } catch (BufferUnderflowException e) {
      throw wrong("gzip that is truncated after %d bytes, want all of it".formatted(in.limit()));
    } catch (DataFormatException e) {
      throw damaged(String.valueOf(e.getMessage()));
    } finally {
      inflater.end();
    }
  }

  private void header() {
    int start = in.position();
    if (!in.hasRemaining() || unsigned() != MAGIC_1 || unsigned() != MAGIC_2) {
      throw wrong(
          start == 0
              ? "bytes that are not gzip, want gzip or no Content-Encoding"
              : "%d bytes after the end of the gzip data, want none".formatted(in.limit() - start));
    }
    int method = unsigned();
    int flags = unsigned();
    if (method != DEFLATE || (flags & RESERVED) != 0) {
      throw damaged("unknown method or flags");
    }
    skip(IGNORED_BYTES);
    if ((flags & HAS_EXTRA) != 0) {
      skip(Short.toUnsignedInt(in.getShort()));
    }
    for (int texts = Integer.bitCount(flags & (HAS_NAME | HAS_COMMENT)); texts > 0; ) {
      texts -= in.get() == 0 ? 1 : 0;
    }
    if ((flags & HAS_HEADER_CRC) != 0) {
      CRC32 crc = new CRC32();
      crc.update(in.slice(start, in.position() - start));
      if (in.getShort() != (short) crc.getValue()) {
        throw damaged("wrong checksum of the header");
      }
    }
  }

  private void content(Inflater inflater) throws DataFormatException {
    CRC32 crc = new CRC32();
    // The inflater advances the buffer's position.
    inflater.setInput(in);
    while (!inflater.finished()) {
      int n = inflater.inflate(piece);
      if (n == 0 && !inflater.finished() && inflater.needsInput()) {
        throw new BufferUnderflowException();
      }
      if (n > limit - out.size()) {
        throw LimitedBody.tooLarge(
            "more than " + limit + " bytes after decompression", limit, setting);
      }
      memory.accept(n);
      crc.update(piece, 0, n);
      out.write(piece, 0, n);
    }
    if (in.getInt() != (int) crc.getValue() || in.getInt() != (int) inflater.getBytesWritten()) {
      throw damaged("wrong checksum or length");
    }
  }

  private int unsigned() {
    return Byte.toUnsignedInt(in.get());
  }

  private void skip(int bytes) {
    if (bytes > in.remaining()) {
      throw new BufferUnderflowException();
    }
    in.position(in.position() + bytes);
  }

  private static RequestException damaged(String cause) {
    return wrong("damaged gzip (" + cause + "), want it intact");
  }

  private static RequestException wrong(String got) {
    return RequestException.serialisation("body: got " + got);
  }
}
