package io.parley.kafka;

import io.parley.app.statement.ProducerProgress;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.crdt.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.RetriableException;

/** The commands of {@code parley-kafka.jar}. They have the exit codes of {@code parley}. */
public final class Main {
  private static final String USAGE =
      """
      Usage: java -jar parley-kafka.jar SETTINGS [COMMAND] [NAME=VALUE...]

      Without a command, it copies or rolls up Kafka's records until it is stopped.
      NAME=VALUE overrides a setting of the file.

        view [PERIOD]   Prints the view to define over the roll-ups.
        status          Shows the lag, the counts, and until when the stream is complete.
        wait [PERIOD]   Waits until Parley has all that is in Kafka now. A period must have ended.
        resend TIME     Sends again from a time or from "earliest", after a restore of Parley.
        accept          Lets the program go on after a change that has stopped it.
      """;

  private final Terminal terminal;
  private final Settings settings;

  private Main(Terminal terminal, Settings settings) {
    this.terminal = terminal;
    this.settings = settings;
  }

  public static void main(String[] arguments) throws IOException {
    if (System.getProperty("java.util.logging.config.file") == null) {
      try (InputStream config = Main.class.getResourceAsStream("logging.properties")) {
        LogManager.getLogManager().readConfiguration(config);
      }
    }
    System.exit(run(Terminal.system(), List.of(arguments)).code);
  }

  static Exit run(Terminal terminal, List<String> arguments) {
    if (arguments.isEmpty() || arguments.contains("--help") || arguments.contains("-h")) {
      USAGE.lines().forEach(terminal::print);
      return arguments.isEmpty() ? Exit.USAGE : Exit.OK;
    }
    List<String> words = arguments.stream().skip(1).filter(one -> !one.contains("=")).toList();
    List<String> overrides = arguments.stream().skip(1).filter(one -> one.contains("=")).toList();
    try {
      if (!String.join(" ", words).matches("|status|accept|(view|wait)( \\S+)?|resend \\S+")) {
        throw CommandException.usage(
            "got %s after the settings file, want a command that --help lists".formatted(words));
      }
      new Main(terminal, new Settings(Path.of(arguments.get(0)), overrides))
          .call(words.isEmpty() ? "" : words.get(0), words.stream().skip(1).findFirst());
      return Exit.OK;
    } catch (CommandException
        | CompletionException
        | KafkaException
        | InvalidInputException
        | ParleyApi.UnavailableException e) {
      return report(terminal, e);
    }
  }

  private static Exit report(Terminal terminal, Throwable failure) {
    List<String> messages = new ArrayList<>();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CommandException
          || cause instanceof ConfigException
          || cause instanceof InvalidInputException) {
        terminal.error("error: " + cause.getMessage());
        return cause instanceof CommandException expected ? expected.exit : Exit.USAGE;
      }
      if (!(cause instanceof CompletionException)) {
        messages.add(Objects.toString(cause.getMessage(), cause.toString()));
      }
    }
    terminal.error("error: " + String.join(": ", messages));
    return Exit.UNAVAILABLE;
  }

  private void call(String command, Optional<String> argument) {
    if (command.equals("view")) {
      ViewDefinition latest = latestView();
      ViewDefinition view =
          argument
              .map(name -> settings.views.floorEntry(period(name).name()).getValue())
              .orElse(latest);
      terminal.json(RollUpView.of(view, settings.stream).toString());
      RollUpView.notes(view).forEach(terminal::warn);
      return;
    }
    ParleyApi parley = new ParleyApi(settings);
    try (Broker broker = new Broker(settings)) {
      switch (command) {
        case "status" -> Status.of(settings, broker).lines(settings).forEach(terminal::print);
        case "wait" -> await(broker, parley, argument);
        case "resend" -> resend(broker, argument.orElseThrow());
        case "accept" -> {
          List<String> changes = new Binding(settings, broker, parley).renew(true);
          terminal.print(
              changes.isEmpty()
                  ? "Nothing has changed"
                  : "Accepted: " + String.join("; ", changes));
        }
        default -> serve(new Service(settings, broker, parley));
      }
    }
  }

  private ViewDefinition latestView() {
    if (!settings.rollsUp()) {
      throw CommandException.usage("parley.view is not set, so there is no view or period");
    }
    return settings.views.lastEntry().getValue();
  }

  private Period period(String name) {
    if (latestView().period() == null) {
      throw CommandException.usage("the view has no period");
    }
    return latestView().periodNamed(name);
  }

  private static void serve(Service service) {
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  service.stop();
                  closed.completeOnTimeout(false, 25, TimeUnit.SECONDS).join();
                }));
    try {
      service.run();
    } finally {
      closed.complete(true);
    }
  }

  private void await(Broker broker, ParleyApi parley, Optional<String> period) {
    Instant now = Instant.now();
    Instant end = period.map(name -> EventTime.instant(period(name).end())).orElse(now);
    if (end.isAfter(now)) {
      throw new CommandException(
          Exit.NOT_READY,
          "%s ends at %s. To wait for the events so far, leave the period out"
              .formatted(period.orElseThrow(), end));
    }
    if (settings.rollsUp() && settings.flush.toSeconds() > 30) {
      long flush = settings.flush.toMillis();
      terminal.error(
          "The next flush is at "
              + now.truncatedTo(ChronoUnit.MILLIS).plusMillis(flush - now.toEpochMilli() % flush));
    }
    for (int seconds = 1; ; seconds++) {
      String state;
      try {
        Status status = Status.of(settings, broker);
        if (status.until() > now.toEpochMilli()) {
          // A closing may follow at once, and must not warn of an older report.
          parley.put(ProducerProgress.registerOf(settings.stream), status.json(settings));
          status.lines(settings).forEach(terminal::print);
          return;
        }
        state = String.join(", ", status.lines(settings));
      } catch (RetriableException | ParleyApi.UnavailableException e) {
        state = e.getMessage();
      }
      if (seconds % 30 == 0) {
        terminal.error("Waiting for the running instances: " + state);
      }
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
  }

  private void resend(Broker broker, String time) {
    OffsetSpec from;
    try {
      from =
          time.equals("earliest")
              ? OffsetSpec.earliest()
              : OffsetSpec.forTimestamp(Instant.parse(time).toEpochMilli());
    } catch (DateTimeException e) {
      throw new CommandException(
          Exit.USAGE,
          "TIME: got %s, want earliest, or one such as 2027-01-31T12:00:00Z".formatted(time),
          e);
    }
    Map<TopicPartition, Long> offsets =
        broker.positions(settings.senderGroup(), settings.sentTopics());
    // A partition without a later record gives -1, and no position may move forwards.
    broker
        .offsets(settings.sentTopics(), from)
        .forEach(
            (partition, offset) ->
                offsets.merge(
                    partition,
                    offset,
                    (position, found) -> found < 0 ? position : Math.min(position, found)));
    broker.move(settings.senderGroup(), offsets);
    terminal.print("The next start sends again from " + time);
  }
}
