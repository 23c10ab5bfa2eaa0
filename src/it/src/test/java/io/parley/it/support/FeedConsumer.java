package io.parley.it.support;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads the feed over HTTP, and takes its cursor from node to node. */
@NullMarked
public final class FeedConsumer {
  private final String filter;
  private final List<JsonObject> items = new ArrayList<>();
  private String after = "";

  /** Starts at the beginning. The filter is a query such as {@code stream=orders}, or empty. */
  public FeedConsumer(String filter) {
    this.filter = filter.isEmpty() ? "" : "&" + filter;
  }

  /** Requests one page, and consumes it unless the response is an error. */
  public NodeClient.Answer poll(NodeClient node, int limit) {
    NodeClient.Answer response =
        node.call("GET", "/log/feed?corrections=false&limit=" + limit + filter + after, null, null);
    if (response.status() == 200) {
      JsonObject page = response.json();
      items.addAll(page.getJsonArray("items").getValuesAs(JsonObject.class));
      after = "&after=" + page.getString("next");
    }
    return response;
  }

  /** Reads to the end, each page at the next of these nodes. */
  public FeedConsumer drain(NodeClient... nodes) {
    boolean more = true;
    for (int page = 0; more; page++) {
      more = poll(nodes[page % nodes.length], 400).expect(200).json().getBoolean("more");
    }
    return this;
  }

  /** What it has consumed, in order. */
  public List<JsonObject> items() {
    return List.copyOf(items);
  }
}
