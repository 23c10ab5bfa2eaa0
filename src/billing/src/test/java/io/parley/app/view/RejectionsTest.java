package io.parley.app.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class RejectionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          values.total at /Total: got "n/a", want a number | Total is "n/a", but needs a number
          values.n at /Net: EUR: got "x", want a number | Net: EUR is "x", but needs a number
          values.sum at sum: "Unit Price": got "x", want a number | Unit Price is "x", but needs a number
          filter: Quantity: got "x", want a number | Quantity is "x", but needs a number
          time at /Date~1Time: got nothing, want a time | Date/Time is empty, but needs a time
          values.n at /Total: got "", want a value, or "optional":true in the definition | Total is empty. Fill it in, or make the value optional in the view
          values.n at n: got nothing, want a value in /Price, or "optional":true in the definition | Price is empty. Fill it in, or make the value optional in the view
          filter: got "the unlisted value VOID", want a number | the entry has the unlisted value VOID. Change the view to count it or to skip it
          payload: got bytes that are not UTF-8, want JSON | payload: got bytes that are not UTF-8, want JSON
          """)
  void aRejectionNamesTheColumnAndWhatItNeeds(String stored, String plain) {
    assertEquals(plain, Rejections.plain(stored));
  }
}
