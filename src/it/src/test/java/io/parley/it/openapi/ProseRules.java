package io.parley.it.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/**
 * The responses that openapi.yaml describes only in words. A {@code oneOf} in its schemas would
 * change the return types of generated clients, and break the programs that use them.
 */
final class ProseRules {
  private static final Pattern EVENTS = Pattern.compile("POST .*/v1/streams/[^/]+/events/?");
  private static final Pattern STREAM_PATTERN =
      Pattern.compile(".*/v1/streams/[^/]*(\\*|%2[Aa])[^/]*/?");
  private static final Pattern NUMBER_WRITE =
      Pattern.compile("POST .*/v1/(counters/|maxima/|log/removals).*");
  private static final Pattern NAME_ONLY = Pattern.compile("\\{\"name\":\"([^\"\\\\]|\\\\.)+\"}");

  private ProseRules() {}

  /** Knative gets no body, because it would take one for a new event. */
  static boolean acknowledgesKnative(Exchange exchange) {
    return succeeds(EVENTS, exchange)
        && exchange.request().headers().allValues("Prefer").stream()
            .anyMatch(one -> one.contains("reply"));
  }

  /** A stream's routes return a PatternPolicy if the path names a pattern. */
  static boolean returnsPatternPolicy(Exchange exchange) {
    return succeeds(STREAM_PATTERN, exchange);
  }

  /** A caller who may write a counter or maximum but not read it gets only its name. */
  static boolean hidesValue(Exchange exchange) {
    return succeeds(NUMBER_WRITE, exchange)
        && exchange
            .body()
            .filter(body -> NAME_ONLY.matcher(new String(body, UTF_8)).matches())
            .isPresent();
  }

  private static boolean succeeds(Pattern call, Exchange exchange) {
    return exchange.status() < 300
        && call.matcher(exchange.request().method() + " " + exchange.request().uri().getRawPath())
            .matches();
  }
}
