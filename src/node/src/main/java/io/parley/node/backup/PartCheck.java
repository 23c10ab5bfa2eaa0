package io.parley.node.backup;

import io.parley.merkle.Hash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one part of a {@link Chain}, a piece at a time. It keeps no file open between pieces, so
 * the disk can be unmounted.
 */
final class PartCheck {
  private final Path file;
  private final Mac mac;
  private final FileReads reads;

  /** Collects the file's last bytes, its time and HMAC, which may be spread over two pieces. */
  private final byte[] trailer = new byte[Chain.TRAILER];

  /** How many bytes of the file have been read. */
  private long offset;

  private @Nullable Instant time;

  PartCheck(Path file, Mac mac, FileReads reads) {
    this.file = file;
    this.mac = mac;
    this.reads = reads;
  }

  /** The part's time, once all of it is verified. */
  Optional<Instant> time() {
    return Optional.ofNullable(time);
  }

  /** Verifies the next piece, and returns its size. The exception names the file and its fault. */
  int advance() throws IOException {
    ByteBuffer piece;
    long size;
    try (FileChannel channel = reads.open(file)) {
      size = channel.size();
      piece = reads.read(channel, offset);
    } catch (IOException e) {
      throw unreadable(file, e);
    }
    int count = piece.remaining();
    if (count == 0 || size < trailer.length || offset + count > size) {
      throw damaged(file);
    }
    // The bytes before the trailer go into the MAC, which advances the piece's position past them.
    // Whatever is left of the piece belongs to the trailer, and is copied to its place there.
    long content = size - trailer.length;
    mac.update(piece.limit((int) Math.max(0, Math.min(count, content - offset))));
    if (piece.limit(count).hasRemaining()) {
      piece.get(trailer, (int) (offset + piece.position() - content), piece.remaining());
    }
    offset += count;
    if (offset == size) {
      finish();
    }
    return count;
  }

  private void finish() throws IOException {
    // The MAC also covers the time, which is the first field of the trailer.
    byte[] expected = mac.doFinal(Arrays.copyOf(trailer, Long.BYTES));
    if (!MessageDigest.isEqual(
        expected, Arrays.copyOfRange(trailer, Long.BYTES, Long.BYTES + Hash.SIZE))) {
      throw damaged(file);
    }
    time = Instant.ofEpochMilli(ByteBuffer.wrap(trailer).getLong());
  }

  static IOException damaged(Path file) {
    return new IOException(file + " is damaged or truncated");
  }

  static IOException unreadable(Path file, IOException cause) {
    return new IOException(
        file + (cause instanceof NoSuchFileException ? " is missing" : " cannot be read: " + cause),
        cause);
  }
}
