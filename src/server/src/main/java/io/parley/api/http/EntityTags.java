package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.node.state.Precondition;
import io.parley.node.state.Precondition.Stamps;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Entity tags in requests (RFC 9110, sections 8.8.3 and 13). The tag of a register or an entry is
 * its stamp. The tag of a state is its root.
 *
 * <p>Nothing has a modification date. Two writes in one second would share a date, and a late write
 * could be older than one already read. So date conditions are ignored, as sections 13.1.3 and
 * 13.1.4 say.
 */
public final class EntityTags {
  private static final Pattern TAG = Pattern.compile("(W/)?\"([\\x21\\x23-\\x7e\\x80-\\xff]*+)\"");

  /** Limits the tags in one header, because each is checked. */
  private static final int MAX_TAGS = 100;

  private EntityTags() {}

  /** The preconditions of a request. */
  public static Precondition precondition(HttpHeaders headers) {
    return precondition(
        headers.getRequestHeader(HttpHeaders.IF_MATCH),
        headers.getRequestHeader(HttpHeaders.IF_NONE_MATCH));
  }

  /** The same, also outside JAX-RS. */
  public static Precondition precondition(HttpServletRequest request) {
    return precondition(
        Collections.list(request.getHeaders(HttpHeaders.IF_MATCH)),
        Collections.list(request.getHeaders(HttpHeaders.IF_NONE_MATCH)));
  }

  public static Precondition precondition(List<String> ifMatch, List<String> ifNoneMatch) {
    return new Precondition(
        stamps(HttpHeaders.IF_MATCH, ifMatch, false),
        stamps(HttpHeaders.IF_NONE_MATCH, ifNoneMatch, true));
  }

  /**
   * Whether the client already has this version, so there is nothing to send.
   *
   * @throws RequestException if If-Match asks for a different version
   */
  public static boolean unchanged(Precondition condition, String tag) {
    if (condition.match().isPresent() && !condition.match().get().have(tag)) {
      throw new RequestException(
          ProblemKind.PRECONDITION_FAILED,
          "If-Match: got %s, this node has \"%s\"; read without If-Match to get that version"
              .formatted(condition.match().get().named(), tag));
    }
    return condition.noneMatch().map(tags -> tags.have(tag)).orElse(false);
  }

  /**
   * Parses a list of tags; empty if the header is missing.
   *
   * @param weak whether weak tags can match; if not, they are kept in a form that equals no stamp
   */
  private static Optional<Stamps> stamps(String header, List<String> lines, boolean weak) {
    if (lines == null || lines.isEmpty()) {
      return Optional.empty();
    }
    String list = String.join(", ", lines).strip();
    return Optional.of(
        list.equals("*") ? Stamps.all() : new Stamps(false, tags(header, list, weak)));
  }

  private static Set<String> tags(String header, String list, boolean weak) {
    Set<String> tags = new HashSet<>();
    Matcher tag = TAG.matcher(list);
    int at = afterSeparators(list, 0);
    while (at < list.length()) {
      if (!tag.region(at, list.length()).lookingAt() || tags.size() == MAX_TAGS) {
        throw malformed(header, list);
      }
      tags.add(tag.group(1) == null || weak ? tag.group(2) : "weak \"" + tag.group(2) + '"');
      at = afterSeparators(list, tag.end());
      // White space alone does not separate two tags.
      if (at < list.length() && list.substring(tag.end(), at).indexOf(',') < 0) {
        throw malformed(header, list);
      }
    }
    if (tags.isEmpty()) {
      throw malformed(header, list);
    }
    return tags;
  }

  /** Skips white space and commas from {@code at}, and returns the next index. */
  private static int afterSeparators(String list, int at) {
    int end = at;
    while (end < list.length() && ", \t".indexOf(list.charAt(end)) >= 0) {
      end++;
    }
    return end;
  }

  private static RequestException malformed(String header, String list) {
    return RequestException.invalid(
        "%s: got %s, want * or at most %d tags in double quotes, separated by commas"
            .formatted(header, Quoted.of(list), MAX_TAGS));
  }
}
