package io.parley.app.view;

import io.parley.app.view.payload.Decimals;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Numeral;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which entries a view reads, and where their payloads have the time, the key, the fields to
 * group by and the values to add up. {@link EntryReader} applies it. Immutable.
 *
 * @param where the conditions, all of which an entry must meet
 * @param time null: the time at which the entry was appended
 * @param key null: the entry's own key
 * @param period what a statement closes; null: the view has no statements
 * @param grace how long after its end a period closes by itself; null: only on request
 * @param since the name of the first period that gets statements; null: all periods do
 * @param texts what can be searched by words
 * @param rules the version of the way payloads are read. A view keeps it, because its statements
 *     depend on it
 * @param earlier the definitions that it had before, the oldest first; see {@link Versions}
 * @param closed the bounds and versions that the view's statements have fixed for their periods. It
 *     is not in {@link #json}
 */
public record ViewDefinition(
    List<StreamPattern> streams,
    List<Condition> where,
    @Nullable Pointer time,
    ViewCalendar calendar,
    @Nullable Pointer key,
    List<Field> fields,
    List<Measure> values,
    @Nullable Window period,
    @Nullable Duration grace,
    @Nullable String since,
    Formulas formulas,
    List<Pointer> texts,
    int rules,
    List<Versions.Earlier> earlier,
    ClosedBounds closed) {

  /** The rules of a stored definition that names none and needs no others. */
  public static final int STRICT_RULES = 1;

  /** These rules read a lenient {@link io.parley.app.view.payload.Payload}, and cut long texts. */
  public static final int LENIENT_RULES = 2;

  /**
   * As the {@link #LENIENT_RULES}, but formulas know time zones and fractions of seconds, and equal
   * numbers are equal texts; see {@link io.parley.json.Numeral}.
   */
  public static final int CANONICAL_RULES = 3;

  /**
   * As the {@link #CANONICAL_RULES}, but formulas compare times as times, read them in every
   * spelling, and keep the places of {@code round} in a text.
   */
  public static final int TIME_RULES = 4;

  /** Met if the value, or an element of it, is one of these. */
  public record Condition(Pointer path, List<String> anyOf) {}

  /** A text by which entries can be grouped and found. */
  public record Field(String name, Pointer path) {}

  /**
   * Reads a stored or signed definition. It has the earliest rules that it can, unless it names
   * others.
   *
   * @throws io.parley.crdt.InvalidInputException naming the field that is wrong
   */
  public static ViewDefinition parse(String json) {
    return DefinitionParser.parse(json, STRICT_RULES);
  }

  /** As {@link #parse(String)}, with these rules unless it names or needs others. */
  public static ViewDefinition parse(String json, int rules) {
    return DefinitionParser.parse(json, rules);
  }

  public ZoneId zone() {
    return calendar.zone();
  }

  /** Its own zone, and then those in the formulas of all its versions. */
  public List<ZoneId> zones() {
    List<ZoneId> all = new ArrayList<>(List.of(zone()));
    earlier.forEach(one -> all.addAll(one.definition().formulas.zones()));
    all.addAll(formulas.zones());
    return all.stream().distinct().toList();
  }

  /** Whether it has a member that the {@link #STRICT_RULES} do not know. */
  public boolean usesLaterMembers() {
    return !formulas.isEmpty()
        || !texts.isEmpty()
        || since != null
        || period == Window.WEEK
        || period == Window.QUARTER
        || !calendar.begins().equals(PeriodStart.USUAL)
        || values.stream()
            .anyMatch(one -> one.kind() == Measure.Kind.AVG || !one.equals(one.withoutDisplay()));
  }

  /** Whether a period is before {@link #since}, and so gets no statement. */
  public boolean excludes(Period of) {
    return since != null && of.name().compareTo(since) < 0;
  }

  /** Whether its entries can have texts to search. */
  public boolean isSearchable() {
    return !texts.isEmpty()
        || !needsJson()
        || earlier.stream().anyMatch(one -> one.definition().isSearchable());
  }

  /** Selects the view's streams. */
  public EntryFilter filter() {
    return EntryFilter.ALL.inStreams(streams);
  }

  /** The position of a field in {@link #fields}, or -1. */
  public int fieldIndex(String name) {
    return fields.stream().map(Field::name).toList().indexOf(name);
  }

  /** The period that has this time. The view must have periods. */
  public Period periodAt(long at) {
    return closed.at(at, Objects.requireNonNull(period), calendar);
  }

  /** As {@link Period#parse}. The view must have periods. */
  public Period periodNamed(String name) {
    Window unit = Objects.requireNonNull(period);
    return closed.adjusted(Period.parse("period", name, unit, calendar), unit, calendar);
  }

  /** The start of the window that has a time. A window that is made of periods has their bounds. */
  public long start(Window window, long at) {
    if (!isMadeOfPeriods(window)) {
      return calendar.start(window, at);
    }
    // A closed period's bounds may differ from today's rules, so a time near them could fall into
    // the wrong window. The period's middle is in the right one by either rules.
    return startOf(calendar.start(window, middleOf(periodAt(at))));
  }

  /** The end of the window that has a time; see {@link #start}. */
  public long end(Window window, long at) {
    if (!isMadeOfPeriods(window)) {
      return calendar.end(window, at);
    }
    // Two closed periods may leave a gap if they were closed by different rules.
    // A window must still end after a time in that gap.
    return Math.max(at + 1, startOf(calendar.end(window, middleOf(periodAt(at)))));
  }

  private boolean isMadeOfPeriods(Window window) {
    return !closed.isEmpty() && window.isMadeOf(Objects.requireNonNull(period));
  }

  private static long middleOf(Period of) {
    return of.start() + (of.end() - of.start()) / 2;
  }

  /** Moves the start of a period from today's rules to where statements have fixed it. */
  private long startOf(long byRules) {
    Window unit = Objects.requireNonNull(period);
    return closed.adjusted(Period.at(byRules, unit, calendar), unit, calendar).start();
  }

  /** The bounds of a period as text. A closed one keeps its signed text. */
  public ClosedBounds.Bounds bounds(Period of) {
    ClosedBounds.Bounds signed = closed.byName().get(of.name());
    return signed != null && signed.period(of.name()).equals(of)
        ? signed
        : new ClosedBounds.Bounds(
            EventTime.format(of.start(), zone()), EventTime.format(of.end(), zone()));
  }

  /** The same view, in which a period has these bounds whatever the zone's rules say. */
  public ViewDefinition withClosed(String name, ClosedBounds.Bounds bounds) {
    return bounds(periodNamed(name)).equals(bounds) ? this : with(closed.with(name, bounds));
  }

  public ViewDefinition with(ClosedBounds bounds) {
    return copy(fields, values, grace, rules, earlier, bounds);
  }

  ViewDefinition withEarlier(List<Versions.Earlier> versions) {
    return copy(fields, values, grace, rules, versions, closed);
  }

  /** The same view with a further field, whatever the limits. It must have only one version. */
  public ViewDefinition withField(Field last) {
    return ordered(Stream.concat(fields.stream(), Stream.of(last)).toList(), values);
  }

  /** This definition with other lists of fields and values. */
  ViewDefinition ordered(List<Field> otherFields, List<Measure> otherValues) {
    return copy(otherFields, otherValues, grace, rules, earlier, closed);
  }

  private ViewDefinition copy(
      List<Field> fields,
      List<Measure> values,
      @Nullable Duration grace,
      int rules,
      List<Versions.Earlier> earlier,
      ClosedBounds closed) {
    return new ViewDefinition(
        streams, where, time, calendar, key, fields, values, period, grace, since, formulas, texts,
        rules, earlier, closed);
  }

  /**
   * The definition that applies to a period, without the others. Its fields and values are the
   * first of this one's.
   */
  public ViewDefinition at(Period of) {
    return earlier.isEmpty()
        ? this
        : Versions.get(this, Versions.indexAt(this, of.name())).with(closed.withoutVersions());
  }

  /** As {@link #at(Period)}, for the time of an event. The view need not have periods. */
  public ViewDefinition at(long eventTime) {
    return earlier.isEmpty() ? this : at(periodAt(eventTime));
  }

  /** Whether this is the other definition, or was made from it by changes from later periods on. */
  public boolean continues(ViewDefinition other) {
    return Versions.indexOf(this, other) >= other.earlier.size();
  }

  ViewDefinition withRules(int other) {
    return copy(fields, values, grace, other, earlier, closed);
  }

  /** Reads the time of an event, or a bound of a query. */
  long readTime(@Nullable Object found) throws UnreadableException {
    Object value = Numeral.asWritten(found);
    long read = EventTime.parse(value, calendar);
    return closed.isEmpty() || !EventTime.isLocal(value)
        ? read
        : closed.local(read, Objects.requireNonNull(period), calendar);
  }

  /**
   * Reads a bound of a query, in any spelling that an event may have.
   *
   * @throws InvalidInputException naming the parameter
   */
  public long readBound(String parameter, String text) {
    try {
      return readTime(text);
    } catch (UnreadableException e) {
      throw new InvalidInputException(parameter + ": " + e.getMessage(), e);
    }
  }

  /** Whether it takes entries from this stream. */
  public boolean reads(String stream) {
    return streams.stream().anyMatch(one -> one.matches(stream));
  }

  /**
   * The text that the view reads from a JSON number with this spelling, such as 1.5 from 1.50. It
   * is empty if the view keeps the spelling.
   */
  public Optional<String> numberReadAs(String written) {
    // JSON has no numbers such as 077 or +77, so those are texts, which a view leaves as they are.
    return rules < CANONICAL_RULES
            || !written.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?")
        ? Optional.empty()
        : Optional.of(Decimals.canonical(written)).filter(text -> !text.equals(written));
  }

  /** This definition without its grace, the only member that does not affect a statement. */
  public ViewDefinition withoutGrace() {
    return withGrace(null);
  }

  public ViewDefinition withGrace(@Nullable Duration other) {
    return copy(fields, values, other, rules, earlier, closed);
  }

  /** Whether both give the same statements, apart from their earlier definitions. */
  public boolean hasMeaningOf(ViewDefinition other) {
    return rules == other.rules && withoutGrace().json().equals(other.withoutGrace().json());
  }

  /** This definition without all that does not affect the rows of a sink's table. */
  public ViewDefinition forTables() {
    List<Measure> plain = values.stream().map(Measure::withoutDisplay).toList();
    return new ViewDefinition(
        streams,
        where,
        time,
        calendar,
        key,
        fields,
        plain,
        period,
        null,
        null,
        formulas,
        List.of(),
        rules,
        earlier.stream()
            .map(one -> new Versions.Earlier(one.until(), one.definition().forTables()))
            .toList(),
        new ClosedBounds(Collections.emptySortedMap(), closed.versions()));
  }

  /** Whether it rejects an entry that is not JSON. */
  public boolean needsJson() {
    return !formulas.isEmpty()
        || time != null
        || key != null
        || !where.isEmpty()
        || !fields.isEmpty()
        || values.stream().anyMatch(value -> value.path() != null);
  }

  /** All that it reads, by the place in the definition. */
  Map<String, List<Pointer>> paths() {
    Map<String, List<Pointer>> paths = new LinkedHashMap<>();
    formulas.byPlace().forEach((place, formula) -> paths.put(place, formula.paths()));
    paths.put("where", where.stream().map(Condition::path).toList());
    paths.put("time", Stream.ofNullable(time).toList());
    paths.put("key", Stream.ofNullable(key).toList());
    fields.forEach(field -> paths.put("fields." + field.name(), List.of(field.path())));
    values.forEach(
        value -> paths.put("values." + value.name(), Stream.ofNullable(value.path()).toList()));
    paths.put("text", texts);
    return paths;
  }

  /**
   * The form that users see and that statements sign, with the defaults filled in. It lacks the
   * rules.
   */
  public JsonObject json() {
    return DefinitionWriter.json(this).build();
  }

  /** The text from which {@link #parse(String)} gives it again. */
  public String stored() {
    return DefinitionWriter.stored(this).build().toString();
  }
}
