package io.parley.kiosk;

import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.Partition;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import io.parley.client.cdi.Processes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;

/**
 * Adds up each customer's usage. Meters post CloudEvents to Parley's stream {@code usage}, with the
 * customer as {@code partitionkey} and data such as {@code {"units":3}}. An event that is sent
 * twice counts once, and one that this bean cannot read is parked.
 */
@ApplicationScoped
public class Metering implements Processes.Configurer {
  static final String GROUP = "metering";
  static final State<Long> UNITS = State.of("units", Codec.longs());
  private static final Codec<Event> EVENTS = Codec.json(Event.class);

  public record Event(Reading data) {}

  public record Reading(Long units) {}

  @Override
  public void configure(ProcessorBuilder processor) {
    // The handler needs nothing but the event, so another try would fail too.
    processor.maxTries(1);
  }

  @Processes(group = GROUP, streams = "usage", checkpointInterval = "1s")
  public void meter(Entry entry, Partition partition) {
    Reading reading = Objects.requireNonNull(entry.as(EVENTS).data(), "The event has no data");
    long units = Objects.requireNonNull(reading.units(), "The event has no units");
    String customer =
        entry
            .key()
            .orElseThrow(() -> new IllegalArgumentException("The event has no partitionkey"));
    partition.state(UNITS).merge(customer, units, Math::addExact);
  }
}
