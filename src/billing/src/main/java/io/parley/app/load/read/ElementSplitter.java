package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the elements of one or more JSON arrays, of any size and layout, which may lie in objects.
 * It only finds their ends and drops the blanks between tokens, so that numbers and strings stay as
 * they are written.
 *
 * <p>A path such as {@code projects/*} names all arrays of an object. Each of their records then
 * begins with a member that has the object's name, and its array's name as the value.
 */
final class ElementSplitter implements Splitter {
  private static final String PUNCTUATION = "[]{}:,";

  /** So much of another array is kept to find the names in its first record. */
  private static final int SAMPLED_CHARS = 4000;

  private static final int MAX_OTHERS = 100;

  private final TextReader text;
  private long number;
  private boolean inArray;

  /** The path of the array within each top-level object; null if the arrays are at the top. */
  private final @Nullable String path;

  /** The paths of the objects that are open around the array, each with a dot. */
  private final Deque<String> wrappers = new ArrayDeque<>();

  /**
   * The object whose arrays are all read, if the path is a wildcard: see {@link Wrapper#parentOf}.
   */
  private final @Nullable String parent;

  private final Consumer<Problem> warnings;

  /** The arrays of records in the current top-level object that were passed over. */
  private final List<Wrapper.Array> others = new ArrayList<>();

  /** The array that was opened last in that object. */
  private Wrapper.@Nullable Array found;

  ElementSplitter(TextReader text, @Nullable String path, Consumer<Problem> warnings) {
    this.path = path;
    this.parent = path == null ? null : Wrapper.parentOf(path);
    this.text = text;
    this.warnings = warnings;
  }

  @Override
  public @Nullable String next() throws IOException {
    number++;
    while (true) {
      boolean first = !inArray;
      if (first && !(path == null ? open('[') : openArrayAt(path))) {
        return null;
      }
      String element = text.checked(read(), this);
      if (!element.isEmpty()) {
        return found == null ? element : withArrayName(element, found, first);
      }
      // An empty element is right only for [], where it is the first and the array has ended.
      if (!first || inArray) {
        throw new BadLineException(
            place(), "the array has a comma without a value beside it; remove that comma");
      }
    }
  }

  /**
   * Adds the array's name to an element if the path is a wildcard. For {@code projects/*}, the
   * element <code>{"h":2}</code> of the array {@code web} becomes <code>{"projects":"web","h":2}
   * </code>. An element that is no object becomes the member {@code value}. The first element also
   * shows which members the array's records have.
   */
  private String withArrayName(String element, Wrapper.Array array, boolean first) {
    if (first) {
      found = Wrapper.array(array.parent(), array.name(), "[" + element).findAny().orElse(array);
    }
    Object value = parent == null || array.path().equals(path) ? null : JsonValues.parse(element);
    if (value == null) {
      return element;
    }
    String name =
        array.parent().isEmpty() ? "group" : array.parent().replaceAll("^.*\\.(?=.)|\\.$", "");
    String members = value instanceof Map ? element.substring(1) : "\"value\":" + element + "}";
    // The added member must not take the name of one that the record has.
    while (value instanceof Map<?, ?> own ? own.containsKey(name) : name.equals("value")) {
      name += "_";
    }
    return "{%s:%s%s%s"
        .formatted(
            JsonText.quote(name),
            JsonText.quote(array.name()),
            members.equals("}") ? "" : ",",
            members);
  }

  /** Reads the bracket with which a top-level value begins. Returns false at the text's end. */
  private boolean open(char bracket) throws IOException {
    int next = text.read();
    while (isBlank(next) || next == 0xfeff) {
      next = text.read();
    }
    if (next < 0) {
      text.requireWhole(this);
    } else if (next != bracket) {
      throw new BadLineException(
          place(),
          (path == null
                  ? "got %s outside an array, want [; --elements takes only JSON arrays. For an array inside an object, name it with --records"
                  : "got %s outside an object, want {; for a plain array, give --elements and not --records")
              .formatted(text.checked(Character.toString(next), this)));
    }
    inArray = next == '[';
    return next >= 0;
  }

  /** Passes over the wrappers' other members, up to the next array at the path. */
  private boolean openArrayAt(String wanted) throws IOException {
    while (true) {
      if (wrappers.isEmpty()) {
        if (!open('{')) {
          return false;
        }
        wrappers.push("");
        found = null;
        others.clear();
      }
      char next = readNonBlank();
      if (next == '}') {
        wrappers.pop();
        if (wrappers.isEmpty() && found != null) {
          warnOfOthers(found);
        } else if (wrappers.isEmpty()) {
          throw new BadLineException(
              Problem.at(
                      place(),
                      "the object has no array "
                          + JsonText.shown(wanted)
                          + " (--records); check the spelling and case of that name")
                  .settledBy(Option.RECORDS));
        }
      } else if (next != ',') {
        String around = wrappers.element();
        String name = name(next);
        String member = around + name;
        char first = readNonBlank();
        if (first == '[' && (member.equals(wanted) || around.equals(parent))) {
          found = new Wrapper.Array(around, name, Set.of());
          inArray = true;
          return true;
        } else if (first == '{' && (parent == null ? wanted : parent).startsWith(member + ".")) {
          wrappers.push(member + ".");
        } else {
          String start = skipValue(first);
          if (first == '[' && others.size() < MAX_OTHERS) {
            Wrapper.array(around, name, start).forEach(others::add);
          }
        }
      }
    }
  }

  private void warnOfOthers(Wrapper.Array read) {
    others.removeIf(other -> !other.parent().equals(read.parent()));
    if (!others.isEmpty()) {
      warnings.accept(Wrapper.leftOut(read, others));
    }
  }

  /** Reads a member's name and its colon. */
  private String name(char first) throws IOException {
    StringBuilder quoted = new StringBuilder().append(first);
    if (first == '"') {
      readString(quoted);
    }
    if (JsonValues.parse(quoted.toString()) instanceof String name && readNonBlank() == ':') {
      return name;
    }
    throw new BadLineException(
        place(),
        "got %s, want a name in quotes and a colon".formatted(JsonText.cut(quoted.toString())));
  }

  /** Returns the value's beginning, and leaves the comma or brace that follows it unread. */
  private String skipValue(char first) throws IOException {
    StringBuilder start = new StringBuilder();
    int depth = 0;
    for (char next = first; depth > 0 || (next != ',' && next != '}'); next = readNonBlank()) {
      boolean sampled = start.length() < SAMPLED_CHARS;
      if (sampled) {
        start.append(next);
      }
      switch (next) {
        case '"' -> {
          StringBuilder string = new StringBuilder();
          readString(string);
          start.append(sampled ? string : "");
        }
        case '[', '{' -> depth++;
        case ']', '}' -> depth--;
        default -> {}
      }
    }
    text.unread();
    return start.toString();
  }

  private char readNonBlank() throws IOException {
    int next = text.read();
    while (isBlank(next)) {
      next = text.read();
    }
    if (next < 0) {
      text.requireWhole(this);
      throw new BadLineException(
          place(), "the input ends before the object is closed; check that the file is complete");
    }
    return (char) next;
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
      throw new BadLineException(
          place(),
          "longer than any entry may be (parley.max-value); check that its quotes and brackets are closed");
    }
    int next = text.read();
    if (next < 0) {
      text.requireWhole(this);
      throw new BadLineException(
          place(), "the input ends before the array is closed; check that the file is complete");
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
