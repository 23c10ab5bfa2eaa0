package io.parley.api.cloudevents;

import io.parley.api.http.Preferences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What Knative's data plane contract asks of a subscriber. */
public final class KnativeDelivery {
  /** The attributes that may differ between attempts to deliver one event. */
  private static final Set<String> PER_ATTEMPT =
      Set.of("traceparent", "tracestate", "knativearrivaltime", "knativebrokerttl");

  private KnativeDelivery() {}

  /**
   * Whether the sender takes a response's body for a reply event. It fails the delivery for any
   * other body.
   *
   * @param preferences the request's {@code Prefer} headers
   */
  public static boolean is(List<String> preferences) {
    return Preferences.value(preferences, "reply").filter(String::isEmpty).isPresent();
  }

  /** The attributes that all attempts share. */
  static Map<String, String> ofTheEvent(Map<String, String> attributes) {
    Map<String, String> lasting = new HashMap<>(attributes);
    lasting.keySet().removeAll(PER_ATTEMPT);
    return lasting;
  }
}
