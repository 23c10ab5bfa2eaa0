package io.parley.cli.site;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.DefinitionFile;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The rules of a site or a template as options. The node checks the values. */
final class RuleOptions {
  @Option(
      names = "--up",
      paramLabel = "STREAM",
      split = ",",
      description =
          "The site sends these streams, given as names or patterns. In all rules, {site} stands for its name.")
  List<String> up = new ArrayList<>();

  @Option(
      names = "--down",
      paramLabel = "STREAM",
      split = ",",
      description = "The site receives these streams.")
  List<String> down = new ArrayList<>();

  @Option(
      names = "--registers",
      paramLabel = "PREFIX",
      split = ",",
      description = "The site receives the registers whose names have these prefixes.")
  List<String> registers = new ArrayList<>();

  @Option(
      names = "--quota",
      paramLabel = "SIZE",
      description = "How much the site may send in a day (default: 1GiB).")
  @Nullable String quota;

  @Option(
      names = "--no-erasures",
      description = "Erasures at the site do not reach the copies at headquarters.")
  boolean noErasures;

  @Option(names = "--corrections", description = "The site may correct the entries that it sends.")
  boolean corrections;

  /** Returns JSON from the options, the file or standard input. */
  String definition(@Nullable Path file, Terminal terminal) {
    if (!anyGiven()) {
      return DefinitionFile.read(
          Objects.requireNonNullElse(file, DefinitionFile.STANDARD_INPUT),
          terminal,
          "--up",
          "--down",
          "--registers");
    }
    refuse(file != null, "give the definition either as a file or as options");
    refuse(
        !selectsData(),
        "give --up, --down or --registers too, because the whole definition is replaced");
    Fields upRules =
        Fields.of("streams", up)
            .with("erasures", noErasures ? false : null)
            .with("corrections", corrections ? true : null);
    return Fields.of("up", upRules, "down", Fields.of("streams", down, "registers", registers))
        .with("quota", quota == null ? null : Map.of("bytesPerDay", bytes(quota)))
        .toString();
  }

  boolean anyGiven() {
    return selectsData() || quota != null || noErasures || corrections;
  }

  private boolean selectsData() {
    return !up.isEmpty() || !down.isEmpty() || !registers.isEmpty();
  }

  private static BigInteger bytes(String size) {
    return Units.parseBytes(size)
        .filter(bytes -> bytes.signum() > 0)
        .orElseThrow(
            () ->
                CommandException.usage(
                    "--quota: got \"%s\", want a size above 0, such as 500MB or 2GB"
                        .formatted(size)));
  }
}
