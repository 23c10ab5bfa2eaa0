package io.parley.cli;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.text.Durations;
import io.parley.tlog.VerificationException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** The entry point of {@code parley-cli.jar}. */
@Command(
    name = "parley",
    description = "Verifies Parley's receipts, logs and checkpoints.",
    subcommands = {VerifyCommand.class, AuditCommand.class, CommandLine.HelpCommand.class},
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n")
public final class Main {
  final Terminal terminal;

  private Main(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Ends the process with one of the exit codes that {@code --help} lists. */
  public static void main(String[] args) {
    // The JVM's own code for an uncaught error is 1, which here means a failed verification.
    Thread.currentThread()
        .setUncaughtExceptionHandler((thread, e) -> System.exit(report(e, Terminal.system()).code));
    System.exit(run(Terminal.system(), args));
  }

  static int run(Terminal terminal, String... args) {
    CommandLine line = new CommandLine(new Main(terminal));
    Map<String, String> codes = new TreeMap<>();
    for (Exit exit : Exit.values()) {
      codes.put("%2s".formatted(exit.code), exit.meaning);
    }
    Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
        .forEach(command -> command.getCommandSpec().usageMessage().exitCodeList(codes));
    return line.setOut(new PrintWriter(terminal.out(), true, Charset.defaultCharset()))
        .setErr(new PrintWriter(terminal.err(), true, Charset.defaultCharset()))
        .setExpandAtFiles(false)
        .registerConverter(Duration.class, Main::duration)
        .setExecutionExceptionHandler((e, command, parsed) -> report(e, terminal).code)
        .execute(args);
  }

  private static Duration duration(String text) {
    try {
      Duration duration = Durations.parse(text);
      if (duration.isNegative() || duration.compareTo(Duration.ofDays(1)) > 0) {
        throw new TypeConversionException("got %s, want 0s to 1d".formatted(text));
      }
      return duration;
    } catch (DateTimeParseException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }

  private static Exit report(Throwable failure, Terminal terminal) {
    if (failure instanceof CommandException expected) {
      terminal.error("error: " + expected.getMessage());
      return expected.exit;
    }
    if (failure instanceof VerificationException) {
      terminal.error("not proved: " + failure.getMessage());
      return Exit.FAILED;
    }
    failure.printStackTrace(terminal.err());
    return Exit.BUG;
  }

  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"Parley " + Objects.requireNonNullElse(version, "(not packaged)")};
    }
  }
}
