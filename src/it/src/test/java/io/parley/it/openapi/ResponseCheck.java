package io.parley.it.openapi;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test that has received responses that differ from openapi.yaml. The failure comes after
 * the test, because waits and load threads would catch an error and try again. JUnit finds this
 * extension as a service, and applies it to every test.
 */
public final class ResponseCheck implements AfterEachCallback, AfterAllCallback {
  /** Each mismatch that is not reported yet, with the first call that showed it. */
  private static final Map<String, String> MISMATCHES = new ConcurrentSkipListMap<>();

  private static final Set<Integer> RELEASED_PORTS = ConcurrentHashMap.newKeySet();

  /** Notes the mismatches of a response. Any thread. */
  public static void observe(HttpResponse<?> response) {
    if (RELEASED_PORTS.contains(response.uri().getPort())) {
      return;
    }
    Exchange exchange = Exchange.of(response);
    mismatches(exchange).forEach(one -> MISMATCHES.putIfAbsent(one, exchange.toString()));
  }

  private static List<String> mismatches(Exchange exchange) {
    try {
      return DescribedResponses.TODAY.mismatches(exchange);
    } catch (RuntimeException e) {
      return List.of("the validator failed: " + e);
    }
  }

  /**
   * Says whether the node at an HTTP port runs a released WAR, to which today's description does
   * not apply. This holds until the test class ends.
   */
  public static void setReleased(int port, boolean released) {
    if (released) {
      RELEASED_PORTS.add(port);
    } else {
      RELEASED_PORTS.remove(port);
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    report();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    RELEASED_PORTS.clear();
    report();
  }

  private static void report() {
    StringBuilder all = new StringBuilder();
    for (String mismatch : List.copyOf(MISMATCHES.keySet())) {
      all.append("\n").append(mismatch).append("\n    as in ").append(MISMATCHES.remove(mismatch));
    }
    if (!all.isEmpty()) {
      throw new AssertionError("Responses differ from openapi.yaml:" + all);
    }
  }
}
