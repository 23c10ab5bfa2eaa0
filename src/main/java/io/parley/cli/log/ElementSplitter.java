package io.parley.cli.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Gives the elements of one or more JSON arrays, of any size and layout. It only finds their ends
 * and drops the blanks between tokens, so that numbers and strings stay as they are written.
 */
final class ElementSplitter implements Splitter {
  private static final String PUNCTUATION = "[]{}:,";

  private final TextReader text;
  private long number;
  private boolean inArray;

  ElementSplitter(TextReader text) {
    this.text = text;
  }

  @Override
  public @Nullable String next() throws IOException {
    number++;
    while (true) {
      boolean first = !inArray;
      if (first && !openArray()) {
        return null;
      }
      String element = text.checked(read(), this);
      if (!element.isEmpty()) {
        return element;
      }
      if (!first || inArray) {
        throw new BadLineException(place(), "got nothing beside a comma, want a JSON value");
      }
    }
  }

  /** Returns false at the end of the text. */
  private boolean openArray() throws IOException {
    int next = text.read();
    while (isBlank(next) || next == 0xfeff) {
      next = text.read();
    }
    if (next < 0) {
      text.requireWhole(this);
    } else if (next != '[') {
      throw new BadLineException(
          place(),
          "got %s outside an array, want [; --elements takes only JSON arrays"
              .formatted(text.checked(Character.toString(next), this)));
    }
    inArray = next >= 0;
    return inArray;
  }

  /** Reads up to the comma or bracket that ends the element. */
  private String read() throws IOException {
    StringBuilder element = new StringBuilder();
    int depth = 0;
    boolean afterBlank = false;
    while (true) {
      char next = readWithin(element);
      if (depth == 0 && (next == ',' || next == ']')) {
        inArray = next == ',';
        return element.toString();
      }
      if (!isBlank(next)) {
        // Without this blank, the invalid "1 2" would become 12.
        if (afterBlank
            && !element.isEmpty()
            && PUNCTUATION.indexOf(next) < 0
            && PUNCTUATION.indexOf(element.charAt(element.length() - 1)) < 0) {
          element.append(' ');
        }
        element.append(next);
      }
      afterBlank = isBlank(next);
      if (next == '"') {
        readString(element);
      } else if (next == '[' || next == '{') {
        depth++;
      } else if ((next == ']' || next == '}') && depth > 0) {
        depth--;
      }
    }
  }

  private void readString(StringBuilder element) throws IOException {
    boolean escaped = false;
    while (true) {
      char next = readWithin(element);
      element.append(next);
      if (next == '"' && !escaped) {
        return;
      }
      escaped = next == '\\' && !escaped;
    }
  }

  private char readWithin(StringBuilder element) throws IOException {
    if (element.length() >= TextReader.MAX_CHARS) {
      throw new BadLineException(place(), "longer than any entry may be (parley.max-value)");
    }
    int next = text.read();
    if (next < 0) {
      text.requireWhole(this);
      throw new BadLineException(place(), "the input ends before the array is closed");
    }
    return (char) next;
  }

  private static boolean isBlank(int character) {
    return character == ' ' || character == '\t' || character == '\n';
  }

  @Override
  public String place() {
    return "element " + number;
  }

  @Override
  public boolean isUnterminated() {
    return text.hasEnded();
  }
}
