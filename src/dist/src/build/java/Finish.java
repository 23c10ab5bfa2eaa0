import io.parley.run.dist.Sbom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.Stream;

/** Completes the distribution's folder with what can be written only once its files are there. */
final class Finish {
  private Finish() {}

  /** Takes the distribution's folder and its version. */
  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path home = Path.of(arguments[0]);
    // The sources' "src/example" is the distribution's "starter".
    replace(home.resolve("starter/README.md"), "../docs/", "../src/docs/");
    for (Path page : files(home.resolve("src/docs"))) {
      if (page.toString().endsWith(".md")) {
        replace(page, "../example/", "../../starter/");
      }
    }
    for (Path file : files(home.resolve("repository"))) {
      Files.writeString(Path.of(file + ".sha1"), Checksum.of("SHA-1", file) + "\n");
    }
    Sbom.main(arguments);
    StringBuilder sums = new StringBuilder();
    for (Path file : files(home)) {
      sums.append(Checksum.line(home, file));
    }
    Files.writeString(home.resolve("SHA256SUMS"), sums);
  }

  private static void replace(Path file, String from, String to) throws IOException {
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
