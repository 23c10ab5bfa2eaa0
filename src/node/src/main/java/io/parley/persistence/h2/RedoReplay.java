package io.parley.persistence.h2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads each {@link RedoFile} in order, and passes on the records that continue the database
 * without a gap. It reads past damage where it can: the database may already have that record.
 */
final class RedoReplay {
  /** "Parley1\n": the earlier format, without padding or an end mark. */
  private static final long UNMARKED_FORM = 0x5061726c6579310aL;

  /** Larger than any commit. A greater length means a corrupt record. */
  private static final int MAX_RECORD_BYTES = 256 << 20;

  /** More than the records of a file, and so few numbers that encrypted bytes hardly hit one. */
  private static final long MAX_RECORDS = 1 << 24;

  private final byte[] secret;
  private final Consumer<byte[]> reader;
  private long last;
  private boolean ended;
  private boolean torn;
  private @Nullable String damage;

  /**
   * Prepares a replay.
   *
   * @param secret the database's secret, which decrypts its records
   * @param after the database's last commit
   * @param reader applies each record; an exception from it ends the replay
   */
  RedoReplay(byte[] secret, long after, Consumer<byte[]> reader) {
    this.secret = secret;
    this.last = after;
    this.reader = reader;
  }

  /** The first damage found. */
  Optional<String> damage() {
    return Optional.ofNullable(damage);
  }

  /**
   * Whether the log was read to its end. It is false if there was no file, or if the last one says
   * that it is continued in a newer one.
   */
  boolean ended() {
    return ended;
  }

  /** Whether the last append is incomplete, as after a power cut. It was then not acknowledged. */
  boolean torn() {
    return torn;
  }

  void read(Path path) throws IOException {
    ended = true;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
      long form = in.readLong();
      if (form != RedoFile.FORM && form != UNMARKED_FORM) {
        damaged(path, "has a damaged header, or an unknown format");
      }
      RedoCipher cipher = new RedoCipher(secret, in.readNBytes(RedoCipher.SALT_BYTES));
      byte[] proof = cipher.proof();
      if (!Arrays.equals(in.readNBytes(proof.length), proof)) {
        damaged(path, "has a damaged header, or belongs to another database");
      }
      if (form == UNMARKED_FORM) {
        readUnmarked(path, in, cipher);
      } else {
        readMarked(path, in, cipher);
      }
    } catch (EOFException e) {
      cutOff(path);
    }
  }

  private void readMarked(Path path, DataInputStream in, RedoCipher cipher) throws IOException {
    long noted = in.readLong();
    long at = RedoFile.FIRST_FRAME;
    // The number that the frame at this position should have. It is unknown for the first.
    long next = last + 1;
    try {
      while (true) {
        int length = in.readInt();
        long number = in.readLong();
        if (length == RedoFile.END || length == RedoFile.CONTINUED) {
          ended = length == RedoFile.END;
          checkGap(path, number);
          return;
        }
        Optional<byte[]> record = Optional.empty();
        if (isValid(length)) {
          next = at == RedoFile.FIRST_FRAME ? Math.min(next, number) : next;
          record = cipher.decrypt(number, in.readNBytes(length));
        }
        if (record.isEmpty() && noted <= next && !isFollowed(path, at, next)) {
          torn = true;
          return;
        }
        if (!checkLength(path, length)) {
          return;
        }
        accept(path, number, record);
        int padding = RedoFile.padding(RedoFile.FRAME_BYTES + length);
        at += RedoFile.FRAME_BYTES + length + padding;
        next++;
        in.skipNBytes(padding);
      }
    } catch (EOFException e) {
      if (noted <= next) {
        torn = true;
      } else {
        cutOff(path);
      }
    }
  }

  /**
   * Whether another append has followed that of a bad record, which therefore was complete. Its
   * length cannot be trusted, so this looks at every place where a frame can be. The record's own
   * append has left an end mark with the next number, and only a later one leaves a higher number.
   */
  private static boolean isFollowed(Path path, long at, long number) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(path))) {
      in.skipNBytes(Math.min(Files.size(path), at + RedoFile.ALIGNMENT));
      byte[] frame = new byte[RedoFile.ALIGNMENT];
      while (in.readNBytes(frame, 0, frame.length) >= RedoFile.FRAME_BYTES) {
        long found = ByteBuffer.wrap(frame).getLong(Integer.BYTES);
        if (found > number + 1 && found < number + MAX_RECORDS) {
          return true;
        }
      }
      return false;
    }
  }

  private void readUnmarked(Path path, DataInputStream in, RedoCipher cipher) throws IOException {
    while (true) {
      ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(RedoFile.FRAME_BYTES));
      if (frame.remaining() < RedoFile.FRAME_BYTES) {
        torn |= frame.hasRemaining();
        return;
      }
      int length = frame.getInt();
      long number = frame.getLong();
      if (!checkLength(path, length)) {
        return;
      }
      byte[] encrypted = in.readNBytes(length);
      if (encrypted.length < length) {
        torn = true;
        if (holdsWholeRecord(encrypted, number, cipher)) {
          damagedRecord(path);
        }
        return;
      }
      accept(path, number, cipher.decrypt(number, encrypted));
    }
  }

  /**
   * Tells a damaged length from a write that was cut short, when a file ends within a record. The
   * length is damaged if the remaining bytes hold the next record's number, or decrypt as this
   * record. The strings serve only to search for bytes.
   */
  private static boolean holdsWholeRecord(byte[] rest, long number, RedoCipher cipher) {
    byte[] next = ByteBuffer.allocate(Long.BYTES).putLong(number + 1).array();
    return new String(rest, ISO_8859_1).contains(new String(next, ISO_8859_1))
        || cipher.decrypt(number, rest).isPresent();
  }

  private static boolean isValid(int length) {
    return length >= RedoCipher.TAG_BYTES && length <= MAX_RECORD_BYTES;
  }

  private boolean checkLength(Path path, int length) {
    boolean valid = isValid(length);
    if (!valid) {
      damagedRecord(path);
    }
    return valid;
  }

  private void accept(Path path, long number, Optional<byte[]> record) {
    if (record.isEmpty()) {
      damagedRecord(path);
    } else if (number == last + 1) {
      reader.accept(record.get());
      last = number;
    } else {
      checkGap(path, number);
    }
  }

  private void checkGap(Path path, long number) {
    if (number > last + 1) {
      damaged(
          path,
          "follows commit %d, but the database ends with %d: it is an older copy, or a file is missing"
              .formatted(number - 1, last));
    }
  }

  private void cutOff(Path path) {
    damaged(path, "is cut off after commit " + last);
  }

  private void damagedRecord(Path path) {
    damaged(path, "has a damaged record");
  }

  private void damaged(Path path, String how) {
    if (damage == null) {
      damage = path + " " + how;
    }
  }
}
