package io.parley.kafka;

import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** Waits until Parley has all that is in Kafka, and says which records do not count. */
record WaitCommand(Terminal terminal, Settings settings, Broker broker, ParleyApi parley) {
  /**
   * @param strict whether dead letters make it fail
   */
  void run(Optional<String> name, boolean strict) {
    Instant now = Instant.now();
    Optional<Period> period = name.map(settings::period);
    period.ifPresent(one -> requireEnded(one, now));
    if (settings.rollsUp() && settings.flush.toSeconds() > 30) {
      long flush = settings.flush.toMillis();
      terminal.error(
          "The next flush is at "
              + now.truncatedTo(ChronoUnit.MILLIS).plusMillis(flush - now.toEpochMilli() % flush));
    }
    Status status = await(now);
    status.lines(settings).forEach(terminal::print);
    status.warnings().forEach(terminal::warn);
    Optional<String> lacking =
        period.isPresent()
            ? countDeadLetters(period.get())
            : Optional.of("the totals lack the dead letters")
                .filter(text -> status.counts().deadLetters() > 0);
    if (lacking.isPresent()) {
      String text =
          "%s. See the topic %s, and send those that you can mend again"
              .formatted(lacking.get(), settings.deadLetters());
      if (strict) {
        throw new CommandException(Exit.FAILED, text);
      }
      terminal.warn(text);
    }
  }

  private void requireEnded(Period period, Instant now) {
    Instant end = EventTime.instant(period.end());
    if (end.isAfter(now)) {
      throw new CommandException(
          Exit.NOT_READY,
          "%s ends at %s%s. To wait for the events so far, leave the period out"
              .formatted(period.name(), end, settings.rollsUp() ? "" : " at the earliest"));
    }
    // Zones are up to 26 hours apart.
    if (!settings.rollsUp() && end.plus(26, ChronoUnit.HOURS).isAfter(now)) {
      terminal.warn(
          "a copy does not know the view's zone, so check that %s has ended there"
              .formatted(period.name()));
    }
  }

  private Status await(Instant now) {
    for (int seconds = 1; ; seconds++) {
      try {
        Status status = Status.of(settings, broker);
        status.reach().requireNoOverlap(settings, parley);
        if (status.until() > now.toEpochMilli()) {
          // A closing may follow at once, and must not warn of an older report.
          status.publish(settings, parley);
          return status;
        }
        if (seconds % 30 == 0) {
          waiting(String.join(", ", status.explained(settings, broker, parley)));
        }
      } catch (RetriableException | ParleyApi.UnavailableException e) {
        if (seconds % 30 == 0) {
          waiting(String.valueOf(e.getMessage()));
        }
      }
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
  }

  private void waiting(String state) {
    terminal.error("Waiting for the running instances: " + state);
  }

  /** Prints the counts, and returns what the period may lack. */
  private Optional<String> countDeadLetters(Period period) {
    DeadLetters.Count count;
    try (var consumer = Clients.reader(settings, "earliest")) {
      var ends = broker.offsets(List.of(settings.deadLetters()), OffsetSpec.latest());
      count =
          ends.values().stream().allMatch(end -> end == 0)
              ? new DeadLetters.Count(0, 0, true)
              : new DeadLetters(consumer, ends).count(period);
    } catch (AuthorizationException e) {
      terminal.print("dead letters of the period: unknown");
      return Optional.of("the dead letters cannot be counted: " + e.getMessage());
    }
    if (settings.rollsUp()) {
      terminal.print("dead letters of the period: " + count.dated());
    }
    terminal.print("dead letters that may be of the period: " + count.undated());
    if (!count.whole()) {
      terminal.warn("Kafka has deleted older dead letters, so these counts may be too low");
    }
    return Optional.of(
            "%s %s records that are dead letters"
                .formatted(period.name(), count.dated() > 0 ? "lacks" : "may lack"))
        .filter(text -> count.dated() + count.undated() > 0);
  }
}
