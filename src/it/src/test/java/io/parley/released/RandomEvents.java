package io.parley.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** CloudEvents in many spellings. About half of them break a rule of CloudEvents or of JSON. */
final class RandomEvents {
  private static final String[] NUMBERS =
      ("0 -0 7 -12 100 1.50 0.0 1e2 1E+2 -1.5e-7 2147483647 2147483648 999999999999999999"
              + " 9999999999999999999 1e999999999 1e38 1801387800 "
              + "10".repeat(51))
          .split(" ", -1);
  private static final String[] TEXTS = {
    "a",
    "b",
    "12",
    "007",
    " 12 ",
    "1,5",
    "",
    "Köln",
    "😀",
    "\\u0061",
    "\\\"}],:",
    "\\\\",
    "\\n",
    "\\t",
    "\\ud800",
    "\\udc00\\ud800",
    "\\ud83d\\ude00",
    "\\uffff",
    "\\u007f",
    "\\/",
    "true",
    "x".repeat(513)
  };
  private static final String[] MEDIA_TYPES = {
    "application/json", "Application/JSON; charset=UTF-8", "text/json", "text/plain", "a/b+json",
    "text/plain;charset=latin1", "a/b; y=2;x=\\\"1\\\"", "A/B", "a/b;", "json"
  };
  private static final String[] BASE64 = {
    "", "aGk=", "aGk", "/w==", "eyJiIjoxLjAsImEiOltdfQ==", "eyJhIjoxLCJhIjoxfQ==", "MSAy", "IA=="
  };

  private final Random random;

  RandomEvents(long seed) {
    this.random = new Random(seed);
  }

  String batch() {
    return join("[", some(3, () -> oneIn(40) ? value(2) : event()), "]");
  }

  String event() {
    List<String> members = new ArrayList<>();
    add(members, 99, "specversion", () -> "\"1.0\"");
    add(members, 99, "id", () -> oneIn(8) ? text() : "\"1\"");
    add(members, 99, "source", () -> oneIn(15) ? text() : "\"/shop\"");
    add(members, 99, "type", () -> "\"t\"");
    add(members, 70, "time", this::time);
    add(members, 15, "partitionkey", this::text);
    add(members, 30, "datacontenttype", () -> quoted(pick(MEDIA_TYPES)));
    add(members, 10, pick("n", "traceparent", "subject", "dataschema", "Bad", ""), () -> value(1));
    add(members, 15, "data_base64", () -> quoted(pick(BASE64)));
    add(members, 75, pick("data", "d\\u0061ta"), this::data);
    add(members, 1, "id", this::text);
    Collections.shuffle(members, random);
    return join("{", members, "}");
  }

  private void add(List<String> members, int percent, String name, Supplier<String> value) {
    if (random.nextInt(100) < percent) {
      members.add(member(name, oneIn(100) ? value(2) : value.get()));
    }
  }

  /** The depths are around the limits of requests and of views. */
  private String data() {
    if (oneIn(30)) {
      int depth = (oneIn(2) ? 97 : 125) + random.nextInt(6);
      return "[".repeat(depth) + pick("", "1", "{}") + "]".repeat(depth);
    }
    return oneIn(2)
        ? value(3)
        : join(
            "{", List.of(member("b", value(2)), member("a", value(0)), member("c", value(2))), "}");
  }

  String value(int depth) {
    return switch (random.nextInt(depth == 0 ? 5 : 8)) {
      case 0, 1 -> pick(NUMBERS);
      case 2, 3 -> text();
      case 4 -> pick("true", "false", "null");
      case 5 -> join("[", some(3, () -> value(depth - 1)), "]");
      default ->
          join("{", some(3, () -> member(oneIn(4) ? "1" : pick(TEXTS), value(depth - 1))), "}");
    };
  }

  private String time() {
    return String.format(
        Locale.ROOT,
        "\"%s-%02d-%02d%s%02d:%02d:%02d%s%s\"",
        oneIn(6) ? pick("0000", "0001", "1900", "2000", "9999", "+2027") : pick("2027", "2028"),
        oneIn(6) ? among(0, 1, 2, 2, 12, 13) : random.nextInt(1, 13),
        oneIn(6) ? among(0, 1, 29, 30, 31, 32) : random.nextInt(1, 29),
        oneIn(15) ? pick("t", " ") : "T",
        oneIn(6) ? among(0, 23, 24) : random.nextInt(24),
        oneIn(6) ? among(59, 59, 60) : random.nextInt(60),
        random.nextInt(61),
        oneIn(2) ? "" : "." + pick("12345678912", "50000000000").substring(0, random.nextInt(11)),
        oneIn(2)
            ? pick("Z", "+01:00", "-05:30")
            : pick(
                "Z", "z", "", "-00:00", "+17:59", "-18:00", "+18:01", "+01:60", "+0100", " 01:00"));
  }

  /** The text's bytes, of which one in five is damaged. */
  byte[] bytes(String json) {
    StringBuilder text = new StringBuilder(pick("", "", " ", "\uFEFF") + json + pick("", "\n"));
    if (oneIn(5)) {
      int at = oneIn(4) ? text.length() - random.nextInt(2) : random.nextInt(text.length());
      text.delete(at, oneIn(8) ? text.length() : at + random.nextInt(3));
      text.insert(at, pick("", "\"", "\\", ",", ":", "{", "}", "[", "]", "0", " ", "\0", "\u2003"));
    }
    byte[] bytes = text.toString().getBytes(UTF_8);
    if (bytes.length > 0 && oneIn(100)) {
      bytes[random.nextInt(bytes.length)] = (byte) 0xff;
    }
    return bytes;
  }

  private String text() {
    return quoted(pick(TEXTS));
  }

  private static String quoted(String text) {
    return '"' + text + '"';
  }

  private String member(String name, String value) {
    return quoted(name) + pick(":", " : ") + value;
  }

  private List<String> some(int most, Supplier<String> item) {
    return Stream.generate(item).limit(random.nextInt(most + 1)).collect(Collectors.toList());
  }

  private String join(String open, List<String> items, String close) {
    return open + String.join(pick(",", ",\r\n\t"), items) + pick("", " ") + close;
  }

  private boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private int among(int... all) {
    return all[random.nextInt(all.length)];
  }

  private String pick(String... all) {
    return all[random.nextInt(all.length)];
  }
}
