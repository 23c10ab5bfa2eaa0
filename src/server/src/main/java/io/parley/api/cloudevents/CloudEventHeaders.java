package io.parley.api.cloudevents;

import io.parley.api.http.Paths;
import io.parley.api.http.PercentEncoding;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code ce-} headers of a request.
 *
 * @param sent the values of each attribute, whose name is in lower case and without the prefix
 */
public record CloudEventHeaders(SortedMap<String, List<String>> sent) {
  /** The code of the warning about headers that were not stored. */
  public static final String WARNING_CODE = "headers-not-stored";

  static final String PREFIX = "ce-";

  private static final String ADVICE =
      "send CloudEvents to POST " + Paths.BASE + "/streams/%s/events";
  private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

  public static CloudEventHeaders of(HttpServletRequest request) {
    SortedMap<String, List<String>> sent = new TreeMap<>();
    for (String name : Collections.list(request.getHeaderNames())) {
      if (name.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
        sent.put(
            name.substring(PREFIX.length()).toLowerCase(Locale.ROOT),
            Collections.list(request.getHeaders(name)));
      }
    }
    return new CloudEventHeaders(sent);
  }

  /** For a route that would not store them. */
  public void requireNone(String stream) {
    if (!sent.isEmpty()) {
      throw RequestException.invalid(
          "header: got %s, want no ce- header on this route; %s"
              .formatted(names(sent.keySet()), ADVICE.formatted(stream)));
    }
  }

  /** For a route that would store a structured event or a batch without reading its identity. */
  public static void requireNoEvent(@Nullable String contentType, String stream) {
    if (contentType != null
        && contentType.toLowerCase(Locale.ROOT).startsWith("application/cloudevents")) {
      throw RequestException.invalid(
          "Content-Type: got %s, want no CloudEvent on this route; %s"
              .formatted(Quoted.of(contentType), ADVICE.formatted(stream)));
    }
  }

  /** For a body that holds the attributes itself; empty if the headers only repeat them. */
  Optional<String> warningBeside(Map<String, String> attributes) {
    List<String> others = new ArrayList<>();
    sent.forEach(
        (name, values) -> {
          if (!values.stream()
              .allMatch(
                  value ->
                      decode(name, value)
                          .filter(text -> text.equals(attributes.get(name)))
                          .isPresent())) {
            others.add(name);
          }
        });
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The headers %s were not stored; with this Content-Type, only the body counts"
                .formatted(names(others)));
  }

  private static String names(Collection<String> attributes) {
    return Quoted.of(PREFIX + String.join(", " + PREFIX, attributes));
  }

  /** The validated attributes of an event in binary mode. */
  Map<String, String> attributes() {
    if (sent.isEmpty()) {
      throw RequestException.invalid(
          "got no ce- header, want ce-specversion, ce-id, ce-source and ce-type, or Content-Type %s or %s"
              .formatted(StructuredEvent.MEDIA_TYPE, CloudEventFeed.MEDIA_TYPE));
    }
    Map<String, String> attributes = new TreeMap<>();
    sent.forEach((name, values) -> attributes.put(name, attribute(name, values)));
    ContextAttributes.check(attributes, PREFIX);
    return attributes;
  }

  private static String attribute(String name, List<String> values) {
    ContextAttributes.checkName(name, PREFIX);
    String header = PREFIX + name;
    if (values.size() != 1) {
      throw RequestException.invalid(
          "%s: got %d of them, want one".formatted(header, values.size()));
    }
    String value = values.get(0);
    if (name.equals(ContextAttributes.CONTENT_TYPE)) {
      throw ContextAttributes.invalid(header, value, "it only as Content-Type");
    }
    return decode(name, value)
        .orElseThrow(() -> ContextAttributes.invalid(header, value, "percent-encoded UTF-8"));
  }

  /** Some SDKs do not encode. So a value that no encoder can have written is taken literally. */
  private static Optional<String> decode(String name, String header) {
    // Servers disagree on the charset of other bytes, so one id could become two.
    if (header.chars().anyMatch(c -> c > 0x7F)) {
      return Optional.empty();
    }
    Matcher quoted = QUOTED.matcher(header);
    String value = quoted.matches() ? quoted.group(1).replaceAll("\\\\(.)", "$1") : header;
    if (BARE_PERCENT.matcher(value).find()) {
      return Optional.of(value);
    }
    // An SDK that does not encode sends a URI with its own escapes, such as /a%20b. If decoding
    // leaves no valid URI, the escapes belonged to the URI and are kept.
    boolean uri = name.equals(ContextAttributes.SOURCE) || name.equals(ContextAttributes.SCHEMA);
    return PercentEncoding.decoded(value)
        .map(text -> uri && ContextAttributes.uri(text).isEmpty() ? value : text);
  }
}
