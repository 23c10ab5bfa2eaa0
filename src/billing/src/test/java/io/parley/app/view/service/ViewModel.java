package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.it.support.JsonText;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Computes a view's answers directly from entries, and makes random entries and queries for it. */
final class ViewModel {
  static final String DEFINITION =
      "{'streams':['use.*'],'where':{'/type':'call'},'time':'/at','zone':'Europe/Berlin',"
          + "'fields':{'model':'/model','tags':'/tags'},"
          + "'values':{'n':{'count':true},'sum':{'sum':'/v','optional':true},"
          + "'min':{'min':'/v','optional':true},'max':{'max':'/v','optional':true},"
          + "'last':{'latest':'/v','optional':true},'tagged':{'unique':'/tags','optional':true}}}";

  private static final List<String> VALUES = List.of("n", "sum", "min", "max", "last", "tagged");
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  /** A month ends on the night after the clocks go back. */
  private static final Instant AROUND = Instant.parse("2027-10-31T00:00:00Z");

  private static final Comparator<BigDecimal> NUMBERS =
      Comparator.<BigDecimal>naturalOrder().thenComparingInt(BigDecimal::scale);

  private record Event(Entry entry, Instant at, String model, List<String> tags, BigDecimal v) {
    List<String> texts(String dimension) {
      return switch (dimension) {
        case "key" -> Collections.singletonList(entry.attributes().key());
        case "stream" -> List.of(entry.stream());
        case "model" -> Collections.singletonList(model);
        default -> tags.isEmpty() ? Collections.singletonList(null) : tags;
      };
    }
  }

  /** The parameters of a query. A filter's value is null if it must be missing. */
  record Query(
      Instant from,
      Instant to,
      Map<String, String> filters,
      String window,
      List<String> by,
      List<String> values) {

    static Query random(Random random) {
      Instant one = time(random);
      Instant other = time(random);
      Map<String, String> filters = new HashMap<>();
      maybe(random, filters, "key", "k0", "k1", null);
      maybe(random, filters, "model", "m0", "m1", null);
      maybe(random, filters, "tags", "t0", "t1", null);
      maybe(random, filters, "stream", "use.a");
      List<String> by = new ArrayList<>(List.of("key", "stream", "model", "tags"));
      Collections.shuffle(by, random);
      return new Query(
          random.nextBoolean() ? null : one.isBefore(other) ? one : other,
          random.nextBoolean() ? null : one.isBefore(other) ? other : one,
          filters,
          pick(random, "", "hour", "day", "month", "year"),
          by.subList(0, pick(random, 0, 1, 1, 2, 4)),
          VALUES.subList(0, pick(random, 2, 5, 5, 6)));
    }

    private static void maybe(Random random, Map<String, String> all, String name, String... of) {
      if (random.nextInt(6) == 0) {
        all.put(name, pick(random, of));
      }
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("window=" + window);
      text.append("&from=").append(Objects.toString(from, ""));
      text.append("&to=").append(Objects.toString(to, ""));
      text.append("&by=").append(String.join(",", by));
      text.append("&values=").append(String.join(",", values));
      List<String> missing = new ArrayList<>();
      filters.forEach(
          (name, value) -> {
            if (value == null) {
              missing.add(name);
            } else {
              text.append(Set.of("key", "stream").contains(name) ? "&" : "&field.");
              text.append(name).append('=').append(value);
            }
          });
      return text + "&missing=" + String.join(",", missing);
    }

    private boolean selects(Event event) {
      return (from == null || !event.at().isBefore(from))
          && (to == null || event.at().isBefore(to))
          && filters.entrySet().stream()
              .allMatch(one -> new ArrayList<>(event.texts(one.getKey())).contains(one.getValue()));
    }

    private String start(Event event) {
      ZonedDateTime local = event.at().atZone(ZONE);
      ZonedDateTime day = local.toLocalDate().atStartOfDay(ZONE);
      return switch (window) {
        case "" -> "";
        case "hour" -> local.truncatedTo(ChronoUnit.HOURS).toInstant().toString();
        case "day" -> day.toInstant().toString();
        case "month" -> day.withDayOfMonth(1).toInstant().toString();
        default -> day.withDayOfYear(1).toInstant().toString();
      };
    }
  }

