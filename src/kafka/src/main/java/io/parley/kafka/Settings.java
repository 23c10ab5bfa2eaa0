package io.parley.kafka;

import io.parley.app.load.option.JsonText;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.Window;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.UserFiles;
import io.parley.json.Pointer;
import io.parley.replica.StreamPattern;
import io.parley.text.Durations;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings file. Names that begin with {@code parley.} are ours, and all others are Kafka's.
 */
final class Settings {
  private static final String PREFIX = "parley.";
  private static final String VERSION = "view.";
  private static final List<String> OF_ROLL_UPS = List.of("window", "flush", "repeats");
  private static final List<String> OF_COPIES = List.of("key", "placeholders");
  private static final List<String> COMMON =
      List.of("url", "token-file", "cacert", "nodes", "topics", "stream", "id", "view", "metrics");

  /**
   * Kafka's settings that the user may not change, because records could then count twice or not at
   * all.
   */
  private static final Map<String, String> FIXED =
      Map.of(
          "processing.guarantee",
          "exactly_once_v2",
          "isolation.level",
          "read_committed",
          "enable.auto.commit",
          "false",
          "auto.offset.reset",
          "earliest",
          "group.protocol",
          "classic");

  final String application;
  final List<String> topics;
  final String stream;
  final @Nullable Pointer id;
  final @Nullable Pointer key;

  /** Whether a copy appends the placeholders of dead letters, as roll-ups always do. */
  final boolean placeholders;

  final Window window;
  final Duration flush;
  final Duration repeats;

  /** The definitions by their first periods, beginning with the empty text. None for a copy. */
  final NavigableMap<String, ViewDefinition> views = new TreeMap<>();

  private final Map<String, String> own = new TreeMap<>();
  private final Map<String, Object> kafka = new TreeMap<>();
  private final Path file;

