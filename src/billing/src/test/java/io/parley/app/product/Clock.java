package io.parley.app.product;

import io.parley.gossip.ClockReading;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** The time of all clusters, in microseconds since the epoch. */
final class Clock {
  static final long START = micros("2027-01-15T20:00:00Z");

  private long now = START;

  static long micros(String time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, OffsetDateTime.parse(time).toInstant());
  }

  static long micros(Duration time) {
    return TimeUnit.MICROSECONDS.convert(time);
  }

  static Instant instant(long time) {
    return Instant.EPOCH.plus(time, ChronoUnit.MICROS);
  }

  long now() {
    return now;
  }

  void pass(Duration time) {
    now += micros(time);
  }

  ClockReading reading() {
    return new ClockReading(now, now - START);
  }

  String today() {
    return LocalDate.ofInstant(instant(now()), ZoneOffset.UTC).toString();
  }
}
