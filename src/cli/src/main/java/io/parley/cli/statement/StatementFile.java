package io.parley.cli.statement;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.Heading;
import io.parley.json.JsonLibrary;
import io.parley.text.Utf8;
import io.parley.tlog.VerificationException;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import jakarta.json.stream.JsonParserFactory;
import jakarta.json.stream.JsonParsingException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a customer's statement file, in which the members may have any order and layout. The lists
 * of receipts may be huge, so they are passed on and not kept. Nothing is verified here; see {@link
 * FileCheck}.
 */
public final class StatementFile {
  /** A file with its entries can have any length, and Parsson stops at 15 million characters. */
  private static final JsonParserFactory PARSERS =
      JsonLibrary.PROVIDER.createParserFactory(
          Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

  /** Takes the receipts in a file's lists. */
  interface Lists {
    void add(Side side, String receipt);

    default void addCorrection(String receipt) {}
  }

  static final String CORRECTIONS = "correctionReceipts";
  private static final String FORMAT = "parley-statement@v1";
  private static final String TOTALS_FORMAT = "parley-statement-totals@v1";
  private static final String CREDITED = "credited";
  private static final List<String> SCALARS =
      List.of("format", "view", "period", "number", "start", "end", "status", "key", "entries");

  /** The members that only the opening's body can prove, which a totals file lacks. */
  private static final List<String> NEED_OPENING =
      List.of("start", "end", Heading.RULES, "entryReceipts", "creditReceipts", CORRECTIONS);

  /** How much of the input {@link #isIn} looks at. */
  private static final int HEAD_BYTES = 1 << 16;

  /**
   * Matches a JSON object with the name of a format, or with a member that holds receipts. The
   * latter finds a file whose members were sorted, so that a long list comes before its format.
   */
  private static final Pattern BEGINNING =
      Pattern.compile(
          "(?s)\\s*\\{.*\"(parley-statement(-totals)?@|receipts\"|(entry|credit|correction)Receipts\")");

  final Map<String, JsonValue> members = new LinkedHashMap<>();
  final Map<String, JsonValue> values = new LinkedHashMap<>();
  final Map<String, String> receipts = new LinkedHashMap<>();

  /** The names of all top-level members so far, including the lists, which are not kept. */
  private final Set<String> seen = new HashSet<>();

  private final JsonParser parser;
  private final Map<Side, Long> counts = new EnumMap<>(Side.class);

  private StatementFile(JsonParser parser) {
    this.parser = parser;
  }

  /** Whether the input begins like such a file. It consumes nothing, so a pipe works too. */
  public static boolean isIn(BufferedInputStream in) throws IOException {
    byte[] head = peek(in, HEAD_BYTES);
    return BEGINNING.matcher(Utf8.withoutBom(new String(head, charset(head)))).lookingAt();
  }

  private static byte[] peek(BufferedInputStream in, int bytes) throws IOException {
    in.mark(bytes);
    byte[] head = in.readNBytes(bytes);
    in.reset();
    return head;
  }

  /** Windows saves "Unicode" as UTF-16 with a byte order mark. */
  private static Charset charset(byte[] head) {
    int mark = head.length < 2 ? 0 : (head[0] & 0xff) << 8 | (head[1] & 0xff);
    return mark == 0xfeff || mark == 0xfffe ? UTF_16 : UTF_8;
  }

  /** Reads a file to its end, and shows what it has so far after the receipt of each entry. */
  public static StatementFile skim(InputStream in, Consumer<StatementFile> progress)
      throws IOException {
    return read(in, file -> (side, receipt) -> progress.accept(file));
  }

  /**
   * Fails with an {@link IOException} if the input is not JSON or has another format.
   *
   * @param entries gets the members before each list of receipts, and gives what takes that list
   */
  static StatementFile read(InputStream in, Function<StatementFile, Lists> entries)
      throws IOException {
    try (JsonParser parser = PARSERS.createParser(text(in))) {
      StatementFile file = new StatementFile(parser);
      file.object("the file", parser.next(), name -> file.member(name, entries));
      if (parser.hasNext()) {
        throw new IOException("got more text after the statement, want one statement");
      }
      List<String> excluded = file.hasTotalsOnly() ? NEED_OPENING : List.of();
      excluded.forEach(
          name ->
              require(
                  !file.seen.contains(name),
                  "a totals file cannot prove its member \"" + name + "\""));
      Stream.concat(SCALARS.stream(), Stream.of("values", "receipts"))
          .filter(name -> !excluded.contains(name))
          .forEach(name -> require(file.seen.contains(name), name + " is missing"));
      return file;
    } catch (CharacterCodingException | JsonException | NoSuchElementException e) {
      throw unreadable(e);
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Reader text(InputStream in) throws IOException {
    BufferedInputStream bytes = new BufferedInputStream(in);
    Reader text =
        new BufferedReader(new InputStreamReader(bytes, charset(peek(bytes, 2)).newDecoder()));
    // Skip any byte order marks. The reset returns to the first other character.
    do {
      text.mark(1);
    } while (text.read() == Utf8.BOM.charAt(0));
    text.reset();
    return text;
  }

  private static IOException unreadable(Exception e) {
    if (e instanceof CharacterCodingException || e.getCause() instanceof CharacterCodingException) {
      return new IOException("got bytes that are not UTF-8; save the file as UTF-8", e);
    }
    if (e.getCause() instanceof IOException cause) {
      return cause;
    }
    String line =
        e instanceof JsonParsingException at
            ? "line " + at.getLocation().getLineNumber() + ": "
            : "";
    return new IOException(line + "not valid JSON; the file is damaged or cut short", e);
  }

  /** Reads the value of one top-level member. An unknown member is refused. */
  private void member(String name, Function<StatementFile, Lists> entries) {
    seen.add(name);
    switch (name) {
      case "values" ->
          object(name, parser.next(), value -> values.put(value, scalar("values." + value)));
      case "receipts" -> object(name, parser.next(), this::receipt);
      case "entryReceipts" -> entries(Side.BILLED, entries.apply(this));
      case "creditReceipts" -> entries(Side.CREDITED, entries.apply(this));
      case CORRECTIONS -> strings(name, entries.apply(this)::addCorrection);
      default -> {
        require(
            SCALARS.contains(name) || name.equals(CREDITED) || name.equals(Heading.RULES),
            "the file has the unknown member \"" + name + "\"");
        JsonValue value = scalar(name);
        members.put(name, value);
        if (name.equals("format")
            && !hasTotalsOnly()
            && !(value instanceof JsonString text && text.getString().equals(FORMAT))) {
          throw new IllegalArgumentException("format: got %s, want %s".formatted(value, FORMAT));
        }
      }
    }
  }

  private void object(String what, Event first, Consumer<String> member) {
    require(first == Event.START_OBJECT, what + " is not a JSON object");
    Set<String> names = new HashSet<>();
    while (parser.next() == Event.KEY_NAME) {
      String name = parser.getString();
      // JSON parsers disagree about which of two equal names counts, so a customer's program could
      // see another value than the one that was verified.
      require(names.add(name), "%s has the member \"%s\" twice".formatted(what, name));
      member.accept(name);
    }
  }

  private JsonValue scalar(String name) {
    Event event = parser.next();
    require(
        event != Event.START_OBJECT && event != Event.START_ARRAY, name + " is not a single value");
    return parser.getValue();
  }

  private void receipt(String name) {
    require(
        List.of("opening", "line", "seal").contains(name),
        "receipts has the unknown member \"" + name + "\"");
    require(parser.next() == Event.VALUE_STRING, "receipts." + name + " is not a string");
    receipts.put(name, parser.getString());
  }

  private void entries(Side side, Lists lists) {
    strings(
        side.receipts,
        receipt -> {
          counts.merge(side, 1L, Long::sum);
          lists.add(side, receipt);
        });
  }

  private void strings(String name, Consumer<String> action) {
    require(parser.next() == Event.START_ARRAY, name + " is not an array");
    for (Event event = parser.next(); event != Event.END_ARRAY; event = parser.next()) {
      require(event == Event.VALUE_STRING, name + " has an element that is not a string");
      action.accept(parser.getString());
    }
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new VerificationException(otherwise);
    }
  }

  /** How many entries have their receipts in it. */
  public long entryReceipts() {
    return counts.getOrDefault(Side.BILLED, 0L);
  }

  /** How many credited entries have their receipts in it. */
  public long creditReceipts() {
    return counts.getOrDefault(Side.CREDITED, 0L);
  }

  /** How many entries it says that the statement credits. */
  public long credited() {
    return members.get(CREDITED) instanceof JsonNumber count ? count.longValue() : 0;
  }

  /** How many entries it says that the key has. */
  public long entries() {
    return members.get("entries") instanceof JsonNumber count ? count.longValue() : 0;
  }

  /** Whether it has a list for each side of its line. Erased and expired entries are in none. */
  boolean listsEntries() {
    return (entries() == 0 || seen.contains(Side.BILLED.receipts))
        && (credited() == 0 || seen.contains(Side.CREDITED.receipts));
  }

  boolean hasTotalsOnly() {
    return members.get("format") instanceof JsonString text
        && text.getString().equals(TOTALS_FORMAT);
  }

  public boolean isSealed() {
    return receipts.containsKey("seal");
  }
}
