package io.parley.text;

/**
 * A place in a text as an editor shows it. Lines and columns count from 1.
 *
 * @since 1.0.0
 */
public record Position(int line, int column) {
  /** The position of the character at this index. Lines end with LF, CR LF or CR. */
  public static Position of(String text, int index) {
    int line = 1;
    int start = text.startsWith(Utf8.BOM) ? Math.min(1, index) : 0;
    for (int i = 0; i < index; i++) {
      char c = text.charAt(i);
      if (c == '\n' || (c == '\r' && !text.startsWith("\n", i + 1))) {
        line++;
        start = i + 1;
      }
    }
    return new Position(line, text.codePointCount(start, index) + 1);
  }

  @Override
  public String toString() {
    return "line " + line + ", column " + column;
  }
}
