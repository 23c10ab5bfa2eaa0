package io.parley.app.sink.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.outbound.HttpCalls.Response;
import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The {@code _bulk} endpoint of Elasticsearch, which reports on each entry inside a 200. */
final class ElasticBulk implements Protocol {
  private static final int RESULT_BYTES = 4096;

  /** These come with status 400, although no document is at fault. */
  private static final Set<String> INDEX_FAULTS =
      Set.of("index_closed_exception", "invalid_index_name_exception");

  @Override
  public String mediaType() {
    return "application/x-ndjson";
  }

  /** Data streams take only {@code create}. With an id, it also stores no entry twice. */
  @Override
  public byte[] body(List<Item> items) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Item item : items) {
      out.writeBytes(("{\"create\":{\"_id\":\"" + item.id() + "\"}}\n").getBytes(UTF_8));
      out.writeBytes(item.json());
      out.write('\n');
    }
    return out.toByteArray();
  }

  /**
   * Allows three times the request's size on top of the results, because an error and its causes
   * may each quote a whole value.
   */
  @Override
  public int responseBytes(int items, int requestBytes) {
    long bytes = Poster.RESPONSE_BYTES + (long) RESULT_BYTES * items + 3L * requestBytes;
    return (int) Math.min(Integer.MAX_VALUE, bytes);
  }

  @Override
  public Receipt read(Response response, int items) {
    Map<String, @Nullable Object> body = Protocol.members(response);
    if (response.status() / 100 != 2) {
      return "action_request_validation_exception".equals(object(body.get("error")).get("type"))
          ? Receipt.failed("the URL must name the index, as in /INDEX/_bulk")
          : Receipt.of(response);
    }
    if (Boolean.FALSE.equals(body.get("errors"))) {
      return Receipt.ACCEPTED;
    }
    return body.get("items") instanceof List<?> results && results.size() == items
        ? read(results)
        : Receipt.failed("the body lacks a result for each entry. The URL must end with /_bulk");
  }

  private static Receipt read(List<?> results) {
    Set<Integer> taken = new HashSet<>();
    String refusal = null;
    String failure = null;
    for (int i = 0; i < results.size(); i++) {
      Map<?, ?> result = object(object(results.get(i)).get("create"));
      Map<?, ?> error = object(result.get("error"));
      String status = word(result.get("status"));
      String type = word(error.get("type"));
      String summary = "an entry got status %s (%s)".formatted(status, type);
      // A conflict means that the index has this id from an earlier request.
      if (status.matches("2[0-9]{2}|409")) {
        taken.add(i);
      } else if (status.matches("400|413") && !INDEX_FAULTS.contains(type)) {
        refusal = summary + " " + Objects.toString(error.get("reason"), "");
      } else {
        failure = summary;
      }
    }
    if (failure != null) {
      return new Receipt(Receipt.Verdict.FAILED, taken, failure);
    }
    return refusal == null
        ? Receipt.ACCEPTED
        : new Receipt(Receipt.Verdict.REFUSED, taken, refusal);
  }

  private static Map<?, ?> object(@Nullable Object value) {
    return value instanceof Map<?, ?> members ? members : Map.of();
  }

  /**
   * The value if it is a single word, or else "unknown". Longer text might quote an entry, and
   * failures are stored where no erasure reaches them.
   */
  private static String word(@Nullable Object value) {
    return value instanceof String text && text.matches("\\w{1,80}") ? text : "unknown";
  }
}