  /** The counted entries, newest first. */
  private final List<Event> events = new ArrayList<>();

  final Set<Stamp> listed = new HashSet<>();

  /**
   * @param log in its order
   */
  ViewModel(List<Entry> log) {
    Map<String, Set<String>> contents = new HashMap<>();
    for (Entry entry : log) {
      String payload = entry.hasBody() ? new String(entry.payload(), UTF_8) : "";
      if (!entry.stream().startsWith("use.") || !payload.contains("call")) {
        continue;
      }
      Set<String> earlier =
          entry.attributes().identity() == null
              ? new HashSet<>()
              : contents.computeIfAbsent(
                  entry.stream() + entry.attributes().identity(), first -> new HashSet<>());
      if (!earlier.add(entry.attributes().key() + payload)) {
        continue;
      }
      if (earlier.size() > 1 || payload.contains("many")) {
        listed.add(entry.stamp());
      } else {
        events.add(event(entry, JsonText.object(payload)));
      }
    }
    events.sort(Comparator.comparing(Event::at));
    Collections.reverse(events);
  }

  private static Event event(Entry entry, JsonObject json) {
    return new Event(
        entry,
        Instant.parse(json.getString("at")),
        json.getString("model", null),
        json.getJsonArray("tags").getValuesAs(JsonString::getString),
        json.isNull("v") ? null : new BigDecimal(json.getString("v")));
  }

  @SafeVarargs
  static <T> T pick(Random random, T... values) {
    return values[random.nextInt(values.length)];
  }

  private static Instant time(Random random) {
    long step = pick(random, 1800L, 1800L, 43_200L, 2_000_000L);
    return AROUND.plusSeconds(step * random.nextInt(-6, 7));
  }

  static String payload(Random random) {
    return "{'type':'%s','at':'%s','model':%s,'tags':%s,'v':%s}"
        .formatted(
            random.nextInt(10) == 0 ? "other" : "call",
            time(random),
            pick(random, "'m0'", "'m1'", "'m2'", "null"),
            pick(random, "[]", "['t0']", "['t0','t1']", "['t1','t2','t3']"),
            pick(random, "'1'", "'1.0'", "'2.50'", "'-3'", "'0.001'", "'70'", "null", "'many'"));
  }

  List<Stamp> search(Query query) {
    return events.stream().filter(query::selects).map(event -> event.entry().stamp()).toList();
  }

  /** The values by the window's start and the group. */
  Map<List<String>, List<String>> totals(Query query) {
    Map<List<String>, List<Event>> groups = new HashMap<>();
    for (Event event : events.stream().filter(query::selects).toList()) {
      List<List<String>> names = List.of(List.of(query.start(event)));
      for (String dimension : query.by()) {
        List<String> texts =
            query.filters().containsKey(dimension)
                ? Collections.singletonList(query.filters().get(dimension))
                : event.texts(dimension);
        names = names.stream().flatMap(name -> texts.stream().map(one -> with(name, one))).toList();
      }
      names.forEach(name -> groups.computeIfAbsent(name, first -> new ArrayList<>()).add(event));
    }
    Map<List<String>, List<String>> totals = new HashMap<>();
    groups.forEach((name, all) -> totals.put(name, values(all).subList(0, query.values().size())));
    return totals;
  }

  private static List<String> with(List<String> name, String last) {
    return Stream.concat(name.stream(), Stream.of(last)).toList();
  }

  private static List<String> values(List<Event> events) {
    List<BigDecimal> numbers = events.stream().map(Event::v).filter(Objects::nonNull).toList();
    return Arrays.asList(
        "" + events.size(),
        text(numbers.stream().reduce(BigDecimal::add)),
        text(numbers.stream().min(NUMBERS)),
        text(numbers.stream().max(NUMBERS)),
        text(numbers.stream().findFirst()),
        "" + events.stream().flatMap(event -> event.tags().stream()).distinct().count());
  }

  private static String text(Optional<BigDecimal> number) {
    return number.map(BigDecimal::toPlainString).orElse(null);
  }
}
