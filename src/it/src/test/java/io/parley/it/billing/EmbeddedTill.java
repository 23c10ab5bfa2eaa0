package io.parley.it.billing;

import io.parley.client.AppendOptions;
import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Register;
import io.parley.embedded.ParleyNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A program with an embedded node that sells until it is killed. One atomic batch appends a sale,
 * adds it to a counter and records its number, so that the program knows where to go on.
 */
final class EmbeddedTill {
  static final LocalDate FIRST_DAY = LocalDate.of(2025, 1, 1);
  static final int SALES_A_DAY = 500;
  static final String PRIVATE = "a-note-that-must-go";

  private EmbeddedTill() {}

  static int cents(int sale) {
    return sale % 97 + 1;
  }

  static LocalDate day(int sale) {
    return FIRST_DAY.plusDays(sale / SALES_A_DAY);
  }

  /** Takes the folder, a file whose presence ends the sales, and settings as "name=value". */
  public static void main(String[] arguments) {
    ParleyNode.Builder builder = ParleyNode.builder(Path.of(arguments[0])).temporary();
    Stream.of(arguments)
        .skip(2)
        .map(one -> one.split("=", 2))
        .forEach(one -> builder.set(one[0], one[1]));
    try (ParleyNode node = builder.start()) {
      Parley parley = node.client();
      Register<String> next = parley.register("next." + node.id(), Codec.text());
      int sale = next.get().map(stored -> Integer.parseInt(stored.value())).orElse(0);
      IO.println("resumed " + sale);
      for (; Files.notExists(Path.of(arguments[1])); sale++) {
        String json = "{\"time\":\"%sT12:00:00Z\",\"cents\":%d}".formatted(day(sale), cents(sale));
        AtomicBatch batch =
            parley
                .batch()
                .append(
                    parley.stream("sales"),
                    json,
                    Codec.json(),
                    AppendOptions.DEFAULT.withKey("customer-" + sale % 7))
                .add(parley.counter("cents"), cents(sale))
                .put(next, Integer.toString(sale + 1));
        if (sale == 0) {
          batch
              .append(
                  parley.stream("notes"),
                  PRIVATE,
                  Codec.text(),
                  AppendOptions.DEFAULT.withKey("ann"))
              .append(parley.stream("fees"), json, Codec.json());
        }
        batch.commit();
        IO.println("sold " + (sale + 1));
        // The pause limits the load, so that a killed node gets enough processor time to start.
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
      for (String last = ""; ; LockSupport.parkNanos(Duration.ofMillis(100).toNanos())) {
        String now =
            "has %d cents and %d sales"
                .formatted(
                    parley.counter("cents").value(),
                    parley.listStreams("sales").getFirst().entries());
        if (!now.equals(last)) {
          IO.println(now);
          last = now;
        }
      }
    }
  }
}
