package io.parley.app.view;

import static io.parley.json.DefinitionJson.members;
import static io.parley.json.DefinitionJson.texts;
import static io.parley.json.DefinitionJson.wrong;

import io.parley.app.view.ViewDefinition.Condition;
import io.parley.app.view.ViewDefinition.Field;
import io.parley.app.view.payload.Decimals;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.json.JsonTree;
import io.parley.json.Pointer;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.text.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and validates the JSON of a {@link ViewDefinition}. Each error names the wrong member. */
public final class DefinitionParser {
  private static final List<String> KNOWN =
      List.of(
          "streams",
          "where",
          "time",
          "zone",
          "key",
          "fields",
          "values",
          "period",
          "grace",
          "periodStart",
          "since",
          "computed",
          "filter",
          "text",
          "rules");

  private static final List<Window> PERIODS =
      List.of(Window.DAY, Window.WEEK, Window.MONTH, Window.QUARTER);

  /** Queries and the columns of CSV use these beside the names of fields and values. */
  private static final List<String> RESERVED =
      List.of("key", "stream", "site", "start", "end", "time", "origin", "sequence", "payload");

  private static final List<String> KINDS =
      Arrays.stream(Measure.Kind.values()).map(Measure.Kind::label).toList();
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");
  private static final String OPTIONAL = "optional";

  private final Map<String, @Nullable Object> all;
  private final Formulas formulas;

  private DefinitionParser(Map<String, @Nullable Object> members) {
    all = DefinitionJson.only("", members, KNOWN);
    Map<String, @Nullable Object> computed =
        members("computed", all.get("computed"), ViewLimits.COMPUTED);
    computed.keySet().forEach(name -> requireForm("computed", name));
    formulas = Formulas.parse(computed, all.get("filter"));
  }

  /**
   * Parses a definition, with its earlier {@link Versions} if it is a stored one.
   *
   * @param rules the rules to use unless the definition names or needs others
   */
  static ViewDefinition parse(String json, int rules) {
    Map<String, @Nullable Object> members = DefinitionJson.parse(json);
    Object stored = members.remove(Versions.MEMBER);
    ViewDefinition view = parse(members, rules);
    if (stored == null) {
      return view;
    }
    // DefinitionWriter.stored has written this:
    // {"earlier":[{"until":…,"definition":…}],"kept":{…}}. The last argument of members() is the
    // most members that an object may have.
    Map<String, @Nullable Object> versions = members(Versions.MEMBER, stored, 2);
    List<Versions.Earlier> earlier = new ArrayList<>();
    for (Object one : versions.get("earlier") instanceof List<?> items ? items : List.of()) {
      Map<String, @Nullable Object> its = members(Versions.MEMBER, one, 2);
      earlier.add(
          new Versions.Earlier(
              String.valueOf(its.get("until")),
              parse(
                  members(Versions.MEMBER, its.get("definition"), Integer.MAX_VALUE),
                  ViewDefinition.STRICT_RULES)));
    }
    SortedMap<String, Integer> kept = new TreeMap<>();
    members(Versions.MEMBER, versions.get("kept"), Integer.MAX_VALUE)
        .forEach((period, index) -> kept.put(period, Integer.valueOf(String.valueOf(index))));
    return view.withEarlier(List.copyOf(earlier))
        .with(new ClosedBounds(Collections.emptySortedMap(), kept));
  }

  private static ViewDefinition parse(Map<String, @Nullable Object> members, int rules) {
    DefinitionParser parser = new DefinitionParser(members);
    ViewDefinition view = parser.definition();
    return view.withRules(rules(parser.all.get("rules"), view, rules));
  }

