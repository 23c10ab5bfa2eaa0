package io.parley.cli;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.HttpClients;
import io.parley.cli.support.Terminal;
import io.parley.text.internal.DurationText;
import io.parley.tlog.VerificationException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code parley-cli.jar}. */
@Command(
    name = "parley",
    description = {
      "Reads, writes, administers and audits Parley.",
      "Set PARLEY_URL, PARLEY_USER and PARLEY_PASSWORD_FILE, or give a command --url, --user and --password-file.%n"
    },
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n")
public final class Main implements Terminal.Owner {
  final Terminal terminal;

  private Main(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  /** Ends the process with one of the exit codes that {@code --help} lists. */
  public static void main(String[] args) {
    // The JVM's own code for an uncaught error is 1, which here means a failed verification.
    Thread.currentThread()
        .setUncaughtExceptionHandler((thread, e) -> System.exit(report(e, Terminal.system()).code));
    int code = run(Terminal.system(), args);
    HttpClients.stopAll();
    System.exit(code);
  }

  static int run(Terminal terminal, String... args) {
    CommandLine line = new CommandLine(new Main(terminal));
    Commands.addTo(line, List.of(args));
    listExitCodes(line, exit -> true);
    line.getSubcommands()
        .forEach((name, command) -> listExitCodes(command, exit -> exit.appliesTo(name)));
    return line.setOut(new PrintWriter(terminal.out(), true, Charset.defaultCharset()))
        .setErr(new PrintWriter(terminal.err(), true, Charset.defaultCharset()))
        // Otherwise picocli would replace an argument that begins with @ by the content of a file.
        .setExpandAtFiles(false)
        .registerConverter(Duration.class, Main::duration)
        .setExecutionStrategy(Main::execute)
        .setExecutionExceptionHandler((e, command, parsed) -> report(e, terminal).code)
        .setParameterExceptionHandler((e, given) -> reportUsage(e, terminal).code)
        .execute(args);
  }

  /**
   * Runs the command, unless picocli has taken a value for a request for help. Picocli reads {@code
   * -high} as {@code -h} with more letters, and ignores all mistakes once help is wanted. A script
   * would take the exit code 0 for a change that was never made.
   */
  private static int execute(ParseResult parsed) {
    List<String> options =
        parsed.originalArgs().stream().takeWhile(one -> !one.equals("--")).toList();
    for (CommandLine command : parsed.asCommandLineList()) {
      if ((command.isUsageHelpRequested() || command.isVersionHelpRequested())
          && options.stream().noneMatch(one -> one.matches("-[hV]+|--(help|version)(=.*)?"))) {
        List<String> taken =
            options.stream().filter(one -> one.matches("(?s)-\\w*[hV].*")).toList();
        throw new ParameterException(
            command,
            "Unknown option: '%s'; put -- before a name or value that begins with a minus sign"
                .formatted(String.join("', '", taken).replaceFirst("(?s)=.*", "")));
      }
    }
    return new RunLast().execute(parsed);
  }

  private static void listExitCodes(CommandLine command, Predicate<Exit> applies) {
    Map<String, String> codes = new TreeMap<>();
    Stream.of(Exit.values())
        .filter(applies)
        .forEach(exit -> codes.put("%2s".formatted(exit.code), exit.meaning));
    command.getCommandSpec().usageMessage().exitCodeList(codes);
    command.getSubcommands().values().forEach(below -> listExitCodes(below, applies));
  }

  private static Exit reportUsage(ParameterException failure, Terminal terminal) {
    CommandLine command = failure.getCommandLine();
    String message = failure.getMessage();
    if (failure instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      // Only the first unknown word is shown, and only up to "=", because the rest may be a
      // password.
      String first = unmatched.getUnmatched().get(0).replaceFirst("(?s)=.*", "");
      if (first.matches("-p.*|--(new-)?password")) {
        message = "a password is never an argument; use a file, the environment or the prompt";
      } else if (first.equals("--strict")) {
        message = "Unknown option: '--strict'; leave it out, because checks are strict by default";
      } else if (unmatched.isUnknownOption()) {
        message =
            "Unknown option: '"
                + first
                + "'"
                + (command.getParent() == null ? "; put options after the command" : "");
      } else if (command.getSubcommands().isEmpty()) {
        message = "too many arguments";
      } else {
        message = "Unknown command: '" + first + "'";
      }
    }
    terminal.error("error: " + message);
    boolean suggested = UnmatchedArgumentException.printSuggestions(failure, command.getErr());
    if (command.getParent() == null && !suggested) {
      command.usage(command.getErr());
    } else {
      terminal.error("Usage: " + command.getHelp().synopsis(0).strip().replaceAll("\\s+", " "));
      terminal.error("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
    }
    return Exit.USAGE;
  }

  private static Duration duration(String text) {
    try {
      Duration duration = DurationText.parse(text, DurationText.TIMEOUT).longest();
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
      expected.details().forEach(terminal::error);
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
