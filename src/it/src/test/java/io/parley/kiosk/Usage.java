package io.parley.kiosk;

import io.parley.client.Parley;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.Map;

/** The results of {@link Metering}, whichever servers computed them. */
@Path("usage")
@RequestScoped
public class Usage {
  @Inject private Parley parley;

  /** Each customer's units as of the latest checkpoints. */
  @GET
  @Produces("application/json")
  public Map<String, Long> totals() {
    return parley.group(Metering.GROUP).read(Metering.UNITS);
  }
}
