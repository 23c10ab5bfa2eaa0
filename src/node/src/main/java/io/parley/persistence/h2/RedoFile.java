package io.parley.persistence.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Set;

/**
 * Writes one file of the {@link RedoLog}: a header, and then numbered, encrypted records. {@link
 * RedoReplay} reads it.
 *
 * <p>An end mark follows the last record. An append first writes the record and a new mark behind
 * the old mark, and then replaces the old mark with the record's frame. So a kill at any moment
 * leaves whole records and a mark. A power cut can leave any sectors of the last append, which is
 * then <b>torn</b>. Anything else is damage. A file that has lost its end looks torn too, so the
 * header notes how far the appends have come.
 *
 * <p>All methods but {@link #force} are for one thread at a time.
 */
final class RedoFile implements AutoCloseable {
  /** "Parley2\n". */
  static final long FORM = 0x5061726c6579320aL;

  /** The format, and the cipher's salt and proof. The number of a recent append follows. */
  static final int HEADER_BYTES = 40;

  /**
   * The size of a <b>frame</b>, which precedes each record with its length and number. An end mark
   * is a frame with a special length, and the number of the next record.
   */
  static final int FRAME_BYTES = Integer.BYTES + Long.BYTES;

  /** In place of a length: the log ends here. */
  static final int END = 0xe5a5a5a5;

  /** In place of a length: the log continues in a newer file. */
  static final int CONTINUED = 0xda5a5a5a;

  /** Keeps each frame within one page and sector, so that it is written whole or not at all. */
  static final int ALIGNMENT = 16;

  static final int FIRST_FRAME = HEADER_BYTES + Long.BYTES;

  private static final int PAGE_BYTES = 4096;

  /** A preallocated file doubles when it is full, but grows by at least and at most these bytes. */
  private static final long MIN_GROWTH = 256 << 10;

  private static final long MAX_GROWTH = 4 << 20;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final FileChannel channel;
  private final RedoCipher cipher;
  private final boolean preallocated;

  /** The position up to which a preallocated file has been written. */
  private long allocated;

  /** The position of the end mark, which the next append replaces with a frame. */
  private long mark = FIRST_FRAME;

  /** The position of the record whose number the header has. */
  private long noted;

  private RedoFile(FileChannel channel, RedoCipher cipher, boolean preallocated) {
    this.preallocated = preallocated;
    this.channel = channel;
    this.cipher = cipher;
  }

  /**
   * Atomically replaces the file with an empty one.
   *
   * @param secret the database's
   * @param next the number of its first record
   * @param preallocated whether to fill the file with zeros in advance. Forcing an append then
   *     changes no metadata, which saves a commit of the file system's journal
   */
  static RedoFile create(Path path, byte[] secret, long next, boolean preallocated)
      throws IOException {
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
    RedoFile file = new RedoFile(channel, cipher, preallocated);
    try {
      ByteBuffer start = ByteBuffer.allocate(FIRST_FRAME + FRAME_BYTES);
      start.putLong(FORM).put(salt).put(proof).position(FIRST_FRAME).put(frame(END, next));
      file.write(start.flip(), 0);
      channel.force(true);
      Files.move(fresh, path, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
    return file;
  }

  /** Owner-only permissions, because the file holds user data, like the database's file. */
  private static FileAttribute<?>[] closedToOthers(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  /** How many bytes follow this many, up to the next frame. */
  static int padding(int bytes) {
    return Math.floorMod(-bytes, ALIGNMENT);
  }

  private static ByteBuffer frame(int length, long number) {
    return ByteBuffer.allocate(FRAME_BYTES).putInt(length).putLong(number).flip();
  }

  private void write(ByteBuffer all, long offset) throws IOException {
    writeFully(all, offset);
    long end = offset + all.limit();
    if (preallocated && end > allocated) {
      long target = end + Math.min(MAX_GROWTH, Math.max(MIN_GROWTH, end));
      // Page by page: the system may cache a larger write as one unit, and force all of it.
      ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
      for (allocated = end; allocated < target; allocated += zeros.limit()) {
        writeFully(zeros.clear().limit(PAGE_BYTES - (int) (allocated % PAGE_BYTES)), allocated);
      }
    }
  }

  private void writeFully(ByteBuffer all, long offset) throws IOException {
    while (all.hasRemaining()) {
      channel.write(all, offset + all.position());
    }
  }

  /** Nothing more may be appended after a failure. */
  void append(long number, byte[] record) throws IOException {
    int length = record.length + RedoCipher.TAG_BYTES;
    int padded = length + padding(FRAME_BYTES + length);
    ByteBuffer body = ByteBuffer.allocate(padded + FRAME_BYTES);
    cipher.encrypt(number, record, body.array(), 0);
    write(body.position(padded).put(frame(END, number + 1)).flip(), mark + FRAME_BYTES);
    write(frame(length, number), mark);
    // The note is free while the header's page is written anyway. Later it slows a sync by a third.
    if (mark < PAGE_BYTES || mark - noted >= PAGE_BYTES) {
      write(ByteBuffer.allocate(Long.BYTES).putLong(number).flip(), HEADER_BYTES);
      noted = mark;
    }
    mark += body.limit();
  }

  /** Notes that a newer file exists, so that its loss is noticed. */
  void continued(long next) throws IOException {
    write(frame(CONTINUED, next), mark);
  }

  /** How much was appended. */
  long bytes() {
    return mark - FIRST_FRAME;
  }

  /** Forces earlier appends to disk. Other appends may continue meanwhile. */
  void force() throws IOException {
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
