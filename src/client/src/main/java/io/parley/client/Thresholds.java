package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.view.ViewPages;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The thresholds of a view that has a period. When a key's total for a period reaches one, the
 * {@link #stream} gets one notice. No append is refused. Setting and deleting them need the role
 * {@code parley-admin}. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class Thresholds {
  private final Nodes nodes;
  private final String viewPath;
  private final String view;
  private final boolean allowsPartial;

  Thresholds(Nodes nodes, String viewPath, String view, boolean allowsPartial) {
    this.nodes = nodes;
    this.viewPath = viewPath;
    this.view = view;
    this.allowsPartial = allowsPartial;
  }

  /** The name of the stream that has the notices. */
  public String stream() {
    return "_thresholds." + view;
  }

  /**
   * Creates or replaces a threshold for each key. An equal one changes nothing.
   *
   * @param value the name of a count, sum, unique or max among the view's values
   * @throws RefusedException naming the argument that is wrong
   */
  public void set(String name, String value, BigDecimal at) {
    Outcome.of(setAsync(name, value, at));
  }

  /**
   * As {@link #set}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> setAsync(String name, String value, BigDecimal at) {
    return change("PUT", name, Json.object(members(value, at)));
  }

  /** As {@link #set}, for one key. */
  public void setForKey(String name, String value, BigDecimal at, String key) {
    Outcome.of(setForKeyAsync(name, value, at, key));
  }

  /**
   * As {@link #setForKey}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> setForKeyAsync(
      String name, String value, BigDecimal at, String key) {
    Map<String, String> members = members(value, at);
    members.put("key", Json.quoted(Arguments.attribute("key", key)));
    return change("PUT", name, Json.object(members));
  }

  private static Map<String, String> members(String value, BigDecimal at) {
    Map<String, String> members = new LinkedHashMap<>();
    members.put("value", Json.quoted(Objects.requireNonNull(value, "value")));
    members.put("at", Json.quoted(Objects.requireNonNull(at, "at").toString()));
    return members;
  }

  /**
   * Deletes a threshold. Its notices stay.
   *
   * @throws RefusedException if there is no such threshold
   */
  public void delete(String name) {
    Outcome.of(deleteAsync(name));
  }

  /**
   * As {@link #delete}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> deleteAsync(String name) {
    return change("DELETE", name, "");
  }

  private CompletableFuture<Void> change(String method, String name, String json) {
    String path = viewPath + "/thresholds/" + Arguments.name("threshold", name);
    return nodes.call(Request.json(method, path, json)).thenAccept(_ -> {});
  }

  /** All of them, by name. */
  public Stream<Threshold> list() {
    return new ViewPages(nodes, viewPath + "/thresholds").items(Threshold::new);
  }

  /**
   * A key's totals for the present period, one for each threshold that applies to it.
   *
   * @throws PartialResultException if they would leave entries out; see {@link View#allowPartial}
   */
  public List<Usage> usage(String key) {
    return read(viewPath + "/usage", key);
  }

  /**
   * As {@link #usage(String)}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<Usage>> usageAsync(String key) {
    return Threads.inBackground(() -> usage(key));
  }

  /**
   * The same for any period.
   *
   * @param period as in {@link ViewPeriod#name}
   */
  public List<Usage> usage(String key, String period) {
    return read(viewPath + "/usage?period=" + Arguments.period(period), key);
  }

  /**
   * As {@link #usage(String, String)}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<Usage>> usageAsync(String key, String period) {
    return Threads.inBackground(() -> usage(key, period));
  }

  private List<Usage> read(String path, String key) {
    String query = Nodes.withParameter(path, "key", Arguments.attribute("key", key));
    return ViewPages.read(nodes, query, allowsPartial).objects("items", Usage::new);
  }

  /**
   * One threshold. Immutable.
   *
   * @since 1.0.0
   */
  public static final class Threshold {
    private final JsonObject json;

    private Threshold(JsonObject json) {
      this.json = json;
    }

    /** Its name within the view. */
    public String name() {
      return json.text("name");
    }

    /** The name of the view's value. */
    public String value() {
      return json.text("value");
    }

    /** The level, without trailing zeros after the decimal point. */
    public BigDecimal at() {
      return new BigDecimal(json.text("at"));
    }

    /** Empty if it applies to each key. */
    public Optional<String> key() {
      return json.findText("key");
    }

    /** Why it does not fit the view any more, and so is not checked. */
    public Optional<String> problem() {
      return json.findText("problem");
    }

    @Override
    public String toString() {
      return "Threshold[name=%s, value=%s, at=%s]".formatted(name(), value(), at());
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public String getName() {
      return name();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public String getValue() {
      return value();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public BigDecimal getAt() {
      return at();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public Optional<String> getKey() {
      return key();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public Optional<String> getProblem() {
      return problem();
    }
  }

  /**
   * A key's total beside a threshold. Immutable.
   *
   * @since 1.0.0
   */
  public static final class Usage {
    private final JsonObject json;

    private Usage(JsonObject json) {
      this.json = json;
    }

    /** The threshold, with the key that was asked for. */
    public Threshold threshold() {
      return new Threshold(json);
    }

    /** It is 0 if the key has no entries. */
    public BigDecimal total() {
      return new BigDecimal(json.text("total"));
    }

    /** Whether the total is now at the threshold or above it. */
    public boolean crossed() {
      return json.isTrue("crossed");
    }

    /** Whether the total may lack entries. */
    public boolean partial() {
      return json.isTrue("partial");
    }

    @Override
    public String toString() {
      return "Usage[%s, total=%s]".formatted(threshold(), total());
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public Threshold getThreshold() {
      return threshold();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public BigDecimal getTotal() {
      return total();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public boolean isCrossed() {
      return crossed();
    }

    /**
     * A getter for JSON-B.
     *
     * @hidden
     */
    public boolean isPartial() {
      return partial();
    }
  }
}
