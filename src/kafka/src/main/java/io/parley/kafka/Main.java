package io.parley.kafka;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogManager;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;

/** The commands of {@code parley-kafka.jar}. They have the exit codes of {@code parley}. */
public final class Main {
  private static final String USAGE =
      """
      Usage: java -jar parley-kafka.jar SETTINGS [COMMAND] [NAME=VALUE...]

      Without a command, it copies or rolls up Kafka's records until it is stopped.
      NAME=VALUE overrides a setting of the file.

        view [PERIOD]   Prints the view to define over the roll-ups.
        status          Shows the lag, the counts, until when the stream is complete, and what holds it up.
        wait [PERIOD]   Waits until Parley has all that is in Kafka now, and counts the dead letters.
                        A period must have ended. With --strict, dead letters give the exit code 1.
        retry TOPIC     Sends the dead letters that can be read now to one of parley.topics. Each counts once.
        resend TIME     Sends again what Parley got after a time, or all with "earliest", after a restore.
        accept          Lets the program go on after a change that has stopped it.
                        It also accepts the dead letters that have no placeholder.
      """;

  private static final String STRICT = "--strict";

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
      // The pattern is the grammar of USAGE. Its first, empty alternative is the call without a
      // command.
      if (!String.join(" ", words)
          .matches(
              "|status|accept|view( [^- ]\\S*)?|wait( --strict)?( [^- ]\\S*)?( --strict)?|(resend|retry) (?!--)\\S+")) {
        throw CommandException.usage(
            "got %s after the settings file, want a command that --help lists".formatted(words));
      }
      new Main(terminal, new Settings(Path.of(arguments.get(0)), overrides))
          .call(
              words.isEmpty() ? "" : words.get(0),
              words.stream().skip(1).filter(one -> !one.equals(STRICT)).findFirst(),
              words.contains(STRICT));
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

  private void call(String command, Optional<String> argument, boolean strict) {
    if (command.equals("view")) {
      ViewDefinition latest = latestView();
      ViewDefinition view =
          argument
              .map(name -> settings.views.floorEntry(settings.period(name).name()).getValue())
              .orElse(latest);
      terminal.json(RollUpView.of(view, settings.stream).toString());
      RollUpView.notes(view).forEach(terminal::warn);
      return;
    }
    ParleyApi parley = new ParleyApi(settings);
    try (Broker broker = new Broker(settings)) {
      switch (command) {
        case "status" -> {
          Status status = Status.of(settings, broker);
          status.explained(settings, broker, parley).forEach(terminal::print);
          status.warnings().forEach(terminal::warn);
        }
        case "wait" -> new WaitCommand(terminal, settings, broker, parley).run(argument, strict);
        case "retry" -> retry(broker, argument.orElseThrow());
        case "resend" -> resend(broker, argument.orElseThrow());
        case "accept" -> {
          Binding binding = new Binding(settings, broker, parley);
          List<String> changes = new ArrayList<>(binding.renew(true));
          if (Status.of(settings, broker).acceptDeadLetters(settings, parley)) {
            changes.add("the totals lack the unmended dead letters that have no placeholder");
          }
          binding.warnings.forEach(terminal::warn);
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
      throw CommandException.usage("parley.view is not set, so there is no view");
    }
    return settings.views.lastEntry().getValue();
  }

  /**
   * Runs the service until it fails or the JVM is told to end. The shutdown hook then holds the JVM
   * for up to 25 seconds, which covers the 20 that {@link RollUpJob#close} may take.
   */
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

  private void retry(Broker broker, String topic) {
    if (!settings.topics.contains(topic)) {
      throw CommandException.usage(
          "TOPIC: got %s, want one of parley.topics. Add one for this purpose if other programs read them"
              .formatted(topic));
    }
    var ends = broker.offsets(List.of(settings.deadLetters()), OffsetSpec.latest());
    Map<String, Object> config = settings.kafka("producer.");
    config.remove("transactional.id");
    try (var consumer = Clients.reader(settings, "earliest");
        var producer = new Clients().getProducer(config)) {
      DeadLetters.Retried done = new DeadLetters(consumer, ends).retry(settings, producer, topic);
      terminal.print("sent again: " + done.sent());
      terminal.print("still unreadable or in conflict: " + done.left());
    }
  }

  /**
   * Moves the sender's offsets back to where they were at a time, according to the {@link Marks}.
   * The next start then sends the later records again.
   */
  private void resend(Broker broker, String time) {
    long millis;
    try {
      millis = time.equals("earliest") ? 0 : Instant.parse(time).toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw new CommandException(
          Exit.USAGE,
          "TIME: got %s, want earliest, or one such as 2027-01-31T12:00:00Z".formatted(time),
          e);
    }
    Map<TopicPartition, OffsetAndMetadata> committed = broker.committed(settings.senderGroup());
    Map<TopicPartition, Long> offsets =
        broker.positions(settings.senderGroup(), settings.sentTopics());
    broker
        .offsets(settings.sentTopics(), OffsetSpec.earliest())
        .forEach(
            (partition, first) -> {
              Marks marks = Progress.of(committed.get(partition)).notesAt(millis).marks();
              long from = marks.sentBefore(millis).orElse(first);
              if (millis > 0 && !settings.rollsUp() && marks.sentBefore(millis).isEmpty()) {
                terminal.warn(
                    "it is unknown how far %s was sent at that time, so it is sent from its beginning. Events whose ids Parley has forgotten become entries again"
                        .formatted(partition));
              }
              if (from < first) {
                terminal.warn(
                    "Kafka has deleted the offsets %s to %s of %s, which Parley may lack"
                        .formatted(from, first - 1, partition));
              }
              // A position never moves forwards, because that would skip unsent records.
              offsets.merge(partition, Math.max(from, first), Math::min);
            });
    broker.move(settings.senderGroup(), offsets);
    terminal.print("The next start sends again from " + time);
  }
}
