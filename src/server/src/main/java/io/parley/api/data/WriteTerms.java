package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.EntityTags;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.node.state.Expiry;
import io.parley.node.state.Precondition;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads the precondition and the expiry of a write, from its headers or from its batch line. */
final class WriteTerms {
  static final String EXPIRES = "expires";
  static final String IF_MATCH = "ifMatch";
  static final String IF_NONE_MATCH = "ifNoneMatch";

  private WriteTerms() {}

  /** A precondition is a read: its outcome tells whether the item exists, and its stamp. */
  static Precondition precondition(Rights rights, String name, HttpServletRequest request) {
    Precondition precondition = EntityTags.precondition(request);
    if (!precondition.equals(Precondition.NONE)) {
      rights.requireReadName(name);
    }
    return precondition;
  }

  static Precondition precondition(JsonFields line) {
    return new Precondition(stamps(line, IF_MATCH), stamps(line, IF_NONE_MATCH));
  }

  /** Whether a line's outcome depends on the stored value, so that it needs the right to read. */
  static boolean isConditional(JsonFields line) {
    return line.has(IF_MATCH) || line.has(IF_NONE_MATCH) || line.has(CounterType.AT_LEAST);
  }

  private static Optional<Precondition.Stamps> stamps(JsonFields line, String name) {
    return line.text(name, "a stamp in a string, or \"*\"").map(Precondition.Stamps::of);
  }

  static Expiry expiry(HttpServletRequest request) {
    return header(request, ParleyHeader.EXPIRES)
        .map(text -> ExpiryText.parse(ParleyHeader.EXPIRES.label(), text))
        .orElse(Expiry.NEVER);
  }

  static Expiry expiry(JsonFields line) {
    return line.text(EXPIRES, "a string with " + ExpiryText.FORMS)
        .map(text -> ExpiryText.parse(EXPIRES, text))
        .orElse(Expiry.NEVER);
  }

  /** A header that may occur once. */
  static Optional<String> header(HttpServletRequest request, ParleyHeader header) {
    List<String> given = Collections.list(request.getHeaders(header.label()));
    if (given.size() > 1) {
      throw RequestException.invalid(
          "%s: got %d of them, want one".formatted(header.label(), given.size()));
    }
    return given.stream().findFirst();
  }
}
