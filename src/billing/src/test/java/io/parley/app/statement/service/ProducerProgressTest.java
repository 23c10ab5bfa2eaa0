package io.parley.app.statement.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.text.internal.Warning;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerProgressTest extends SalesFixture {
  @ParameterizedTest
  @CsvSource({
    "2027-01-31T23:59:59Z, 2027-03-02, 1",
    "2027-02-01T00:00:00Z, 2027-03-02, 0",
    "2027-02-01T00:00:00Z, 2027-03-01, 1",
    "another form, 2027-03-01, 0"
  })
  void aClosingWarnsOfAProducerThatIsBehind(String until, String due, int warnings) {
    define(DATED);
    sale("1", "2027-01-05", 1);
    String json = "{\"completeUntil\":\"%s\",\"nextDue\":\"%sT00:00:00Z\"}".formatted(until, due);
    a.node.local.write(
        batch -> batch.put("producers/use.a", "application/json", json.getBytes(UTF_8)));
    List<String> found =
        a.books().notes().ofTheMoment(a.close(JANUARY, true).statement()).stream()
            .filter(one -> one.code().equals("producer-behind"))
            .map(Warning::message)
            .toList();
    assertEquals(warnings, found.size());
    found.forEach(one -> assertTrue(one.contains("complete only until " + until), one));
    found.forEach(one -> assertEquals(due.endsWith("01"), one.contains("overdue since " + due)));
  }

  @ParameterizedTest
  @CsvSource({
    "'\"deadLetters\":0', 0",
    "'\"deadLetters\":2', 1",
    "'\"deadLetters\":2,\"lastUnaccounted\":\"2026-12-31T23:59:59Z\"', 0",
    "'\"deadLetters\":0,\"lastUnaccounted\":\"2027-01-01T00:00:00Z\"', 1"
  })
  void aClosingWarnsOfDeadLettersThatNoAccountHas(String members, int warnings) {
    define(DATED);
    sale("1", "2027-01-05", 1);
    String json =
        "{\"completeUntil\":\"2027-03-01T00:00:00Z\",\"nextDue\":\"2027-03-02T00:00:00Z\",%s}"
            .formatted(members);
    a.node.local.write(
        batch -> batch.put("producers/use.a", "application/json", json.getBytes(UTF_8)));
    var found = a.books().notes().ofTheMoment(a.close(JANUARY, true).statement());
    assertEquals(warnings, found.size());
    found.forEach(one -> assertTrue(String.valueOf(one).contains("has dead letters")));
  }
}
