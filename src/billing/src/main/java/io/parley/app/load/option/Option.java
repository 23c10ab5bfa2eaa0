package io.parley.app.load.option;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The members of {@link LoadOptions}. Each is also a flag of the command, which describes it.
 *
 * <p>The order matters: {@link LoadOptions#namesValues} and {@link LoadOptions#namesTable} each
 * test a range of these constants.
 */
public enum Option {
  TEXT(Type.FLAG),
  ELEMENTS(Type.FLAG),
  RECORDS(Type.TEXT),
  LINES(Type.TEXT),
  CLOUDEVENTS(Type.FLAG),
  ENCODING(Type.TEXT),
  KEY(Type.TEXT),
  KEY_FIELD(Type.TEXT),
  MISSING_KEY(Type.TEXT),
  PLAIN_KEYS(Type.FLAG),
  ID_FIELD(Type.TEXT),
  ROW_IDS(Type.FLAG),
  SOURCE(Type.TEXT),
  UNCHECKED(Type.FLAG),
  NEW_FILE(Type.FLAG),
  REPLACE(Type.FLAG),
  SUPERSEDE(Type.TEXT),
  RELOAD(Type.FLAG),
  FORCE(Type.FLAG),
  UNMATCHED_ROWS(Type.TEXT),
  REMOVED_ROWS(Type.TEXT),
  OVERLAP(Type.TEXT),
  MISSING(Type.TEXT),
  REASON(Type.TEXT),
  GROWING(Type.FLAG),
  BATCH(Type.NUMBER),
  LEAVE_OUT(Type.LIST),
  // These five say that the input is a table, unless it is plainly JSON.
  DECIMAL_COMMA(Type.LIST),
  DECIMAL_POINT(Type.LIST),
  DATE(Type.LIST),
  ZONE(Type.TEXT),
  VERBATIM(Type.LIST),
  // The options from here on say that the input is a table.
  CSV(Type.FLAG),
  SHEET(Type.TEXT),
  SEPARATOR(Type.TEXT),
  HEADER_LINE(Type.NUMBER),
  COLUMNS(Type.LIST),
  FILL_DOWN(Type.LIST),
  FILL_WITHIN(Type.TEXT),
  SHORT_ROWS(Type.FLAG),
  HIDDEN_ROWS(Type.TEXT),
  SUMMARY_ROWS(Type.TEXT);

  enum Type {
    FLAG("true or false"),
    TEXT("a string"),
    NUMBER("a whole number"),
    LIST("an array of strings");

    final String wanted;

    Type(String wanted) {
      this.wanted = wanted;
    }
  }

  final Type type;
  private final String member;

  Option(Type type) {
    this.type = type;
    this.member =
        Pattern.compile("_(.)")
            .matcher(name().toLowerCase(Locale.ROOT))
            .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
  }

  /** Its name in JSON, such as {@code keyField}. */
  public String member() {
    return member;
  }

  /** Its name on the command line and in messages, such as {@code --key-field}. */
  public String flag() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
