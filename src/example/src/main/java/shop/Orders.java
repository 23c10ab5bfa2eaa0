package shop;

import io.parley.client.AppendOptions;
import io.parley.client.Counter;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.TypedStream;
import io.parley.client.ViewTotal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Writes go through the outbox, so they commit with the table and need no running node. */
@Path("orders")
@ApplicationScoped
public class Orders {
  public record Sums(long table, long counter, Map<String, Long> processor, List<ViewTotal> view) {}

  @Inject private OrderTable table;
  @Inject private Parley parley;
  @Inject private Outbox outbox;

  @Inject
  @Named("orders")
  private TypedStream<Order> orders;

  @Inject
  @Named("shop.revenue")
  private Counter revenue;

  /** Returns the new order's id. */
  @POST
  @Produces("text/plain")
  @Transactional(rollbackOn = SQLException.class)
  public String place(Order order) throws SQLException {
    if (order == null || order.customer() == null || order.customer().isBlank()) {
      throw new BadRequestException("An order needs a customer");
    }
    String id = UUID.randomUUID().toString();
    AppendOptions options = AppendOptions.DEFAULT.withId(id).withKey(order.customer());
    outbox.add(parley.batch().append(orders, order, options).add(revenue, order.cents()));
    save(id, order);
    return id;
  }

  @PUT
  @Path("{id}")
  @Transactional(rollbackOn = SQLException.class)
  public void correct(
      @PathParam("id") String id,
      @QueryParam("cents") long cents,
      @QueryParam("reason") @DefaultValue("Wrong amount") String reason)
      throws SQLException {
    Order before = table.lock(id).orElseThrow(NotFoundException::new);
    Order after = new Order(before.customer(), cents);
    outbox.replace(orders.log().eventWithId(id), after, orders.codec(), reason);
    // The view and the processor follow the correction, but a counter knows nothing of events.
    outbox.add(parley.batch().add(revenue, after.cents() - before.cents()));
    save(id, after);
  }

  /** If the table refuses the order, the rollback also takes it out of the outbox. */
  private void save(String id, Order order) throws SQLException {
    try {
      table.save(id, order);
    } catch (SQLIntegrityConstraintViolationException e) {
      throw new BadRequestException("An order needs a positive amount", e);
    }
  }

  @GET
  @Path("sums")
  @Produces("application/json")
  public Sums sums() throws SQLException {
    return new Sums(
        table.sum(),
        revenue.value().longValueExact(),
        parley.group(Sales.NAME).read(Sales.CENTS),
        parley.view(Sales.NAME).totals("key").toList());
  }
}
