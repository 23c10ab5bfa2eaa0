package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Program;
import io.parley.cli.log.AppendCommand;
import io.parley.cli.support.ConnectionOptions;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that a command leaves out the work that would make it slow to start or to end. */
class StartTest extends ViewFixture {
  /** Runs the command, and names the HTTP client's threads that outlive it. */
  static final class Watched {
    private Watched() {}

    public static void main(String[] arguments) {
      Runtime.getRuntime().addShutdownHook(new Thread(Watched::report));
      Main.main(arguments);
    }

    private static void report() {
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        if (HttpClient.class.getModule().equals(thread.getClass().getModule())) {
          try {
            thread.join(20_000);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          if (thread.isAlive()) {
            System.out.println("still running: " + thread.getName());
          }
        }
      }
    }
  }

  @Test
  void aCommandLoadsNoOtherOptionsAndNoTlsAndStopsItsClient() throws Exception {
    cluster.next(VIEW + "/totals", page("", "{'values':{'calls':417}}"));

    String output =
        Program.output(
            folder,
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xlog:class+load:file=loaded",
            "-cp",
            System.getProperty("java.class.path"),
            Watched.class.getName(),
            "totals",
            "usage",
            "--url",
            cluster.url("n1"));

    String loaded = Files.readString(folder.resolve("loaded"));
    assertAll(
        () -> assertTrue(output.contains("417"), output),
        () -> assertTrue(loaded.contains(ConnectionOptions.class.getName()), "its own options"),
        () ->
            assertFalse(
                loaded.contains(AppendCommand.class.getPackageName() + ".CsvOptions"),
                "the options of append"),
        () -> assertFalse(loaded.contains("sun.security.ssl.SSLContextImpl"), "TLS"),
        () -> assertFalse(output.contains("still running"), output));
  }

  @Test
  void summariesGiveTheSameListAsWholeCommands() {
    CommandLine whole = new CommandLine(CommandSpec.create());
    Commands.ALL.forEach(whole::addSubcommand);
    CommandLine brief = new CommandLine(CommandSpec.create());
    Commands.addTo(brief, List.of("--help"));

    assertEquals(whole.getUsageMessage(), brief.getUsageMessage());
    assertEquals(List.of(), brief.getSubcommands().get("totals").getCommandSpec().args());
  }

  @Test
  void helpAndSuggestionsKnowTheOtherCommands() {
    assertEquals(parley("totals --help").expect(0, "--window"), parley("help totals"));
    assertEquals(parley("--help").expect(0, "recompute"), parley("help"));
    parley("totls").expect(2, "Did you mean: parley totals");
  }
}
