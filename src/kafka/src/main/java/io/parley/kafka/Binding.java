package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Checks at each start that the program continues the same work as before. After a reset, Kafka
 * itself no longer knows what was already sent to Parley. So a register in Parley records which
 * application, topics and views have filled the stream.
 *
 * <p>{@link #renew} compares that record with the settings and with Kafka. It looks for changed
 * settings, topics that were created again, records that were deleted unread, and {@link
 * Truncations}. Any of these could lose or double events, so the program stops until the user runs
 * the command {@code accept}.
 */
final class Binding {
  private static final String REGISTER = "binding";

  /**
   * The content of the register.
   *
   * @param topics the ids of the input's topics and of our own, by name
   * @param starts the first offset that each partition had, unless that was 0
   * @param views a hash of each definition, by its first period
   * @param truncations see {@link Sources}. It is null in an old register
   * @param firstLogs see {@link Sources}. It is null in an old register
   * @param knowsAhead whether {@link Progress#ahead} covers all events. It is false for ever if the
   *     register has once lacked it
   * @param accepted whether the user has accepted changes since the last start
   */
  private record Stored(
      String application,
      String id,
      Map<String, String> topics,
      Map<String, Long> starts,
      Map<String, String> views,
      @Nullable Map<String, List<Long>> truncations,
      Sources.@Nullable Logs firstLogs,
      boolean knowsAhead,
      boolean accepted) {}

  final Map<String, String> topicIds = new TreeMap<>();

  /** What {@link #renew} could not check. */
  final List<String> warnings = new ArrayList<>();

  /** The number of tasks that add events up. It stays when the input gets more partitions. */
  final int tasks;

  private final Settings settings;
  private final Broker broker;
  private final ParleyApi parley;
  private final Map<String, String> views = new TreeMap<>();
  private final Map<String, List<Long>> truncations = new TreeMap<>();

  /** The ids of the present topics, and of those that earlier settings had. */
  private final Map<String, String> knownTopics = new TreeMap<>();

  private final Sources.Logs firstLogs = new Sources.Logs(new TreeMap<>(), new TreeMap<>());

  /** Creates the topics that the program writes. */
  Binding(Settings settings, Broker broker, ParleyApi parley) {
    this.settings = settings;
    this.broker = broker;
    this.parley = parley;
    int partitions =
        settings.topics.stream()
            .mapToInt(topic -> broker.describe(topic).partitions().size())
            .max()
            .orElseThrow();
    if (settings.topics.stream().anyMatch(broker::isCompacted)) {
      throw settings.wrong("topics", "no compacted topic, because that drops unread records");
    }
    broker.create(settings.deadLetters(), 1);
    List<String> topics = new ArrayList<>(settings.topics);
    if (settings.rollsUp()) {
      broker.create(settings.rollUps(), partitions);
      partitions = broker.describe(settings.rollUps()).partitions().size();
      broker.create(settings.eventsById(), partitions);
      topics.addAll(List.of(settings.rollUps(), settings.eventsById()));
    }
    this.tasks = partitions;
    settings.views.forEach(
        (from, view) ->
            views.put(from, Hash.sha256(view.forTables().stored().getBytes(UTF_8)).hex()));
    topics.forEach(topic -> topicIds.put(topic, broker.idOf(topic)));
  }

  /** Returns what identifies the records of the topics. Call it after {@link #renew}. */
  Sources sources() {
    return new Sources(new Sources.Logs(knownTopics, truncations), firstLogs);
  }

  /**
   * Stops the program if a topic was deleted and created again, because the new one reuses the
   * offsets.
   */
  void requireSameTopics(Collection<String> topics) {
    for (String topic : topics) {
      if (!broker.idOf(topic).equals(topicIds.get(topic))) {
        throw new CommandException(
            Exit.REFUSED,
            "the topic %s was deleted and made again. Start again to see what that may lose or repeat"
                .formatted(topic));
      }
    }
  }

  /**
   * Compares the register with the present settings and topics, and then stores those in it.
   *
   * @param accept whether to go on after changes, and to pass the records that Kafka has lost
   * @return the changes
   */
  List<String> renew(boolean accept) {
    // An instance writes the register before it commits any offset. The offsets are therefore read
    // first: otherwise an instance that starts at the same time could commit between the two reads,
    // and would look like an earlier run of which Parley has no record.
    boolean hasRun = !broker.committed(settings.senderGroup()).isEmpty();
    Stored before = stored().orElse(null);
    knownTopics.putAll(topicIds);
    // The maps in this record are still mutable, and the steps below complete them.
    Stored now =
        new Stored(
            settings.application,
            settings.get("id").orElse(""),
            knownTopics,
            new TreeMap<>(),
            views,
            truncations,
            firstLogs,
            before == null ? !hasRun : before.knowsAhead(),
            accept);
    List<String> changes = new ArrayList<>();
    if (settings.rollsUp() && hasRun) {
      // Kafka Streams would silently create missing state topics again, empty.
      Set<String> present = broker.topics();
      RollUpJob.stateTopics(settings)
          .filter(topic -> !present.contains(topic))
          .filter(topic -> before != null && !before.accepted())
          .forEach(
              topic ->
                  changes.add(
                      "the topic %s is gone, with its ids or unsent sums".formatted(topic)));
    }
    if (before == null && hasRun) {
      changes.add(
          "the application has run before, but Parley has no record of it for this stream, so earlier events would be missing. The command resend sends them");
    }
    if (before != null) {
      compare(before, now, changes);
      before.topics().forEach(now.topics()::putIfAbsent);
      now.starts().putAll(before.starts());
      Optional.ofNullable(before.truncations()).ifPresent(truncations::putAll);
      Sources.Logs known =
          Objects.requireNonNullElse(
              before.firstLogs(), new Sources.Logs(before.topics(), truncations));
      firstLogs.topicIds().putAll(known.topicIds());
      firstLogs.truncations().putAll(known.truncations());
    }
    knownTopics.forEach(firstLogs.topicIds()::putIfAbsent);
    ViewReach reach =
        hasRun && views.size() > 1 ? Status.of(settings, broker).reach() : ViewReach.NONE;
    changes.addAll(reach.overlaps(settings, parley));
    Map<TopicPartition, Long> lost =
        findLosses(settings.application, settings.topics, before, now, changes);
    Map<TopicPartition, Long> unsent =
        settings.rollsUp()
            ? findLosses(settings.senderGroup(), settings.sentTopics(), before, now, changes)
            : Map.of();
    Map<TopicPartition, Long> cut = findTruncations(settings.application, lost, changes);
    Map<TopicPartition, Long> cutRollUps =
        settings.rollsUp() ? findTruncations(settings.senderGroup(), unsent, changes) : Map.of();
    if (!accept && !changes.isEmpty()) {
      throw new CommandException(
          Exit.REFUSED,
          "stream %s could lose or double events: %s. Undo the change or use another parley.stream and application.id. To go on all the same, stop all instances and run the command accept"
              .formatted(settings.stream, String.join("; ", changes)));
    }
    if (accept) {
      reach.accept(settings, parley);
    }
    broker.move(settings.application, lost);
    broker.move(settings.senderGroup(), unsent);
    if (!now.equals(before)) {
      parley.store(REGISTER, now);
    }
    // The offsets move back only after the register has stored the truncations. Until then, the old
    // committed offset is the only sign of a truncation, and a crash must not remove it.
    broker.move(settings.application, cut);
    broker.move(settings.senderGroup(), cutRollUps);
    if (settings.rollsUp() && !accept) {
      SeenIds.extendRetention(settings, broker);
    }
    return changes;
  }

  private Optional<Stored> stored() {
    return parley.load(REGISTER, Stored.class);
  }

  /**
   * Stops this instance if another has started with views that it lacks. It would otherwise go on
   * with an old definition, such as an old price.
   */
  void requireSameViews() {
    if (stored()
        .filter(other -> !views.entrySet().containsAll(other.views().entrySet()))
        .isPresent()) {
      throw new CommandException(
          Exit.REFUSED,
          "another instance has started with other views. Start this one with the same");
    }
  }

  private void compare(Stored before, Stored now, List<String> changes) {
    if (!before.application().equals(now.application())) {
      changes.add(
          "application.id was %s, and a new one reads everything again"
              .formatted(before.application()));
    }
    if (!before.id().equals(now.id())) {
      changes.add(
          "parley.id was \"%s\", so repeats of earlier events would count".formatted(before.id()));
    }
    topicIds.forEach(
        (topic, id) -> {
          if (!before.topics().getOrDefault(topic, id).equals(id)) {
            changes.add(
                settings.topics.contains(topic)
                    ? "the topic %s was made again, and may repeat events or lack unread ones"
                        .formatted(topic)
                    : "the application was reset, because %s is new, so events that are read again would count twice"
                        .formatted(topic));
          }
        });
    if (before.views().isEmpty() != now.views().isEmpty()
        || !now.views().entrySet().containsAll(before.views().entrySet())) {
      changes.add(
          "a view has changed or is no longer set, which would not reach the events so far (a new price belongs in parley.view.PERIOD, at every instance)");
    }
    // The key "" is that of parley.view. The others are the views for later periods.
    for (var later : settings.views.tailMap("", false).entrySet()) {
      String from = later.getKey();
      if (before.views().containsKey(from)) {
        continue;
      }
      if (mayHaveEvents(later.getValue().periodNamed(from))) {
        changes.add(
            "parley.view.%s is new, but would not reach the events that this period or a later one has had"
                .formatted(from));
      } else if (!before.knowsAhead()) {
        warnings.add(
            "parley.view.%s is new, and it is unknown whether an earlier run has read events of this period or a later one. They would keep the earlier view, so check that Parley has no older roll-ups there"
                .formatted(from));
      }
    }
  }

  /**
   * Whether a period has begun, or it or a later one has had an event dated in the future. This
   * misses the events that are still on their way, which the {@link ViewReach} shows later.
   */
  private boolean mayHaveEvents(Period from) {
    long start = EventTime.instant(from.start()).toEpochMilli();
    return start < System.currentTimeMillis() || start <= Status.of(settings, broker).ahead();
  }

  /**
   * Finds the partitions whose logs were cut back, and adds them to the changes and to {@link
   * #truncations}. Returns the offsets from which the group must read again.
   *
   * @param moved the partitions that begin anew in any case
   */
  private Map<TopicPartition, Long> findTruncations(
      String group, Map<TopicPartition, Long> moved, List<String> changes) {
    Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(broker.committed(group));
    Set<String> read = new HashSet<>(topicIds.keySet());
    if (settings.rollsUp()) {
      RollUpJob.stateTopics(settings).filter(broker.topics()::contains).forEach(read::add);
    }
    committed.keySet().removeIf(one -> !read.contains(one.topic()) || moved.containsKey(one));
    if (committed.isEmpty()) {
      return Map.of();
    }
    List<String> topics =
        committed.keySet().stream().map(TopicPartition::topic).distinct().toList();
    Map<TopicPartition, Long> cuts;
    try (var probe = Clients.reader(settings, "none")) {
      cuts = Truncations.find(probe, committed, broker.offsets(topics, OffsetSpec.latest()));
    }
    cuts.forEach(
        (partition, offset) -> {
          OffsetAndMetadata next = Objects.requireNonNull(committed.get(partition));
          changes.add(
              "the log of %s was cut back to the offset %s after it had been read up to %s, as by an unclean election, so new records take offsets that were read%s"
                  .formatted(
                      partition,
                      offset,
                      next.offset(),
                      next.leaderEpoch().isPresent()
                          ? ""
                          : " (Kafka cannot tell whether some have arrived already, and those would be skipped)"));
          String id = topicIds.get(partition.topic());
          if (id != null) {
            truncations.merge(
                Sources.partitionOf(id, partition.partition()),
                List.of(offset),
                (earlier, added) -> Stream.concat(earlier.stream(), added.stream()).toList());
          }
        });
    committed.keySet().removeAll(cuts.keySet());
    Truncations.warning(committed).ifPresent(warnings::add);
    return cuts;
  }

  /**
   * Finds the partitions whose unread records Kafka has deleted, and adds them to the changes. It
   * also updates {@link Stored#starts} in {@code now}. Returns the first remaining offset of each
   * such partition, and of each partition whose topic was created again.
   */
  private Map<TopicPartition, Long> findLosses(
      String group,
      List<String> topics,
      @Nullable Stored before,
      Stored now,
      List<String> changes) {
    Map<TopicPartition, Long> firsts = broker.offsets(topics, OffsetSpec.earliest());
    Map<TopicPartition, OffsetAndMetadata> committed = broker.committed(group);
    Map<TopicPartition, Long> lost = new HashMap<>();
    firsts.forEach(
        (partition, first) -> {
          boolean sameTopic =
              before != null
                  && Objects.equals(
                      before.topics().get(partition.topic()), topicIds.get(partition.topic()));
          // Without a committed offset, the group was to begin where the partition began when the
          // program first saw it. A topic that is new to the program can have lost nothing yet.
          long next =
              Optional.ofNullable(committed.get(partition))
                  .map(OffsetAndMetadata::offset)
                  .orElse(sameTopic ? now.starts().getOrDefault(partition.toString(), 0L) : first);
          if (next < first) {
            changes.add(
                "Kafka has deleted the offsets %s to %s of %s, which were not committed as read"
                    .formatted(next, first - 1, partition));
            lost.put(partition, first);
          }
          if (!sameTopic && before != null && before.topics().containsKey(partition.topic())) {
            // A running instance may have committed an offset of the topic that was deleted.
            lost.put(partition, first);
          }
          if (!sameTopic || next < first) {
            now.starts()
                .compute(partition.toString(), (name, earlier) -> first == 0 ? null : first);
          }
        });
    return lost;
  }
}
