package io.parley.api.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.Limits;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Media types as text (RFC 9110, section 8.3.1): what is well-formed, and what kind it is. */
public final class MediaTypes {
  public static final String JSON = "application/json";
  public static final String LINES = "application/x-ndjson";
  static final String MERGE_PATCH = "application/merge-patch+json";
  public static final String BYTES = "application/octet-stream";

  /** JSON Lines has no registered media type, so tools use many. */
  private static final Set<String> LINES_ALIASES =
      Set.of(
          LINES,
          "application/ndjson",
          "application/jsonl",
          "application/x-jsonl",
          "application/jsonlines",
          "application/x-jsonlines",
          "application/json-lines",
          "application/json-seq");

  // Every quantifier is possessive, so that client input cannot cause backtracking.
  static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]++";
  private static final String QUOTED = "\"(?:[ !#-\\[\\]-~]|\\\\[ -~])*+\"";
  private static final String PARAMETERS =
      "(?: *+; *+(?:%s=(?:%s|%s))?+)*+".formatted(TOKEN, TOKEN, QUOTED);
  private static final Pattern SYNTAX =
      Pattern.compile("(%s/%s)%s".formatted(TOKEN, TOKEN, PARAMETERS));

  /** What was found out about one media type. */
  private record Analysis(String mediaType, String essence, Optional<Charset> charset) {}

  /**
   * Caches the latest result, because each write asks about its media type several times, and the
   * lines of a batch mostly share one.
   */
  private static volatile Analysis last = new Analysis("", "", Optional.empty());

  private MediaTypes() {}

  private static Analysis analysis(String mediaType) {
    Analysis known = last;
    if (!known.mediaType().equals(mediaType)) {
      Matcher matcher = SYNTAX.matcher(mediaType);
      String essence = matcher.matches() ? matcher.group(1).toLowerCase(Locale.ROOT) : "";
      known = new Analysis(mediaType, essence, charset(mediaType, essence));
      last = known;
    }
    return known;
  }

  /**
   * Whether the text is a well-formed media type that can be stored: it has no wildcard and no tab,
   * and is not too long.
   */
  public static boolean valid(String text) {
    return text.length() <= Limits.MAX_MEDIA_TYPE_CHARS
        && !essence(text).isEmpty()
        && !essence(text).contains("*");
  }

  /**
   * The media type of a body.
   *
   * @param header the Content-Type; null or empty: {@link #BYTES}
   */
  public static String ofBody(@Nullable String header) {
    if (header == null || header.isBlank()) {
      return BYTES;
    }
    String text = header.strip();
    if (!valid(text)) {
      throw new RequestException(
          ProblemKind.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type: got %s, want a media type of at most %d characters, such as %s"
              .formatted(Quoted.of(text), Limits.MAX_MEDIA_TYPE_CHARS, JSON));
    }
    return text;
  }

  /** Type and subtype in lower case, without parameters. */
  public static String essence(String mediaType) {
    return analysis(mediaType).essence();
  }

  /** Whether a body of this type holds several JSON values, which {@link Lines} splits. */
  public static boolean isLines(String mediaType) {
    return LINES_ALIASES.contains(essence(mediaType));
  }

  public static boolean isJson(String mediaType) {
    return isJsonEssence(essence(mediaType));
  }

  private static boolean isJsonEssence(String essence) {
    return essence.equals(JSON) || essence.endsWith("+json");
  }

  /** The parameters of a valid media type, with names in lower case. */
  public static Map<String, String> parameters(String mediaType) {
    return parsed(mediaType).parameters();
  }

  /** A media type in its parts. */
  static MediaRange parsed(String mediaType) {
    return MediaRange.list(mediaType)
        .flatMap(ranges -> ranges.stream().findFirst())
        .orElseThrow(() -> new InvalidInputException("media type: got " + Quoted.of(mediaType)));
  }

  /**
   * The charset of a text media type; empty for other types and unknown charsets. JSON is UTF-8
   * whatever a parameter says (RFC 8259, sections 8.1 and 11).
   */
  public static Optional<Charset> textCharset(String mediaType) {
    return analysis(mediaType).charset();
  }

  private static Optional<Charset> charset(String mediaType, String essence) {
    if (isJsonEssence(essence) || essence.equals(LINES)) {
      return Optional.of(StandardCharsets.UTF_8);
    }
    boolean text =
        essence.startsWith("text/")
            || essence.equals("application/xml")
            || essence.endsWith("+xml")
            || essence.equals("application/x-www-form-urlencoded");
    if (!text) {
      return Optional.empty();
    }
    try {
      String charset = parsed(mediaType).parameters().get("charset");
      return Optional.of(charset == null ? StandardCharsets.UTF_8 : Charset.forName(charset));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
