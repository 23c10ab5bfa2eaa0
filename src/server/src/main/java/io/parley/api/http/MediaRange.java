package io.parley.api.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Media types that a client accepts (RFC 9110, section 12.5.1).
 *
 * <p>No library reads these. JAX-RS needs a server's runtime, which the in-memory cluster lacks.
 * HttpCore accepts malformed parameters, and keeps backslashes in values that events hash.
 *
 * @param type in lower case; a star is any
 * @param subtype in lower case; a star is any
 * @param parameters names in lower case, without the weight
 * @param weight from 0, which refuses the range, to 1
 */
record MediaRange(String type, String subtype, Map<String, String> parameters, double weight) {
  private static final String ANY = "*";
  private static final String WEIGHT = "q";

  /** The last form is not in the RFC, but Java's own client sends it. */
  private static final String WEIGHTS = "1(\\.0{0,3})?|0(\\.[0-9]{0,3})?|\\.[0-9]{1,3}";

  // Every quantifier is possessive, so that client input cannot cause backtracking.
  private static final Pattern PARAMETER =
      Pattern.compile(
          "(%s)=(?:(%<s)|\"((?:\\\\[%s]|[%<s&&[^\"\\\\]])*+)\")"
              .formatted(MediaTypes.TOKEN, "\\t\\x20-\\x7e\\x80-\\x{10ffff}"));

  /** One element of a list. A lone star is any type: Java's own client sends it. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?:(?<type>%s)/(?<subtype>%<s)|\\*)(?<parameters>(?:[ \t]*+;[ \t]*+(?:%s)?+)*+)[ \t]*+(?:,[, \t]*+|\\z)"
              .formatted(MediaTypes.TOKEN, PARAMETER));

  private static final Pattern EMPTY_ELEMENTS = Pattern.compile("^[, \t]++");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

  /** Reads a list of ranges without interpreting their weights; empty if it is malformed. */
  static Optional<List<MediaRange>> list(String header) {
    String text = EMPTY_ELEMENTS.matcher(header).replaceFirst("");
    List<MediaRange> ranges = new ArrayList<>();
    Matcher element = ELEMENT.matcher(text);
    for (int at = 0; at < text.length(); at = element.end()) {
      if (!element.region(at, text.length()).lookingAt()) {
        return Optional.empty();
      }
      ranges.add(
          new MediaRange(
              Objects.requireNonNullElse(element.group("type"), ANY).toLowerCase(Locale.ROOT),
              Objects.requireNonNullElse(element.group("subtype"), ANY).toLowerCase(Locale.ROOT),
              parametersIn(element.group("parameters")),
              1));
    }
    return Optional.of(ranges);
  }

  /** Lower-cases names and unquotes values. If a name repeats, the first value wins. */
  private static Map<String, String> parametersIn(String text) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (Matcher one = PARAMETER.matcher(text); one.find(); ) {
      parameters.putIfAbsent(
          one.group(1).toLowerCase(Locale.ROOT),
          one.group(2) != null ? one.group(2) : ESCAPE.matcher(one.group(3)).replaceAll("$1"));
    }
    return parameters;
  }

  /** This range with its parameter {@code q} as the weight; empty if that is malformed. */
  Optional<MediaRange> weighted() {
    Map<String, String> others = new LinkedHashMap<>(parameters);
    String text = others.remove(WEIGHT);
    if (text == null) {
      return Optional.of(this);
    }
    return text.matches(WEIGHTS)
        ? Optional.of(new MediaRange(type, subtype, others, Double.parseDouble(text)))
        : Optional.empty();
  }

  /**
   * How closely this range matches a media type; negative if it does not match. The closest range
   * decides. The ranks are 0 for any type, 1 for any subtype of this type, 2 for the exact type
   * with other parameters, and 3 for the exact type, plus one for each parameter.
   *
   * <p>An accepted range still matches, at a lower rank, if the type lacks its parameters, because
   * clients name a charset for types that have none. A refused range matches only if all its
   * parameters do.
   */
  int precision(MediaRange mediaType) {
    boolean parametersMatch =
        parameters.entrySet().stream()
            .allMatch(
                p ->
                    p.getKey().equals("charset")
                        ? p.getValue().equalsIgnoreCase(mediaType.parameters().get("charset"))
                        : p.getValue().equals(mediaType.parameters().get(p.getKey())));
    if (!parametersMatch && weight == 0) {
      return -1;
    }
    if (type.equals(mediaType.type()) && subtype.equals(mediaType.subtype())) {
      return parametersMatch ? 3 + parameters.size() : 2;
    }
    if (subtype.equals(ANY)) {
      return type.equals(mediaType.type()) ? 1 : type.equals(ANY) ? 0 : -1;
    }
    return -1;
  }
}
