package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Reads the topic of {@link DeadLetter}s, to count them or to send them again. A record that has
 * several letters is taken once.
 *
 * @param ends the offsets before which it reads
 */
record DeadLetters(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
  /**
   * The dead letters of a period.
   *
   * @param dated those whose event's time lies in the period
   * @param undated those without a time that were written after the period had begun
   * @param whole false if Kafka may have deleted some of the period's letters
   */
  record Count(long dated, long undated, boolean whole) {}

  record Retried(long sent, long left) {}

  Count count(Period period) {
    Set<Place> dated = new HashSet<>();
    Set<Place> undated = new HashSet<>();
    long start = EventTime.instant(period.start()).toEpochMilli();
    AtomicLong oldest = new AtomicLong(Long.MAX_VALUE);
    forEach(
        (place, letter) -> {
          oldest.accumulateAndGet(letter.timestamp(), Math::min);
          Optional<Instant> time = DeadLetter.timeIn(letter.headers());
          if (time.isEmpty() && letter.timestamp() >= start) {
            undated.add(place);
          } else if (time.isPresent() && period.has(EventTime.micros(time.get()))) {
            dated.add(place);
          }
        });
    undated.removeAll(dated);
    boolean deleted =
        consumer.beginningOffsets(ends.keySet()).values().stream().anyMatch(first -> first > 0);
    // Kafka deletes the oldest letters first. If one from before the period remains, so do all that
    // were written since the period began.
    return new Count(dated.size(), undated.size(), !deleted || oldest.get() < start);
  }

  /** Sends the letters that these settings can read to a topic of the input. */
  Retried retry(Settings settings, Producer<byte[], byte[]> producer, String topic) {
    Predicate<ConsumerRecord<byte[], byte[]>> readable =
        settings.rollsUp()
            ? new EventReader(settings)::isReadable
            : new CopyReader(settings)::isReadable;
    // A view without a time dates an event by its record's timestamp. Sending a letter gives it a
    // new timestamp, so the header TIME must carry the original one.
    boolean timeless = settings.rollsUp() && settings.views.firstEntry().getValue().time() == null;
    Set<Place> all = new HashSet<>();
    Set<Place> sent = new HashSet<>();
    AtomicReference<Exception> failure = new AtomicReference<>();
    forEach(
        (place, letter) -> {
          all.add(place);
          // Neither a conflict nor a letter whose value was too large holds its record. The last
          // test marks the place as sent, so that further letters of that record are skipped.
          if (letter.value() == null
              || DeadLetter.isConflict(letter.headers())
              || !readable.test(letter)
              || !sent.add(place)) {
            return;
          }
          Headers headers = new RecordHeaders(letter.headers().toArray()).remove(DeadLetter.REASON);
          if (timeless && DeadLetter.timeIn(headers).isEmpty()) {
            // A letter without a time was written when its record was read.
            String written = Instant.ofEpochMilli(letter.timestamp()).toString();
            headers.add(DeadLetter.TIME, written.getBytes(UTF_8));
          }
          var _ =
              producer.send(
                  new ProducerRecord<>(topic, null, letter.key(), letter.value(), headers),
                  (at, error) -> failure.compareAndSet(null, error));
        });
    producer.flush();
    if (failure.get() != null) {
      throw new KafkaException("not all dead letters were sent. Run retry again", failure.get());
    }
    return new Retried(sent.size(), all.size() - sent.size());
  }

  private void forEach(BiConsumer<Place, ConsumerRecord<byte[], byte[]>> action) {
    consumer.assign(ends.keySet());
    consumer.seekToBeginning(ends.keySet());
    Map<TopicPartition, Long> left = new HashMap<>(ends);
    while (true) {
      left.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
      if (left.isEmpty()) {
        return;
      }
      for (ConsumerRecord<byte[], byte[]> letter : consumer.poll(Duration.ofMillis(500))) {
        DeadLetter.placeIn(letter.headers()).ifPresent(place -> action.accept(place, letter));
      }
    }
  }
}