  private ViewDefinition definition() {
    List<Field> fields = fields(all.get("fields"));
    List<StreamPattern> streams = DefinitionJson.streams(all.get("streams"));
    Window period = period(all.get("period"), streams);
    ViewCalendar calendar =
        new ViewCalendar(zone(all.get("zone")), PeriodStart.parse(all.get("periodStart"), period));
    return new ViewDefinition(
        streams,
        conditions(all.get("where")),
        all.get("time") == null ? null : formulas.pointer("time", all.get("time")),
        calendar,
        all.get("key") == null ? null : formulas.pointer("key", all.get("key")),
        fields,
        measures(all.get("values"), fields),
        period,
        grace(all.get("grace"), period),
        since(all.get("since"), period, calendar),
        formulas,
        searchable(all.get("text")),
        ViewDefinition.STRICT_RULES,
        List.of(),
        ClosedBounds.NONE);
  }

  /**
   * Chooses the rules: those that the member {@code rules} names, or else the default. They are
   * never earlier than the first rules that know all features of the definition.
   */
  private static int rules(@Nullable Object value, ViewDefinition view, int otherwise) {
    int least = ViewDefinition.STRICT_RULES;
    String want = "1, 2, 3 or 4";
    if (view.formulas().needCanonicalRules()) {
      least = ViewDefinition.CANONICAL_RULES;
      want = "3 or 4 for at time zone and extract(second from …)";
    } else if (view.usesLaterMembers()) {
      least = ViewDefinition.LENIENT_RULES;
      want = "2, 3 or 4 for this definition";
    }
    if (value == null) {
      return Math.max(least, otherwise);
    }
    for (int rules = least; rules <= ViewDefinition.TIME_RULES; rules++) {
      if (Integer.toString(rules).equals(value)) {
        return rules;
      }
    }
    throw wrong("rules", value, want);
  }

  private static @Nullable String since(
      @Nullable Object value, @Nullable Window period, ViewCalendar calendar) {
    if (value == null) {
      return null;
    }
    if (period == null) {
      throw wrong("since", value, "it only together with a period");
    }
    return Period.parse("since", value.toString(), period, calendar).name();
  }

  private List<Pointer> searchable(@Nullable Object value) {
    return value == null || List.of().equals(value)
        ? List.of()
        : texts("text", value, ViewLimits.TEXTS, "paths").stream()
            .map(path -> formulas.pointer("text", path))
            .toList();
  }

  private static @Nullable Window period(@Nullable Object value, List<StreamPattern> streams) {
    if (value == null) {
      return null;
    }
    Window period =
        PERIODS.stream()
            .filter(one -> one.label().equals(value))
            .findFirst()
            .orElseThrow(() -> wrong("period", value, "day, week, month or quarter"));
    for (StreamPattern pattern : streams) {
      if (StatementStreams.holdsStatements(pattern.text())) {
        throw wrong("streams", pattern.text(), "no stream of statements in a view with a period");
      }
    }
    return period;
  }

  private static @Nullable Duration grace(@Nullable Object value, @Nullable Window period) {
    if (value == null) {
      return null;
    }
    if (period == null) {
      throw wrong("grace", value, "it only together with a period");
    }
    try {
      Duration grace = Durations.parse(value.toString());
      if (!grace.isNegative() && grace.compareTo(Duration.ofDays(ViewLimits.GRACE_DAYS)) <= 0) {
        return grace;
      }
    } catch (DateTimeException e) {
      // An unreadable duration gets the same error as one that is too long.
    }
    throw wrong(
        "grace",
        value,
        "a duration of up to %s days, such as P3D or 12h".formatted(ViewLimits.GRACE_DAYS));
  }

  private List<Condition> conditions(@Nullable Object value) {
    List<Condition> conditions = new ArrayList<>();
    members("where", value, ViewLimits.CONDITIONS)
        .forEach(
            (path, anyOf) ->
                conditions.add(
                    new Condition(
                        formulas.pointer("where", path),
                        texts("where." + path, anyOf, ViewLimits.ELEMENTS, "values"))));
    return List.copyOf(conditions);
  }

