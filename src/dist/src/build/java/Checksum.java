import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Writes the file with which {@code shasum -c} checks a download. */
final class Checksum {
  private Checksum() {}

  /** Takes the download. */
  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path file = Path.of(arguments[0]);
    Files.writeString(Path.of(file + ".sha256"), line(file.getParent(), file));
  }

  /** The file's line in a list that lies in this folder. */
  static String line(Path folder, Path file) throws IOException, NoSuchAlgorithmException {
    return of("SHA-256", file)
        + "  "
        + folder.relativize(file).toString().replace('\\', '/')
        + "\n";
  }

  static String of(String algorithm, Path file) throws IOException, NoSuchAlgorithmException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
  }
}
