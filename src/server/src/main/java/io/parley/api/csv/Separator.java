package io.parley.api.csv;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import org.jspecify.annotations.Nullable;

/** What stands between cells. Spreadsheets that expect semicolons also expect a decimal comma. */
public enum Separator {
  COMMA(',', '.'),
  SEMICOLON(';', ','),
  TAB('\t', '.');

  final char delimiter;
  final char decimal;

  Separator(char delimiter, char decimal) {
    this.delimiter = delimiter;
    this.decimal = decimal;
  }

  /** Parses the query parameter; null: a comma. */
  static Separator of(@Nullable String text) {
    for (Separator one : values()) {
      if (text == null || Json.label(one).equals(text)) {
        return one;
      }
    }
    throw RequestException.invalid(
        "separator: got %s, want comma, semicolon or tab"
            .formatted(Quoted.of(String.valueOf(text))));
  }
}
