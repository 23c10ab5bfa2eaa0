package io.parley.api.http;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The transfer codings of a request's body (RFC 9112, sections 6.1 and 6.3). Servers treat any
 * coding as "chunked", so a proxy may read a different body from the same bytes.
 */
final class TransferCodings {
  private static final String CHUNKED = "chunked";
  private static final Pattern ONLY_CHUNKED =
      Pattern.compile("[, \t]*+chunked[, \t]*+", Pattern.CASE_INSENSITIVE);

  private TransferCodings() {}

  /** What becomes of a request with these codings. */
  enum Verdict {
    UNDERSTOOD,
    /** Where the body ends cannot be known. */
    MALFORMED,
    /** A coding that is not known here. */
    UNKNOWN
  }

  /** Checks all header lines as one list. No lines means no codings. */
  static Verdict of(List<String> lines) {
    // The parser is lenient, so it only chooses between the two refusals.
    if (lines.isEmpty() || ONLY_CHUNKED.matcher(String.join(",", lines)).matches()) {
      return Verdict.UNDERSTOOD;
    }
    List<String> codings =
        Stream.of(ContentCodings.elements(lines))
            .map(coding -> coding.getName().toLowerCase(Locale.ROOT))
            .toList();
    int chunked = codings.indexOf(CHUNKED);
    boolean wellFormed =
        !codings.isEmpty()
            && codings.stream().allMatch(coding -> coding.matches(MediaTypes.TOKEN))
            && (chunked < 0 || (chunked > 0 && chunked == codings.size() - 1));
    return wellFormed ? Verdict.UNKNOWN : Verdict.MALFORMED;
  }
}
