package io.parley.cli.support;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a download that goes to standard output unless a file is named. */
public final class OutputOptions {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Save it in this file, which gets its name only once it is complete.")
  public @Nullable Path path;

  @Option(names = "--force", description = "Replace the file if it exists.")
  boolean force;

  /** A file that another option names, and that {@code --force} replaces too. */
  public OutputFile named(Path file) {
    return new OutputFile(file, force);
  }

  /** Empty for standard output. */
  public Optional<OutputFile> file() {
    return Optional.ofNullable(path)
        .filter(named -> !named.toString().equals("-"))
        .map(named -> new OutputFile(named, force));
  }
}
