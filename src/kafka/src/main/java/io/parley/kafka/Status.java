package io.parley.kafka;

import io.parley.app.load.option.JsonText;
import io.parley.app.statement.ProducerProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The sum of the {@link Progress} of all partitions, which the commands, the log and the metrics
 * show.
 *
 * @param lag the offsets that wait to be read, and for roll-ups also those that wait to be sent
 * @param until the least {@link Progress#until}
 * @param ahead the latest {@link Progress#ahead}
 * @param unaccounted the latest {@link Progress.Notes#unaccounted}
 * @param otherTopics whether the roll-ups so far are of other topics than the settings name
 * @param reach that of all partitions together
 */
record Status(
    long lag,
    long until,
    Counts counts,
    long sent,
    long ahead,
    long unaccounted,
    long encodedKeys,
    boolean otherTopics,
    ViewReach reach) {
  private static final String ACCEPTED = "accepted-dead-letters";

  static Status of(Settings settings, Broker broker) {
    long lag =
        lagOf(
            broker,
            settings.application,
            settings.stages().stream().flatMap(List::stream).toList());
    if (settings.rollsUp()) {
      lag += lagOf(broker, settings.senderGroup(), settings.sentTopics());
    }
    Map<TopicPartition, OffsetAndMetadata> committed = broker.committed(settings.senderGroup());
    List<Progress> all =
        broker.offsets(settings.sentTopics(), OffsetSpec.latest()).keySet().stream()
            .map(partition -> Progress.of(committed.get(partition)))
            .toList();
    return of(settings, lag, all, System.currentTimeMillis());
  }

  static Status of(Settings settings, long lag, List<Progress> all, long now) {
    List<Progress.Notes> notes = all.stream().map(one -> one.notesAt(now)).toList();
    boolean otherTopics =
        settings.rollsUp() && notes.stream().anyMatch(one -> one.areOfOtherTopics(settings));
    return new Status(
        lag,
        otherTopics ? 0 : all.stream().mapToLong(Progress::until).min().orElse(0),
        all.stream().map(Progress::counts).reduce(Counts.NONE, Counts::plus),
        all.stream().mapToLong(Progress::sent).sum(),
        all.stream().mapToLong(Progress::ahead).max().orElse(0),
        notes.stream().mapToLong(Progress.Notes::unaccounted).max().orElse(0),
        notes.stream().mapToLong(Progress.Notes::encodedKeys).sum(),
        otherTopics,
        all.stream().map(Progress::knownReach).reduce(ViewReach.NONE, ViewReach::merge));
  }

  private static long lagOf(Broker broker, String group, List<String> topics) {
    Map<TopicPartition, Long> positions = broker.positions(group, topics);
    return broker.offsets(topics, OffsetSpec.latest()).entrySet().stream()
        .mapToLong(end -> Math.max(0, end.getValue() - positions.getOrDefault(end.getKey(), 0L)))
        .sum();
  }

  /** Writes the stream's {@link ProducerProgress}. */
  void publish(Settings settings, ParleyApi parley) {
    parley.put(
        ProducerProgress.registerOf(settings.stream),
        json(settings, lacksPlaceholders(parley) ? unaccounted : 0));
  }

  /**
   * Lets totals and closings go on without the dead letters so far that have no placeholder, and
   * returns whether there were any.
   */
  boolean acceptDeadLetters(Settings settings, ParleyApi parley) {
    if (!lacksPlaceholders(parley)) {
      return false;
    }
    parley.store(ACCEPTED, unaccounted);
    publish(settings, parley);
    return true;
  }

  private boolean lacksPlaceholders(ParleyApi parley) {
    return unaccounted > 0 && unaccounted > parley.load(ACCEPTED, Long.class).orElse(0L);
  }

  private String json(Settings settings, long lastUnaccounted) {
    Duration usual = (settings.rollsUp() ? settings.flush : Duration.ZERO).plusMinutes(1);
    Instant time = Instant.ofEpochMilli(until);
    return JsonText.object(
            ProducerProgress.UNTIL,
            time,
            ProducerProgress.DUE,
            time.plus(usual),
            "lag",
            lag,
            "events",
            counts.events(),
            "repeats",
            counts.repeats(),
            ProducerProgress.DEAD_LETTERS,
            counts.deadLetters(),
            ProducerProgress.UNACCOUNTED,
            Instant.ofEpochMilli(lastUnaccounted),
            "sent",
            sent)
        .toString();
  }

  List<String> lines(Settings settings) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "complete until: "
                    + (until == 0 ? "not known yet" : Instant.ofEpochSecond(until / 1000)),
                "lag: " + lag,
                "events: " + counts.events(),
                "dead letters: " + counts.deadLetters()));
    if (settings.rollsUp()) {
      lines.addAll(List.of("repeats: " + counts.repeats(), "roll-ups: " + sent));
    }
    return lines;
  }

  /** The {@link #lines}, with what holds the application up after the lag. */
  List<String> explained(Settings settings, Broker broker, ParleyApi parley) {
    List<String> lines = lines(settings);
    Optional<String> reason =
        broker.hasMembers(settings.application)
            ? Stall.reported(parley, System.currentTimeMillis())
            : Optional.of("no instance is running");
    if (reason.isEmpty() && otherTopics) {
      reason = Optional.of("the instances have not flushed with these parley.topics yet");
    }
    reason.ifPresent(text -> lines.add(2, "held up: " + text));
    return lines;
  }

  List<String> warnings() {
    return encodedKeys == 0
        ? List.of()
        : List.of(
            "entries whose key looks encoded, for example with quotes around it: %s. An erasure finds them only by that spelling. %s"
                .formatted(encodedKeys, Encodings.KEY_ADVICE));
  }

  /** In the text format of Prometheus. */
  String metrics() {
    return metric("lag", lag)
        + metric("complete_until_seconds", until / 1000)
        + metric("events_total", counts.events())
        + metric("repeats_total", counts.repeats())
        + metric("dead_letters_total", counts.deadLetters())
        + metric("sent_total", sent);
  }

  private static String metric(String name, long value) {
    return "# TYPE parley_kafka_%1$s %2$s\nparley_kafka_%1$s %3$s\n"
        .formatted(name, name.endsWith("_total") ? "counter" : "gauge", value);
  }
}
