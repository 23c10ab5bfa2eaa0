package io.parley.api.cloudevents;

import io.parley.api.http.MediaTypes;
import io.parley.api.problem.RequestException;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.Quoted;
import io.parley.api.text.Rfc3339;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules for the names and values of an event's attributes, in any mode. */
final class ContextAttributes {
  static final String SPEC_VERSION = "specversion";
  static final String ID = "id";
  static final String SOURCE = "source";
  static final String TYPE = "type";
  static final String CONTENT_TYPE = "datacontenttype";
  static final String SCHEMA = "dataschema";
  static final String TIME = "time";
  static final String KEY = "partitionkey";

  static final String VERSION = "1.0";

  private static final List<String> REQUIRED = List.of(SPEC_VERSION, ID, SOURCE, TYPE);
  private static final Set<String> OPTIONAL = Set.of(CONTENT_TYPE, SCHEMA, "subject", TIME);

  private ContextAttributes() {}

  static boolean isExtension(String name) {
    return !REQUIRED.contains(name) && !OPTIONAL.contains(name);
  }

  /**
   * Validates all attributes of an event.
   *
   * @param prefix goes before a name in an error
   */
  static void check(Map<String, String> attributes, String prefix) {
    for (String name : REQUIRED) {
      if (!attributes.containsKey(name)) {
        throw RequestException.invalid(prefix + name + ": got none, want this required attribute");
      }
    }
    attributes.forEach(
        (name, value) -> {
          String fault = wanted(name, value);
          if (fault != null) {
            throw invalid(prefix + name, value, fault);
          }
        });
  }

  static void checkName(String name, String prefix) {
    if (!isName(name) || name.equals(EventData.DATA)) {
      throw invalid("attribute name", prefix + name, "only a-z and 0-9, and not data");
    }
  }

  private static boolean isName(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if ((c < 'a' || c > 'z') && (c < '0' || c > '9')) {
        return false;
      }
    }
    return !name.isEmpty();
  }

  /** What the value should be; null if it is valid. */
  private static @Nullable String wanted(String name, String value) {
    if (!isPrintableAscii(value) && !value.codePoints().allMatch(ContextAttributes::isAllowed)) {
      return "no control characters, noncharacters or lone surrogates";
    }
    if (value.isEmpty() && (!isExtension(name) || name.equals(KEY))) {
      return "a string that is not empty";
    }
    return switch (name) {
      case SPEC_VERSION -> value.equals(VERSION) ? null : VERSION;
      case SOURCE -> uri(value).isPresent() ? null : "a URI reference, such as /shop/berlin";
      case SCHEMA -> uri(value).filter(URI::isAbsolute).isPresent() ? null : "an absolute URI";
      case CONTENT_TYPE -> MediaTypes.valid(value) ? null : "a media type, such as text/plain";
      case TIME ->
          Rfc3339.parse(value).isPresent()
              ? null
              : "an RFC 3339 time with up to 9 decimals, such as 2026-03-01T08:00:00Z";
      default -> null;
    };
  }

  private static boolean isPrintableAscii(String value) {
    for (int i = 0; i < value.length(); i++) {
      if (value.charAt(i) < ' ' || value.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }

  private static boolean isAllowed(int c) {
    // Unicode's noncharacters are this block and the last two code points of each plane.
    boolean noncharacter = (c >= 0xFDD0 && c <= 0xFDEF) || (c & 0xFFFE) == 0xFFFE;
    return !noncharacter
        && !Character.isISOControl(c)
        && Character.getType(c) != Character.SURROGATE;
  }

  static Optional<URI> uri(String text) {
    try {
      return Optional.of(new URI(text));
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Shows a member of a valid JSON object as it was written. */
  static RequestException invalidMember(String event, String name, String wanted) {
    return invalid(name, Objects.requireNonNull(JsonMembers.byName(event).get(name)), wanted);
  }

  static RequestException invalid(String name, String value, String wanted) {
    return RequestException.invalid(
        "%s: got %s, want %s".formatted(name, Quoted.of(value), wanted));
  }
}
