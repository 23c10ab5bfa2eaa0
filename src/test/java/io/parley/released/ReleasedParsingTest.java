package io.parley.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.api.problem.Problems;
import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stored ids depend on an event's fingerprint, and statements on what a view reads. So today's
 * parsers must give the released results and errors for any input.
 */
class ReleasedParsingTest {
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final String STRUCTURED = "application/cloudevents+json";

  /** Describes the entries of a request with a media type and a body, or its problem. */
  public static final class Appending implements BiFunction<String, byte[], String> {
    @Override
    public String apply(String type, byte[] body) {
      SortedMap<String, List<String>> headers = new TreeMap<>();
      for (String name : List.of("specversion", "id", "source", "type")) {
        headers.put(name, List.of("1.0"));
      }
      try {
        StringBuilder entries = new StringBuilder("read");
        for (NewEntry entry :
            new CloudEventReader("s", "ann", 2, 700, body.length % 2 == 0)
                .read(type, new CloudEventHeaders(headers), body)
                .entries()) {
          entries.append(entry.attributes()).append(new String(entry.payload(), UTF_8));
        }
        return entries.toString();
      } catch (RuntimeException e) {
        return Problems.of(e).json("/").build().toString();
      }
    }
  }

  /** Describes what a view with a definition makes of a payload. */
  public static final class Viewing implements BiFunction<String, byte[], String> {
    private final Map<String, EntryReader> readers = new HashMap<>();

    @Override
    public String apply(String definition, byte[] payload) {
      Entry entry =
          new NewEntry("application/json", payload)
              .at(new Stamp(new Origin("a", 1), 1, 1), 0, new byte[Entry.SALT_BYTES]);
      return readers
          .computeIfAbsent(definition, json -> new EntryReader(ViewDefinition.parse(json)))
          .read(entry)
          .map(
              one ->
                  (one.rejection() == null ? "read " : "rejected ")
                      + Arrays.asList(
                          one.time(), one.key(), one.fields(), one.values(), one.rejection()))
          .orElse("skipped");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {BATCH, STRUCTURED, "application/json", "text/json", "a/b+json"})
  void requestsGiveTheReleasedEntriesAndErrors(String type) throws Exception {
    compare(
        new Appending(),
        type,
        random ->
            switch (type) {
              case BATCH -> random.batch();
              case STRUCTURED -> random.event();
              default -> random.value(3);
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'time':'/time','zone':'Europe/Berlin','key':'/partitionkey'",
        "'values':{'v':{'sum':'/data/a'},'u':{'unique':'/data/b','optional':true}}",
        "'fields':{'f':'/data/b/1','g':'/data/c/1/0','h':'/data/b/01','i':'/data/Köln'}",
        "'fields':{'f':'/data/0','g':'/data'},'values':{'v':{'latest':'/n','optional':true}}",
        "'where':{'/data/a':['a','7','true','0']},'values':{'v':{'max':'/data/c','optional':true}}"
      })
  void viewsGiveTheReleasedReadings(String definition) throws Exception {
    compareReadings(releases(), definition);
  }

  static void compareReadings(List<Released> releases, String definition) throws Exception {
    String json = ("{'streams':['default']," + definition + "}").replace('\'', '"');
    for (Released release : releases) {
      compare(release, new Viewing(), json, RandomEvents::event);
    }
  }

  @Test
  void aStreamsNameHasTheReleasedSyntax() {
    Pattern released = Pattern.compile("([A-Za-z0-9_-]+\\.)*[A-Za-z0-9_-]+");
    for (char c = 0; c < 256; c++) {
      for (String form : List.of("?", "a?", "?a", "a?b", "a.?b")) {
        String name = form.replace('?', c);
        if (released.matcher(name).matches()) {
          assertEquals(name, StreamPattern.requireName(name));
        } else {
          assertThrows(InvalidInputException.class, () -> StreamPattern.requireName(name), name);
        }
      }
    }
  }

  List<Released> releases() {
    return List.of(Released.FORMAT_4);
  }

  private void compare(
      BiFunction<String, byte[], String> today, String how, Function<RandomEvents, String> json)
      throws Exception {
    for (Released release : releases()) {
      compare(release, today, how, json);
    }
  }

  private static void compare(
      Released release,
      BiFunction<String, byte[], String> today,
      String how,
      Function<RandomEvents, String> json)
      throws Exception {
    try (ReleasedCode code = new ReleasedCode(release)) {
      BiFunction<String, byte[], String> released = code.version(today);
      RandomEvents random = new RandomEvents(how.hashCode());
      int trials = Trials.of(5_000);
      int read = 0;
      for (int i = 0; i < trials; i++) {
        byte[] body = random.bytes(json.apply(random));
        String expected = released.apply(how, body);
        assertEquals(expected, today.apply(how, body), () -> new String(body, UTF_8));
        read += expected.startsWith("read") ? 1 : 0;
      }
      assertTrue(read > trials / 100 && read < trials, read + " of " + trials + " were valid");
    }
  }
}
