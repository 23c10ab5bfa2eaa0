package io.parley.kiosk;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.Parley;
import io.parley.client.Register;
import io.parley.client.Stored;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.stream.Collectors;

/** The orders of a shop that runs on several servers. */
@Path("orders")
@RequestScoped
public class Orders {
  @Inject private Parley parley;

  @Inject
  @Named("shop.orders")
  private Counter orders;

  @Inject
  @Named("shop.offer")
  private Register<String> offer;

  /** Takes an order, in JSON; how many there are now. */
  @POST
  public String take(@QueryParam("customer") @DefaultValue("guest") String customer, String order) {
    parley.stream("orders").append(order, Codec.json(), AppendOptions.DEFAULT.withKey(customer));
    return orders.add(1).toString();
  }

  /** A customer's last ten orders, newest first. */
  @GET
  @Path("customers/{customer}")
  @Produces("application/json")
  public String of(@PathParam("customer") String customer) {
    return parley.stream("orders").ofKey(customer).latest(10).entries().stream()
        .filter(entry -> entry.hasPayload())
        .map(entry -> entry.as(Codec.json()))
        .collect(Collectors.joining(",", "[", "]"));
  }

  /** The dashboard: what all servers have taken, and what they offer. */
  @GET
  @Produces("text/plain")
  public String dashboard() {
    return orders.value() + " orders; on offer: " + offer();
  }

  /** What all servers offer. */
  @GET
  @Path("offer")
  @Produces("text/plain")
  public String offer() {
    return offer.get().map(Stored::value).orElse("nothing today");
  }

  /** Offers something else, on all servers. */
  @PUT
  @Path("offer")
  public void offer(String text) {
    offer.put(text);
  }
}
