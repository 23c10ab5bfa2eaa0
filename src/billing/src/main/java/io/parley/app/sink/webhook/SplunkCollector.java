package io.parley.app.sink.webhook;

import io.parley.outbound.HttpCalls.Response;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The event endpoint of Splunk's HTTP Event Collector. */
final class SplunkCollector implements Protocol {
  /** These codes come with status 400, although no event is at fault. */
  private static final Map<String, String> SETUP_FAULTS =
      Map.of(
          "7", "the token may not write to the index",
          "10", "the token has indexer acknowledgment, which must be turned off",
          "11", "the channel is invalid",
          "14", "indexer acknowledgment is turned off",
          "16", "the token must be in the header Authorization, and not in the URL",
          "21", "the token is invalid",
          "22", "the token is disabled");

  /** With these codes, the collector has indexed the events before the one that it names. */
  private static final Set<String> EVENT_FAULTS = Set.of("6", "12", "13");

  @Override
  public String mediaType() {
    return "application/json";
  }

  @Override
  public byte[] body(List<Item> items) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Item item : items) {
      out.writeBytes(item.json());
      out.write('\n');
    }
    return out.toByteArray();
  }

  @Override
  public Receipt read(Response response, int items) {
    if (response.status() != 400) {
      return Receipt.of(response);
    }
    Map<String, @Nullable Object> body = Protocol.members(response);
    String code = String.valueOf(body.get("code"));
    String fault = SETUP_FAULTS.get(code);
    if (fault != null) {
      return Receipt.failed("%s (Splunk's code %s)".formatted(fault, code));
    }
    String number = String.valueOf(body.get("invalid-event-number"));
    int invalid =
        EVENT_FAULTS.contains(code) && number.matches("[0-9]{1,4}") ? Integer.parseInt(number) : 0;
    // Without a plausible number no event counts as taken, so all of them are sent again.
    Set<Integer> taken =
        IntStream.range(0, invalid < items ? invalid : 0).boxed().collect(Collectors.toSet());
    return new Receipt(Receipt.Verdict.REFUSED, taken, response.text());
  }
}
