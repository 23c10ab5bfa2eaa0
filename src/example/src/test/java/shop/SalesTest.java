package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.AppendOptions;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.TypedStream;
import io.parley.client.testing.InMemoryCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SalesTest {
  @Test
  void theProcessorAndTheViewFollowACorrection() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      Parley parley = cluster.client();
      parley.view(Sales.NAME).define(Sales.VIEW);
      TypedStream<Order> orders = parley.stream("orders", Order.class);
      orders.append(new Order("ann", 91), AppendOptions.DEFAULT.withId("1").withKey("ann"));
      orders.log().eventWithId("1").replace(new Order("ann", 19), orders.codec(), "Swapped digits");

      ProcessorBuilder sales = parley.processor(Sales.NAME).streams("orders").states(Sales.CENTS);
      try (Processor processor = sales.withCorrections().start(new Sales()::add)) {
        processor.awaitCaughtUp(Duration.ofMinutes(1));
      }

      assertEquals(Map.of("ann", 19L), parley.group(Sales.NAME).read(Sales.CENTS));
      assertEquals(
          Map.of("cents", "19"), parley.view(Sales.NAME).totals().toList().get(0).values());
    }
  }
}
