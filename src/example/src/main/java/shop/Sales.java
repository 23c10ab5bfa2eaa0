package shop;

import io.parley.client.Codec;
import io.parley.client.EventChange;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.State;
import io.parley.client.cdi.ParleyReady;
import io.parley.client.cdi.Processes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/** Adds up each customer's orders in two ways: in a view, which nodes compute, and in Java. */
@ApplicationScoped
public class Sales {
  static final String NAME = "sales";
  static final String VIEW =
      """
      {"streams": ["orders"], "values": {"cents": {"sum": "/cents"}}}""";
  static final State<Long> CENTS = State.of("cents", Codec.longs());
  private static final Codec<Order> ORDERS = Codec.json(Order.class);

  /** A startup bean would be too early, because this server's node may start after the shop. */
  void defineView(@Observes ParleyReady event, Parley parley) {
    parley.view(NAME).defineIfAbsent(VIEW);
  }

  @Processes(group = NAME, streams = "orders", checkpointInterval = "1s")
  public void add(EventChange change, Partition partition) {
    long difference = change.difference(ORDERS, Order::cents);
    partition.state(CENTS).merge(change.key().orElseThrow(), difference, Long::sum);
  }
}
