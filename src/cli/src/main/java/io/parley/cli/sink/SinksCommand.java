package io.parley.cli.sink;

import io.parley.cli.group.ParkedChange;
import io.parley.cli.group.ParkedCommand;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.StoredDefinitions;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists sinks, and shows or operates one. */
@Command(
    name = "sinks",
    description = "Lists and manages the sinks that deliver entries to webhooks and SQL tables.",
    subcommands = {
      SinksCommand.ListAll.class,
      SinksCommand.Show.class,
      DefineSink.class,
      SinksCommand.TestDelivery.class,
      CheckSink.class,
      SinksCommand.Pause.class,
      SinksCommand.Resume.class,
      SinksCommand.Rewind.class,
      SinksCommand.Park.class,
      ParkedCommand.ListAll.class,
      ParkedChange.Replay.class,
      ParkedChange.Discard.class,
      SinksCommand.Delete.class
    })
public final class SinksCommand extends SinkList implements ParkedCommand.Owner {
  @Override
  public String kind() {
    return "sink";
  }

  @Override
  public long countParked(Fields sink) {
    return sink.number("parked");
  }

  @Command(name = "list", description = "Lists sinks (the default).")
  static final class ListAll extends SinkList {}

  @Command(name = "show", description = "Shows a sink's state, lag, last error and definition.")
  static final class Show extends OneSink {
    @Option(
        names = "--definition",
        description = "Print only the definition, as sinks define reads it.")
    boolean onlyDefinition;

    @Override
    protected Exit run() {
      Fields sink = api().get(path());
      if (onlyDefinition) {
        print(StoredDefinitions.of(sink), () -> showDefinition(sink));
      } else {
        print(sink, () -> show(sink));
      }
      return Exit.OK;
    }

    private void show(Fields sink) {
      SinkTables.facts(sink).print(terminal());
      if (sink.has("definition")) {
        terminal().print("");
        showDefinition(sink);
      }
    }

    private void showDefinition(Fields sink) {
      StoredDefinitions.print(sink.object("definition"), terminal());
    }
  }

  @Command(
      name = "test",
      description = {
        "Sends one sample entry from this node, and exits with 1 if that fails.",
        "In a table, the row is rolled back. A test may take two minutes.%n"
      })
  static final class TestDelivery extends OneSink {
    /** The node waits this long, a little more than the longest timeout of a webhook. */
    private static final Duration LONGEST = Duration.ofSeconds(150);

    @Override
    protected Exit run() {
      Fields result = post("test", LONGEST);
      boolean ok = result.flag("ok");
      print(
          result,
          "%s after %s ms: %s"
              .formatted(
                  ok ? "Passed" : "Failed",
                  Units.number(result.number("millis")),
                  result.text("message")));
      return ok ? Exit.OK : Exit.FAILED;
    }
  }

  @Command(name = "pause", description = "Stops delivering. Retention still waits for the sink.")
  static final class Pause extends OneSink {
    @Override
    protected Exit run() {
      print(post("pause", Duration.ZERO), "Paused the sink " + name);
      return Exit.OK;
    }
  }

  @Command(name = "resume", description = "Continues a paused sink, or retries a failing one now.")
  static final class Resume extends OneSink {
    @Override
    protected Exit run() {
      print(post("resume", Duration.ZERO), "Resumed the sink " + name);
      return Exit.OK;
    }
  }

  @Command(
      name = "rewind",
      description = {
        "Continues from another point in the log.",
        "A webhook gets the entries from there on again, and a table keeps each entry once. Earlier entries that are not delivered yet are skipped, and the sink shows their number until a rewind includes them.%n"
      })
  static final class Rewind extends OneSink {
    @Parameters(index = "1", paramLabel = "START", description = "One of " + Start.HELP + ".")
    String start = "";

    @Override
    protected Exit run() {
      Fields body = Fields.of("start", Start.parse("START", start));
      // A second rewind would deliver entries once more, or skip further ones.
      Fields sink = api().postOnce(path() + "/rewind", body);
      print(
          sink,
          "Rewound the sink %s to %s%s"
              .formatted(
                  name,
                  sink.has("start") ? Units.time(sink.text("start")) : "the beginning",
                  SinkTables.ifPaused(sink)));
      if (sink.has("skipped")) {
        warn(
            "the sink has skipped %s; rewind it to that time to deliver them"
                .formatted(SinkTables.skipped(sink)));
      }
      return Exit.OK;
    }
  }

  @Command(
      name = "park",
      description = "Sets aside the entry at which a sink has stopped, so that it can go on.")
  static final class Park extends OneSink {
    @Parameters(index = "1", paramLabel = "ENTRY", description = "As the command show names it.")
    String entry = "";

    @Override
    protected Exit run() {
      Fields sink = api().get(path());
      Fields stopped = sink.object("stoppedAt");
      if (!sink.has("stoppedAt")
          || !(entry.equals(EntryName.textOf(stopped)) || entry.equals(stopped.text("ref")))) {
        throw new CommandException(
            Exit.REFUSED,
            "the sink %s has stopped at %s, and not at %s; see parley sinks show"
                .formatted(
                    name, sink.has("stoppedAt") ? SinkTables.stoppedAt(sink) : "no entry", entry));
      }
      Fields after = api().postOnce(path() + "/parked", Fields.of("ref", stopped.text("ref")));
      print(
          after,
          "Asked the sink to park " + SinkTables.stoppedAt(sink) + SinkTables.ifPaused(after));
      return Exit.OK;
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Deletes a sink with its cursor and parked entries. Its table stays.")
  static final class Delete extends OneSink {
    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      confirm.send(terminal(), path(), api()::delete);
      print(Fields.of("name", name), "Deleted the sink " + name);
      return Exit.OK;
    }
  }
}
