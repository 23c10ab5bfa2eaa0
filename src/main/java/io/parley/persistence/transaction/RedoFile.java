package io.parley.persistence.transaction;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Numbered records of one database in a file, each encrypted. A checksum detects a record that a
 * crash truncated. {@code append} and {@code bytes} are for one thread at a time.
 */
final class RedoFile implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RedoFile.class.getName());

  /** "Parley1\n": a file in another format is refused, not misread. */
  private static final long FORM = 0x5061726c6579310aL;

  /** The length of what follows, and the record's number. */
  private static final int FRAME_BYTES = Integer.BYTES + Long.BYTES;

  /** Larger than any commit. A greater length means a corrupt record. */
  private static final int MAX_RECORD_BYTES = 256 << 20;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final FileChannel channel;
  private final RedoCipher cipher;
  private long bytes;

  private RedoFile(FileChannel channel, RedoCipher cipher) {
    this.channel = channel;
    this.cipher = cipher;
  }

  /**
   * Atomically replaces the file with an empty one.
   *
   * @param secret the database's
   */
  static RedoFile create(Path path, byte[] secret) throws IOException {
    byte[] salt = new byte[RedoCipher.SALT_BYTES];
    RANDOM.nextBytes(salt);
    RedoCipher cipher = new RedoCipher(secret, salt);
    byte[] proof = cipher.proof();
    Path fresh = path.resolveSibling(path.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    FileChannel channel =
        FileChannel.open(
            fresh,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            closedToOthers(path));
    try {
      write(
          channel,
          ByteBuffer.allocate(Long.BYTES + salt.length + proof.length)
              .putLong(FORM)
              .put(salt)
              .put(proof)
              .flip());
      channel.force(true);
      Files.move(fresh, path, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
    return new RedoFile(channel, cipher);
  }

  /** Owner-only permissions, because the file holds user data, like the database's file. */
  private static FileAttribute<?>[] closedToOthers(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  private static void write(FileChannel channel, ByteBuffer all) throws IOException {
    while (all.hasRemaining()) {
      channel.write(all);
    }
  }

  /** After a failure the file may end with half a record; nothing more may be appended then. */
  void append(long number, byte[] record) throws IOException {
    int length = record.length + RedoCipher.TAG_BYTES;
    ByteBuffer frame = ByteBuffer.allocate(FRAME_BYTES + length).putInt(length).putLong(number);
    cipher.encrypt(number, record, frame.array(), FRAME_BYTES);
    write(channel, frame.rewind());
    bytes += frame.capacity();
  }

  /** How much was appended. */
  long bytes() {
    return bytes;
  }

  /** Forces earlier appends to disk. Other appends may continue meanwhile. */
  void force() throws IOException {
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /**
   * Reads the records after {@code after}, up to the first that is missing or incomplete.
   *
   * @param secret of the database whose records they must be
   * @param reader an exception from it ends the reading
   * @return the number of the last one; {@code after} if there was none
   */
  static long read(Path path, byte[] secret, long after, Consumer<byte[]> reader)
      throws IOException {
    long number = after;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
      long form = in.readLong();
      if (form != FORM) {
        throw new IOException(
            "%s: got a file that begins with %016x, want %016x".formatted(path, form, FORM));
      }
      RedoCipher cipher = new RedoCipher(secret, in.readNBytes(RedoCipher.SALT_BYTES));
      byte[] proof = cipher.proof();
      if (!Arrays.equals(in.readNBytes(proof.length), proof)) {
        LOG.log(Level.WARNING, "{0} belongs to another database, and is not used", path);
        return number;
      }
      while (true) {
        int length = in.readInt();
        long next = in.readLong();
        if (length < RedoCipher.TAG_BYTES || length > MAX_RECORD_BYTES) {
          return number;
        }
        Optional<byte[]> record = cipher.decrypt(next, in.readNBytes(length));
        if (record.isEmpty()) {
          return number;
        }
        if (next > number + 1) {
          LOG.log(
              Level.WARNING,
              "{0} begins behind commit {1}, and the database ends with {2}: it is an older copy",
              path,
              next - 1,
              number);
          return number;
        }
        if (next == number + 1) {
          reader.accept(record.get());
          number = next;
        }
      }
    } catch (EOFException e) {
      return number;
    }
  }
}
