package io.parley.cli.support;

import io.parley.text.EncodingException;
import io.parley.text.TextFile;
import io.parley.text.internal.GzipInput;
import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.io.input.ProxyInputStream;

/** Reads and writes the files that the user names. */
public final class UserFiles {
  /** The limit for a file that is read into memory. A receipt with the largest payload fits. */
  private static final int MAX_BYTES = 16 << 20;

  private UserFiles() {}

  /** Also reads pipes, such as {@code /dev/stdin}. */
  public static byte[] bytes(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(in);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  private static byte[] bytes(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new IOException("larger than " + Units.bytes(MAX_BYTES));
    }
    return bytes;
  }

  /** Parses a text file, whatever an editor or a mail program did to the ends of its lines. */
  public static <T> T parse(Path file, Function<String, T> parser) {
    try {
      return parser.apply(text(bytes(file)));
    } catch (EncodingException | IllegalArgumentException e) {
      throw CommandException.file(file, e);
    }
  }

  /** The same for a file that is already open. */
  public static <T> T parse(Path file, InputStream in, Function<String, T> parser) {
    try {
      return parser.apply(text(bytes(in)));
    } catch (IOException | IllegalArgumentException e) {
      throw CommandException.file(file, e);
    }
  }

  /** The same for all of standard input. If it is empty, the error asks for {@code wanted}. */
  public static <T> T parseInput(Terminal terminal, String wanted, Function<String, T> parser) {
    return input(terminal, wanted, bytes -> parser.apply(text(bytes)));
  }

  private static <T> T input(Terminal terminal, String wanted, Decoder<T> decoder) {
    try {
      byte[] bytes = bytes(terminal.in());
      if (TextFile.decode(bytes).isBlank()) {
        throw CommandException.usage("standard input is empty; give " + wanted);
      }
      return decoder.decode(bytes);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandException(Exit.USAGE, "standard input: " + CommandException.reason(e), e);
    }
  }

  /** A text file with its blanks and line breaks, for a payload. */
  public static String verbatim(Path file) {
    try {
      return requireContent(TextFile.decode(bytes(file)));
    } catch (EncodingException | IllegalArgumentException e) {
      throw CommandException.file(file, e);
    }
  }

  /** The same for all of standard input. If it is empty, the error asks for {@code wanted}. */
  public static String verbatimInput(Terminal terminal, String wanted) {
    return input(terminal, wanted, TextFile::decode);
  }

  private interface Decoder<T> {
    T decode(byte[] bytes) throws EncodingException;
  }

  private static String requireContent(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("the file is empty");
    }
    return text;
  }

  private static String text(byte[] bytes) throws EncodingException {
    String text =
        TextFile.decode(bytes).lines().map(TextFile::trim).collect(Collectors.joining("\n"));
    return requireContent(text).stripTrailing() + "\n";
  }

  /**
   * Unlike {@link Files#newInputStream}, the result can tell whether a pipe has bytes available.
   */
  public static FileInputStream open(Path file) throws IOException {
    // This throws the specific exceptions that CommandException.reason puts into words.
    file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
    if (Files.isDirectory(file)) {
      throw new IOException("got a folder, want a file");
    }
    return new FileInputStream(file.toFile());
  }

  /** A password or token. */
  public static String secret(Path file) {
    String secret = parse(file, String::strip);
    if (secret.contains("\n")) {
      throw CommandException.usage(file + ": got several lines, want one");
    }
    return secret;
  }

  /** After a crash, the file has either its old text or the new one. */
  public static void replace(Path file, String text) {
    Path temporary = Path.of(file + ".tmp");
    try {
      Files.writeString(temporary, text);
      try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
        written.force(true);
      }
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  /** Decompresses the input if it is gzip, and fails at its end if that is damaged. */
  public static BufferedInputStream unzipped(InputStream in) throws IOException {
    BufferedInputStream plain = new BufferedInputStream(in);
    GzipInput gzip = GzipInput.of(plain);
    if (gzip == null) {
      return plain;
    }
    return new BufferedInputStream(
        new ProxyInputStream(gzip) {
          @Override
          protected void afterRead(int count) throws IOException {
            if (gzip.fault() != null) {
              throw new IOException(gzip.fault().reason);
            }
          }
        });
  }
}