  private static ZoneId zone(@Nullable Object value) {
    try {
      return ZoneId.of(value == null ? "UTC" : value.toString());
    } catch (DateTimeException e) {
      throw wrong("zone", value, "a time zone such as Europe/Berlin or UTC");
    }
  }

  private List<Field> fields(@Nullable Object value) {
    List<Field> fields = new ArrayList<>();
    members("fields", value, ViewLimits.FIELDS)
        .forEach(
            (name, path) ->
                fields.add(
                    new Field(name("fields", name), formulas.pointer("fields." + name, path))));
    return List.copyOf(fields);
  }

  private List<Measure> measures(@Nullable Object value, List<Field> fields) {
    Map<String, @Nullable Object> values = members("values", value, ViewLimits.VALUES);
    if (values.isEmpty()) {
      values.put("count", Map.of("count", true));
    }
    List<Measure> measures = new ArrayList<>();
    values.forEach(
        (name, how) -> {
          if (fields.stream().anyMatch(field -> field.name().equals(name))) {
            throw wrong("values", name, "a name that no field has");
          }
          measures.add(measure(name("values", name), how));
        });
    return List.copyOf(measures);
  }

  private Measure measure(String name, @Nullable Object value) {
    String field = "values." + name;
    if (!(value instanceof Map)) {
      throw wrong(field, value, "an object such as {\"sum\":\"/amount\"} or {\"count\":true}");
    }
    Map<String, @Nullable Object> how = members(field, value, Integer.MAX_VALUE);
    Object optional = how.remove(OPTIONAL);
    if (optional != null && !(optional instanceof Boolean)) {
      throw wrong(field + "." + OPTIONAL, optional, "true or false");
    }
    String unit = unit(field + ".unit", how.remove("unit"));
    Integer decimals = decimals(field + ".decimals", how.remove("decimals"));
    if (how.size() != 1 || !KINDS.containsAll(how.keySet())) {
      throw new InvalidInputException(
          "%s: got %s, want exactly one of %s"
              .formatted(field, how.keySet().stream().map(JsonTree::shown).toList(), KINDS));
    }
    String label = how.keySet().iterator().next();
    Measure.Kind kind = Measure.Kind.valueOf(label.toUpperCase(Locale.ROOT));
    if (kind != Measure.Kind.COUNT) {
      return new Measure(
          name,
          kind,
          formulas.pointer(field + "." + label, how.get(label)),
          Boolean.TRUE.equals(optional),
          unit,
          decimals);
    }
    if (!Boolean.TRUE.equals(how.get(label))) {
      throw wrong(field + "." + label, how.get(label), "true");
    }
    return new Measure(name, kind, null, false, unit, decimals);
  }

  private static @Nullable String unit(String field, @Nullable Object value) {
    if (value != null
        && !(value instanceof String text
            && text.matches("\\P{C}{1,%d}".formatted(ViewLimits.UNIT_CHARS)))) {
      throw wrong(
          field,
          value,
          "a text of 1 to %d characters, such as GBP".formatted(ViewLimits.UNIT_CHARS));
    }
    return (String) value;
  }

  private static @Nullable Integer decimals(String field, @Nullable Object value) {
    if (value == null) {
      return null;
    }
    if (!value.toString().matches("[0-9]{1,2}")
        || Integer.parseInt(value.toString()) > Decimals.DIGITS) {
      throw wrong(field, value, "a whole number from 0 to " + Decimals.DIGITS);
    }
    return Integer.valueOf(value.toString());
  }

  private static void requireForm(String field, String name) {
    if (!NAME.matcher(name).matches()) {
      throw wrong(field, name, "a name of up to 63 of A-Z a-z 0-9 _ -, beginning with a letter");
    }
  }

  /** Checks the name of a column of totals. */
  public static String name(String field, String name) {
    requireForm(field, name);
    if (RESERVED.contains(name)) {
      throw wrong(field, name, "a name other than " + RESERVED);
    }
    return name;
  }
}
