package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Makes usage events, and adds them up without any code of the product. An event follows from its
 * number, so any earlier one can be repeated while memory grows only with the keys.
 */
final class UsageEvents {
  /** The id is at {@code /id}. */
  static final String VIEW =
      """
      {"streams": ["usage"], "time": "/time", "key": "/customer", "period": "month", "fields": {"model": "/model"},
       "values": {"calls": {"count": true}, "tokens": {"sum": "/tokens"}, "cost": {"sum": "/cost"}}}
      """;

  /** The events lie, in no order, in the two hours on each side of the turn of these months. */
  static final String JANUARY = "2026-01";

  static final String FEBRUARY = "2026-02";

  private static final Instant TURN = Instant.parse("2026-02-01T00:00:00Z");

  record Sum(long calls, long tokens, long cents) {
    Sum plus(Sum other) {
      return new Sum(calls + other.calls, tokens + other.tokens, cents + other.cents);
    }
  }

  private record Event(String customer, String month, Sum sum, String json) {}

  private final SplittableRandom random = new SplittableRandom(-1);
  private final Map<String, Map<String, Sum>> sums = new TreeMap<>();
  private final String topic;
  private final int partitions;
  private final int customers;
  long events;
  long repeats;
  long unreadable;

  UsageEvents(String topic, int partitions, int customers) {
    this.topic = topic;
    this.partitions = partitions;
    this.customers = customers;
  }

  /** Makes new events, with 5% of repeats and 0.1% of unreadable records, in any partition. */
  void make(long count, Consumer<ProducerRecord<byte[], byte[]>> out) {
    for (long i = 0; i < count; i++) {
      Event event = event(events++);
      sums.computeIfAbsent(event.month(), any -> new TreeMap<>())
          .merge(event.customer(), event.sum(), Sum::plus);
      out.accept(record(event.customer(), event.json()));
      if (events % 20 == 0) {
        Event earlier = ++repeats % 2 == 0 ? event : event(random.nextLong(events));
        out.accept(record(earlier.customer(), earlier.json()));
      }
      if (events % 1000 == 0) {
        out.accept(record(event.customer(), unreadable(unreadable++)));
      }
    }
  }

  /** Returns each customer's sum of the month's events that were made since the last call. */
  Map<String, Sum> takeSums(String month) {
    Map<String, Sum> taken = sums.remove(month);
    return taken == null ? Map.of() : taken;
  }

  /** The value of the unreadable record with this number. */
  String unreadable(long number) {
    String json = event(-2 - number).json();
    return switch ((int) (number % 4)) {
      case 0 -> json.substring(0, json.length() - 1);
      case 1 -> json.replace("2026-", "soon-");
      case 2 -> json.replace("\"tokens\":", "\"tokens\":\"many\",\"other\":");
      default -> json.replace("\"id\"", "\"name\"");
    };
  }

  private Event event(long number) {
    SplittableRandom own = new SplittableRandom(number);
    String customer = "customer-" + own.nextInt(customers);
    int seconds = own.nextInt(-7200, 7200);
    Sum sum = new Sum(1, own.nextInt(5000), own.nextInt(1000));
    StringBuilder json = new StringBuilder("{\"id\":\"e").append(number);
    json.append("\",\"time\":\"").append(TURN.plusSeconds(seconds));
    json.append("\",\"customer\":\"").append(customer);
    json.append("\",\"model\":\"").append(own.nextBoolean() ? "large" : "small");
    json.append("\",\"tokens\":").append(sum.tokens());
    json.append(",\"cost\":").append(BigDecimal.valueOf(sum.cents(), 2));
    return new Event(customer, seconds < 0 ? JANUARY : FEBRUARY, sum, json + "}");
  }

  private ProducerRecord<byte[], byte[]> record(String key, String value) {
    return new ProducerRecord<>(
        topic, random.nextInt(partitions), key.getBytes(UTF_8), value.getBytes(UTF_8));
  }
}
