package io.parley.app.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryReaderTest {
  private static final long APPENDED = 1_800_000_000_000_000L;

  private static Optional<Reading> read(String definition, String payload) {
    Entry entry =
        new NewEntry(
                "s",
                "application/json",
                payload.replace('\'', '"').getBytes(UTF_8),
                new EntryAttributes("own", null, null))
            .at(new Stamp(new Origin("a", 1), 1, APPENDED), 0, new byte[Entry.SALT_BYTES]);
    String json = ("{'streams':['s']," + definition + "}").replace('\'', '"');
    return new EntryReader(ViewDefinition.parse(json)).read(entry);
  }

  private static Reading time(String value) {
    return read("'time':'/t','zone':'Europe/Berlin'", "{'t':" + value + "}").orElseThrow();
  }

  private static Reading sum(String value) {
    return read("'values':{'v':{'sum':'/v'}}", "{'v':" + value + "}").orElseThrow();
  }

  private static void assertRejected(String reason, Reading reading) {
    assertTrue(String.valueOf(reading.rejection()).contains(reason), reading::toString);
  }

  @Test
  void theFilterOfAProposedViewRejectsAnUnlistedValue() {
    String filter =
        "(s is null or s not in ('void')) and (s is not null and s in ('paid', '1', 'false') or abs('the unlisted value ' || coalesce(s, '(empty)')) > 0)";
    String definition = "'filter':'%s'".formatted(filter.replace("'", "\\u0027"));
    for (String ticked : List.of("'paid'", "1", "false")) {
      assertNull(read(definition, "{'s':%s}".formatted(ticked)).orElseThrow().rejection());
    }
    assertTrue(read(definition, "{'s':'void'}").isEmpty());
    for (String unlisted : List.of("'refunded'", "2", "true")) {
      Reading reading = read(definition, "{'s':%s}".formatted(unlisted)).orElseThrow();
      assertRejected("the unlisted value " + unlisted.replace("'", ""), reading);
    }
    assertRejected("the unlisted value (empty)", read(definition, "{}").orElseThrow());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          '2027-01-31T09:30:00Z'
          '2027-01-31t09:30:00.0000001z'
          '2027-01-31T10:30:00+01:00'
          '2027-01-31 10:30:00 +0100'
          '2027-01-31 10:30:00+01'
          '2027-01-31 09:30:00 UTC'
          '2027-01-31 09:30:00 +0000 UTC'
          '2027-01-31T10:30+01:00[Europe/Berlin]'
          '2027-01-31 10:30:00,000'
          ' 2027/1/31 10:30 '
          '20270131T093000Z'
          'Sun, 31 Jan 2027 09:30:00 GMT'
          '31/Jan/2027:10:30:00 +0100'
          'Sun Jan 31 10:30:00 2027 +0100'
          1801387800
          '1801387800.0'
          1.8013878E9
          1801387800000
          1801387800000000
          1801387800000000000
          """)
  void theUsualSpellingsOfATimeAreRead(String value) {
    Reading reading = time(value);
    assertNull(reading.rejection());
    assertEquals(Instant.parse("2027-01-31T09:30:00Z"), EventTime.instant(reading.time()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Mon, 01 Jun 2026 10:00:00 EST'     | names of zones
          '01/02/2027'                        | the year first
          '31.01.2027 10:30'                  | the year first
          '2027-10-31 02:30'                  | Europe/Berlin repeat this time
          '2027-03-28 02:30'                  | Europe/Berlin skip this time
          '2027-02-30T00:00:00Z'              | a date and time that exist
          '2027-01-31 10:30 CST'              | names of zones
          '2027-01-31T10:30[Asia/Tokyo]'      | a time such as
          '0000-01-01T00:00:00Z'              | the years 1 to 9999
          20270131                            | Unix time from 1980
          202701310930                        | Unix time from 1980
          20270131093000                      | Unix time from 1980
          0                                   | Unix time from 1980
          1e999999999                         | a time such as
          null                                | time at /t: got nothing
          {}                                  | got an object
          """)
  void aTimeThatIsWrongOrAmbiguousIsRejected(String value, String reason) {
    assertRejected(reason, time(value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "12.50|12.50",
        "' 12.50'|12.50",
        "'+7'|7",
        "-1e3|-1000",
        "1.5e-7|0.00000015",
        "12345678901234567890123456789012345678|12345678901234567890123456789012345678"
      })
  void numbersAreExact(String value, String read) {
    assertEquals(List.of(List.of(read)), sum(value).values());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "1e999999999|38 digits",
        "1e38|38 digits",
        "1e-39|38 digits",
        "'1,5'|decimal point",
        "'NaN'|want a number",
        "true|want a number",
        "[1]|got an array",
        "''|optional",
        "null|values.v at /v: got nothing"
      })
  void aValueThatCannotBeReadIsNeverZero(String value, String reason) {
    assertRejected(reason, sum(value));
  }

  @Test
  void anOptionalValueMayBeAbsent() {
    Reading reading = read("'values':{'v':{'sum':'/v','optional':true}}", "{}").orElseThrow();
    assertEquals(new Reading(APPENDED, "own", List.of(), List.of(List.of()), null), reading);
  }

  @Test
  void keyAndFieldsComeFromPointers() {
    Reading reading =
        read(
                "'key':'/subject','fields':{'a':'/x~1y/1','b':'/list','c':'/none'}",
                "{'subject':42,'x/y':[0,true],'list':['z','a','z',null]}")
            .orElseThrow();
    assertEquals("42", reading.key());
    assertEquals(List.of(List.of("true"), List.of("a", "z"), List.of()), reading.fields());
  }

  @Test
  void anEntryMustMeetAllConditions() {
    String where = "'where':{'/type':['call',7],'/tags':'x'}";
    assertTrue(read(where, "{'type':7,'tags':['y','x']}").isPresent());
    assertEquals(Optional.empty(), read(where, "{'type':'call','tags':['y']}"));
    assertEquals(Optional.empty(), read(where, "{'tags':'x'}"));
  }

  @Test
  void aPayloadMustBeJsonOnlyIfItIsRead() {
    assertNull(read("'zone':'UTC'", "plain text").orElseThrow().rejection());
    for (String payload : List.of("plain text", "{} {}", "", "[".repeat(100_000))) {
      assertRejected("payload: ", read("'where':{'/a':1}", payload).orElseThrow());
    }
  }

  @Test
  void longTextsAreRejected() {
    String payload = "{'a':'" + "x".repeat(513) + "'}";
    assertRejected("512 characters", read("'fields':{'a':'/a'}", payload).orElseThrow());
  }

  @Test
  void withoutATimeACopyCountsWhenItsSiteFirstWroteIt() {
    Entry copy =
        new NewEntry("s", "a/b", new byte[0], SampleCopy.from("berlin", null))
            .at(new Stamp(new Origin("a", 1), 1, APPENDED), 0, new byte[Entry.SALT_BYTES]);
    Reading reading =
        new EntryReader(ViewDefinition.parse("{\"streams\":[\"s\"]}")).read(copy).orElseThrow();
    assertEquals(SampleCopy.WRITTEN, EventTime.instant(reading.time()));
  }
}
