package io.parley.api.admin;

import io.parley.api.problem.RequestException;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.node.Service;
import io.parley.node.monitor.Figure;
import io.parley.node.monitor.History;
import io.parley.node.monitor.NodeMonitor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Figures of this node's last hour. */
@Path("history")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class HistoryResource {
  @Inject private Service<NodeMonitor> monitor;

  /** One array per figure, ready for charts. A step without a value is null. */
  @GET
  public Response history(@QueryParam("after") String after) {
    List<History.Sample> samples = monitor.get().history().after(number(after));
    JsonArrayBuilder times = Json.array();
    samples.forEach(sample -> times.add(Times.rfc3339(sample.time())));
    JsonObjectBuilder json = Json.object().add("step", History.STEP.toString()).add("time", times);
    for (Figure figure : Figure.values()) {
      JsonArrayBuilder values = Json.array();
      samples.forEach(
          sample -> {
            Double value = sample.figures().get(figure);
            if (value == null) {
              values.addNull();
            } else {
              values.add(rounded(value));
            }
          });
      json.add(figure.label(), values);
    }
    JsonArrayBuilder refused = Json.array();
    for (History.Sample sample : samples) {
      JsonObjectBuilder reasons = Json.object();
      sample.refused().forEach((reason, rate) -> reasons.add(reason, rounded(rate)));
      refused.add(reasons);
    }
    json.add("refusedByReason", refused);
    if (!samples.isEmpty()) {
      json.add("next", Long.toString(samples.get(samples.size() - 1).number()));
    }
    return Responses.json(json);
  }

  private static BigDecimal rounded(double value) {
    return BigDecimal.valueOf(value).setScale(2, RoundingMode.HALF_UP).stripTrailingZeros();
  }

  private static long number(String after) {
    if (after == null) {
      return 0;
    }
    if (!after.matches("[0-9]{1,18}")) {
      throw RequestException.invalid(
          "after: got " + Quoted.of(after) + ", want the \"next\" of an earlier answer");
    }
    return Long.parseLong(after);
  }
}