  /**
   * @param overrides each has the form {@code name=value}
   */
  Settings(Path file, List<String> overrides) {
    this.file = file;
    Properties all = UserFiles.parse(file, Settings::properties);
    overrides.stream().map(one -> one.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
    all.stringPropertyNames().forEach(name -> take(name, all.getProperty(name).strip()));
    for (String name :
        List.of(
            "bootstrap.servers",
            "application.id",
            "parley.url",
            "parley.topics",
            "parley.stream")) {
      if (all.getProperty(name, "").isBlank()) {
        throw CommandException.usage("%s: %s is not set".formatted(file, name));
      }
    }
    // The watermark stands still until the consumers have found a newly added partition. By
    // Kafka's default they would look for one only every five minutes.
    kafka.putIfAbsent("metadata.max.age.ms", "20000");
    application = String.valueOf(kafka.get("application.id"));
    topics = list("topics");
    stream = value("stream", "", StreamPattern::requireName);
    id = pointer("id");
    key = pointer("key");
    placeholders = get("placeholders").orElse("true").equals("true");
    if (!get("placeholders").orElse("true").matches("true|false")) {
      throw wrong("placeholders", "true or false");
    }
    window =
        Stream.of(Window.MINUTE, Window.HOUR, Window.DAY)
            .filter(one -> one.label().equals(get("window").orElse("hour")))
            .findAny()
            .orElseThrow(() -> wrong("window", "minute, hour or day"));
    flush = duration("flush", "10m");
    repeats = duration("repeats", "1d");
    if (topics.isEmpty() || topics.contains(deadLetters()) || topics.contains(rollUps())) {
      throw wrong("topics", "topics that the program does not write itself");
    }
    if (!get("nodes").orElse("all").matches("all|majority|[1-9][0-9]?")) {
      throw wrong("nodes", "a number, majority or all");
    }
    readViews();
  }

  private static Properties properties(String text) {
    Properties all = new Properties();
    try {
      all.load(new StringReader(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }

  /**
   * Checks one setting, and files it under ours or Kafka's. A {@link #FIXED} one is dropped,
   * because each client sets those itself.
   */
  private void take(String name, String value) {
    String fixed = FIXED.get(name.replaceFirst("^(main\\.)?consumer\\.", ""));
    if (fixed != null && !fixed.equals(value)) {
      throw CommandException.usage(
          "%s: got %s, want %s, so that each record counts once".formatted(name, value, fixed));
    }
    if (name.endsWith("exception.handler")) {
      throw CommandException.usage(name + " cannot be set, because it could drop records");
    }
    if (name.startsWith(PREFIX)) {
      String ours = name.substring(PREFIX.length());
      if (Stream.of(COMMON, OF_COPIES, OF_ROLL_UPS).noneMatch(names -> names.contains(ours))
          && !ours.startsWith(VERSION)) {
        throw CommandException.usage(
            "%s: no such setting. There are %s, for copies %s, and for roll-ups %s"
                .formatted(name, COMMON, OF_COPIES, OF_ROLL_UPS));
      }
      own.put(ours, value);
    } else if (fixed == null) {
      kafka.put(name, value);
    }
  }

  private void readViews() {
    path("view").ifPresent(path -> views.put("", UserFiles.parse(path, RollUpView::parse)));
    for (String name : own.keySet()) {
      if (rollsUp() && OF_COPIES.contains(name)) {
        throw CommandException.usage(
            PREFIX
                + name
                + " is for copies. Roll-ups take the view's key, and always have placeholders");
      }
      if (!rollsUp() && !COMMON.contains(name) && !OF_COPIES.contains(name)) {
        throw CommandException.usage(PREFIX + name + " needs parley.view");
      }
      if (name.startsWith(VERSION)) {
        ViewDefinition first = views.firstEntry().getValue();
        ViewDefinition later = UserFiles.parse(path(name).orElseThrow(), RollUpView::parse);
        if (first.period() == null
            || first.period() != later.period()
            || !first.calendar().equals(later.calendar())
            || !Objects.equals(first.time(), later.time())) {
          throw wrong(name, "a view with the period, zone and time of parley.view");
        }
        views.put(
            value(name, "", any -> first.periodNamed(name.substring(VERSION.length())).name()),
            later);
      }
    }
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(own.get(name));
  }

  List<String> list(String name) {
    return Stream.of(get(name).orElse("").split(",", -1))
        .map(String::strip)
        .filter(one -> !one.isEmpty())
        .distinct()
        .toList();
  }

  /** A relative path begins at the settings file. */
  Optional<Path> path(String name) {
    return get(name).map(file::resolveSibling);
  }

  private <T> T value(String name, String otherwise, Function<String, T> parser) {
    try {
      return parser.apply(get(name).orElse(otherwise));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new CommandException(Exit.USAGE, PREFIX + name + ": " + e.getMessage(), e);
    }
  }

  private @Nullable Pointer pointer(String name) {
    return get(name)
        .map(text -> Pointer.parse(text).orElseThrow(() -> wrong(name, "a path such as /" + name)))
        .orElse(null);
  }

  private Duration duration(String name, String otherwise) {
    Duration time = value(name, otherwise, Durations::parse);
    if (time.toSeconds() < 1) {
      throw wrong(name, "at least 1s");
    }
    return time;
  }

  CommandException wrong(String name, String wanted) {
    return CommandException.usage(
        "%s%s: got \"%s\", want %s".formatted(PREFIX, name, own.get(name), wanted));
  }

  /** Kafka's settings, which the caller may change. */
  Map<String, Object> kafka() {
    return new HashMap<>(kafka);
  }

  /** The same for one kind of client, whose own settings have a prefix as in Kafka Streams. */
  Map<String, Object> kafka(String prefix) {
    Map<String, Object> all = kafka();
    kafka.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> all.put(name.substring(prefix.length()), kafka.get(name)));
    return all;
  }

  boolean rollsUp() {
    return !views.isEmpty();
  }

  /**
   * Returns the period with this name. A copy knows no view, so it takes the unit from the name,
   * and assumes the time zone whose day ends first.
   */
  Period period(String name) {
    if (!rollsUp()) {
      // The names look like 2027-W05, 2027-Q1, 2027-01-31 and 2027-01. Etc/GMT-14 is UTC+14.
      String unit =
          name.contains("W")
              ? "week"
              : name.contains("Q") ? "quarter" : name.length() > 7 ? "day" : "month";
      return ViewDefinition.parse(
              JsonText.object("streams", "any", "period", unit, "zone", "Etc/GMT-14").toString())
          .periodNamed(name);
    }
    ViewDefinition latest = views.lastEntry().getValue();
    if (latest.period() == null) {
      throw CommandException.usage(
          "the view has no period. Leave the period out, or give the view one");
    }
    return latest.periodNamed(name);
  }

  /** Returns a hash of the input topics, which is never 0 and does not depend on their order. */
  int topicsHash() {
    return 2 * topics.stream().sorted().toList().hashCode() + 1;
  }

  String deadLetters() {
    return application + "-dead-letters";
  }

  String rollUps() {
    return application + "-roll-ups";
  }

  /**
   * Returns the name that Kafka Streams gives to the topic between the {@link EventMapper} and the
   * {@link Accumulator}.
   */
  String eventsById() {
    return application + "-" + RollUpJob.EVENTS + "-repartition";
  }

  /** The topics whose records become entries. */
  List<String> sentTopics() {
    return rollsUp() ? List.of(rollUps()) : topics;
  }

  String senderGroup() {
    return rollsUp() ? application + "-sender" : application;
  }

  /** The topics that the application's group reads, in the order in which a record passes them. */
  List<List<String>> stages() {
    return rollsUp() ? List.of(topics, List.of(eventsById())) : List.of(topics);
  }
}
