package io.parley.kiosk;

import io.parley.client.Codec;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.State;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Counts each customer's orders, outside a server. Start several to share the work, and press
 * Ctrl-C in one to hand its counts over.
 *
 * <pre>
 * java -cp target/parley-client.jar src/it/src/test/java/io/parley/kiosk/OrderCounts.java \
 *     http://127.0.0.1:8080 target/cluster/admin-password
 * </pre>
 */
public final class OrderCounts {
  private OrderCounts() {}

  public static void main(String[] args) throws Exception {
    String password = Files.readString(Path.of(args[1])).strip();
    Parley parley = Parley.at(URI.create(args[0])).login("admin", password).connect();
    State<Long> orders = State.of("orders", Codec.longs());
    Processor.Handler count =
        (entry, partition) -> {
          String customer = entry.key().orElseThrow();
          long total = partition.state(orders).merge(customer, 1L, Long::sum);
          System.out.println(customer + ": " + total);
        };
    Processor processor =
        parley.processor("order-counts").streams("orders").states(orders).start(count);
    Runtime.getRuntime().addShutdownHook(new Thread(processor::close));
    processor.await();
  }
}
