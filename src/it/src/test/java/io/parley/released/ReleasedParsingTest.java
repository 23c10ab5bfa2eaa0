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
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stored ids depend on an event's fingerprint, and statements on what a view reads. So today's
 * parsers must give the released results and errors, which are recorded for seeded inputs.
 */
class ReleasedParsingTest {
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final String STRUCTURED = "application/cloudevents+json";
  private static final Path VECTORS = Path.of("src/test/resources/vectors/parsing.txt");
  private static final int INPUTS_PER_DIGEST = 100;

  /** Describes the entries of a request with a media type and a body, or its problem. */
  private static final class Appending implements BiFunction<String, byte[], String> {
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
        // Of a malformed body, only the refusal is recorded. Other tests check its wording.
        JsonObject whole = Problems.of(e).json("/").build();
        return whole.getString("type").endsWith(":serialisation") ? "malformed" : whole.toString();
      }
    }
  }

  /** Describes what a view with a definition makes of a payload. */
  private static final class Viewing implements BiFunction<String, byte[], String> {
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
    String json = ("{'streams':['default']," + definition + "}").replace('\'', '"');
    compare(new Viewing(), json, RandomEvents::event);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'computed':{'x':'data.a * 1.19 + coalesce(data.c, 0)'},'values':{'v':{'sum':'x','optional':true}}",
        "'computed':{'x':'id || type'},'fields':{'f':'x'},'filter':'data.a is not null'",
        "'fields':{'f':'/data/b/*'},'values':{'v':{'avg':'/data/a','optional':true}}",
        "'time':'/time','where':{'/data/a':['a','7','true','0']}"
      })
  void theSecondRulesGiveTheReleasedReadings(String definition) throws Exception {
    viewsGiveTheReleasedReadings("'rules':2," + definition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'fields':{'f':'/data/a'},'values':{'v':{'unique':'/data/b/*','optional':true}}",
        "'computed':{'x':'extract(second from time)'},'fields':{'f':'x'},'key':'/data/a'"
      })
  void theThirdRulesGiveTheReleasedReadings(String definition) throws Exception {
    viewsGiveTheReleasedReadings("'rules':3," + definition);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'computed':{'x':'extract(epoch from time)'},'fields':{'f':'x'},'key':'/data/a'",
        "'computed':{'x':'round(data.a, 2)'},'fields':{'f':'x'},'filter':'time >= time'"
      })
  void theFourthRulesGiveTheReleasedReadings(String definition) throws Exception {
    viewsGiveTheReleasedReadings("'rules':4," + definition);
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

  private static void compare(
      BiFunction<String, byte[], String> parser, String how, Function<RandomEvents, String> json)
      throws IOException {
    List<String> digests = recorded(how);
    RandomEvents random = new RandomEvents(how.hashCode());
    for (String expected : digests.subList(0, Trials.of(digests.size()))) {
      StringBuilder results = new StringBuilder();
      for (int i = 0; i < INPUTS_PER_DIGEST; i++) {
        results.append(parser.apply(how, random.bytes(json.apply(random)))).append('\n');
      }
      CRC32 digest = new CRC32();
      digest.update(results.toString().getBytes(UTF_8));
      assertEquals(
          expected,
          HexFormat.of().toHexDigits((int) digest.getValue()),
          () -> "one of these results has changed:\n" + results);
    }
  }

  private static List<String> recorded(String how) throws IOException {
    List<String> lines = Files.readAllLines(VECTORS);
    assertTrue(lines.contains(how), "no vectors for " + how);
    return List.of(lines.get(lines.indexOf(how) + 1).split(" ", -1));
  }
}
