package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.persistence.h2.BackupFolder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The files of a full backup and its increments. Part 0 is {@code NAME.full}, and part 7 is {@code
 * NAME.increments/000007}.
 *
 * <p>A part has a line with the format, 16 bytes that identify the key, a random IV, a ZIP archive,
 * its time, and an HMAC-SHA256 of its number and all of that. With a passphrase, the archive is
 * encrypted with AES-CTR, and both keys come from PBKDF2. Otherwise the HMAC's key comes from the
 * name alone, and detects only accidents. {@link #verify} a part before you {@link #read} it.
 */
final class Chain {
  static final String FULL = ".full";
  private static final byte[] FORMAT = "parley-backup 1\n".getBytes(UTF_8);

  /** The bytes of an AES block, which is the length of both the IV and the key's id. */
  private static final int BLOCK = 16;

  private static final int HEADER = FORMAT.length + 2 * BLOCK;

  /** The bytes after the archive: the part's time in milliseconds, and the HMAC. */
  static final int TRAILER = Long.BYTES + Hash.SIZE;

  private static final int BUFFER = 1 << 16;

  /** The rounds of PBKDF2. Existing backups can be decrypted only with the same number. */
  private static final int ITERATIONS = 600_000;

  private static final long FAT32_LIMIT = 1L << 32;

  /** What a part's header says about its key. */
  enum Key {
    /** The part has this chain's passphrase, or neither has one. */
    FITS,
    /** This chain has a passphrase, and the part has none. */
    PLAIN,
    /** The part has another passphrase. */
    OTHER,
    /** The file is missing or unreadable, or does not begin with the header of this format. */
    UNREADABLE
  }

  /** Fills a part, and returns the time up to which it has all writes. */
  interface Content {
    Instant writeTo(ZipOutputStream out) throws IOException;
  }

  final String name;
  private final Path full;
  private final boolean encrypted;
  private final byte[] secret;

  /**
   * Derives the chain's keys without opening a file. The passphrase is empty for an unencrypted
   * chain. The file's name is the salt, so a renamed backup no longer verifies.
   */
  Chain(Path full, String passphrase) {
    this.full = full;
    this.name = String.valueOf(full.getFileName());
    this.encrypted = !passphrase.isEmpty();
    byte[] salt = name.getBytes(UTF_8);
    try {
      this.secret =
          !encrypted
              ? salt
              : SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                  .generateSecret(
                      new PBEKeySpec(
                          Normalizer.normalize(passphrase, Normalizer.Form.NFC).toCharArray(),
                          salt,
                          ITERATIONS,
                          256))
                  .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  Path file(long part) {
    return part == 0
        ? full
        : BackupFolder.increments(full).resolve(String.format(Locale.ROOT, "%06d", part));
  }

  /** The highest number among the files. */
  long lastPart() {
    return Stream.ofNullable(BackupFolder.increments(full).toFile().list())
        .flatMap(Stream::of)
        .filter(one -> one.matches("\\d{6,18}"))
        .mapToLong(Long::parseLong)
        .max()
        .orElse(0);
  }

  private byte[] key(String purpose) {
    return Hash.sha256(secret, purpose.getBytes(UTF_8)).bytes();
  }

  private byte[] keyId() {
    return encrypted ? Arrays.copyOf(key("id"), BLOCK) : new byte[BLOCK];
  }

  /**
   * Says which key a part was written with. An id that matches in half of its bytes counts, so that
   * a damaged header is not mistaken for another passphrase.
   */
  Key keyOf(long part) {
    try (InputStream in = Files.newInputStream(file(part))) {
      if (Files.size(file(part)) < HEADER || !Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
        return Key.UNREADABLE;
      }
      byte[] id = in.readNBytes(BLOCK);
      if (resembles(id, keyId())) {
        return Key.FITS;
      }
      return resembles(id, new byte[BLOCK]) ? Key.PLAIN : Key.OTHER;
    } catch (IOException e) {
      return Key.UNREADABLE;
    }
  }

  private static boolean resembles(byte[] one, byte[] other) {
    return IntStream.range(0, BLOCK).filter(i -> one[i] == other[i]).count() >= BLOCK / 2;
  }

  /** The time that a part claims, which only {@link #verify} proves. */
  Optional<Instant> claimedTime(long part) {
    try (var file = new RandomAccessFile(file(part).toFile(), "r")) {
      file.seek(file.length() - TRAILER);
      return Optional.of(Instant.ofEpochMilli(file.readLong()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns a MAC whose key depends on the part's number, so that parts cannot be swapped. */
  private Mac mac(long part) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key("part " + part), "HmacSHA256"));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the cipher for both directions, because in CTR mode they are the same operation. */
  private Cipher cipher(byte[] iv) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(key("content"), "AES"), new IvParameterSpec(iv));
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Writes a part to a temporary file, which the caller renames to {@link #file} when it is
   * complete. {@code progress} runs before each write to the file, and may throw to cancel.
   */
  void write(Path target, long part, Content content, Runnable progress) throws IOException {
    byte[] iv = new byte[BLOCK];
    new SecureRandom().nextBytes(iv);
    Mac mac = mac(part);
    try (OutputStream file = Files.newOutputStream(target)) {
      // This stream feeds the MAC. It overrides only the write of arrays, so nothing may write
      // single bytes to it.
      OutputStream signed =
          new FilterOutputStream(file) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
              progress.run();
              mac.update(bytes, from, length);
              out.write(bytes, from, length);
            }

            @Override
            public void close() { // The file must stay open for the trailer when the ZIP is closed.
            }
          };
      signed.write(ByteBuffer.allocate(HEADER).put(FORMAT).put(keyId()).put(iv).array());
      Instant time;
      try (var zip =
          new ZipOutputStream(
              new BufferedOutputStream(
                  encrypted ? new CipherOutputStream(signed, cipher(iv)) : signed, BUFFER))) {
        // Compressing increments would take processor time from the writes that they follow.
        zip.setLevel(part == 0 ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        time = content.writeTo(zip);
      }
      signed.write(ByteBuffer.allocate(Long.BYTES).putLong(time.toEpochMilli()).array());
      file.write(mac.doFinal());
    } catch (IOException e) {
      // A write that fails just below 4 GiB has most likely met the limit of FAT32.
      long size = target.toFile().length();
      if (size <= FAT32_LIMIT && size >= FAT32_LIMIT - 2 * BUFFER) {
        throw new IOException(
            "the disk of %s takes no file above 4 GiB, which is the limit of FAT32. Use a disk with exFAT or ext4"
                .formatted(full.resolveSibling("")),
            e);
      }
      throw e;
    }
  }

  /** Checks every byte of a part, and returns its time. The exception names the file. */
  Instant verify(Path file, long part, FileReads reads, LongConsumer progress) throws IOException {
    PartCheck check = check(file, part, reads);
    while (check.time().isEmpty()) {
      progress.accept(check.advance());
    }
    return check.time().orElseThrow();
  }

  PartCheck check(Path file, long part, FileReads reads) {
    return new PartCheck(file, mac(part), reads);
  }

  ZipInputStream read(long part, LongConsumer progress) throws IOException {
    InputStream in = new BufferedInputStream(counted(file(part), progress), BUFFER);
    if (!Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
      in.close();
      throw new IOException(file(part) + " is from a newer release; upgrade Parley");
    }
    in.skipNBytes(BLOCK); // the key's id
    byte[] iv = in.readNBytes(BLOCK);
    return new ZipInputStream(encrypted ? new CipherInputStream(in, cipher(iv)) : in);
  }

  private static InputStream counted(Path file, LongConsumer progress) throws IOException {
    return new FilterInputStream(Files.newInputStream(file)) {
      @Override
      public int read(byte[] bytes, int from, int length) throws IOException {
        int count = in.read(bytes, from, length);
        progress.accept(Math.max(0, count));
        return count;
      }
    };
  }
}
