package io.parley.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Redacts a node's warning for a {@link SupportBundle}. A warning may quote a name, a payload or a
 * foreign error anywhere, and a name can be any word, such as "admin". So a word stays only as part
 * of a whole <b>phrase</b>, which is the text between two values in one of the server's own
 * messages.
 */
final class OwnWords {
  private static final String HIDDEN = "[redacted]";

  /** A word goes on across punctuation, so that a path, a URL or a setting is judged as a whole. */
  private static final String WORD =
      "[^\\s\"'()\\[\\]{},;:.](?:[^\\s\"()\\[\\]{}]*[^\\s\"'()\\[\\]{},;:.])?";

  /** Times, HTTP statuses and numbers with a technical unit are the node's own measurements. */
  private static final String MEASURE =
      "(?:\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|PT[-\\d.HMS]+|(?:HTTP|status|responded(?: with)?) [345]\\d\\d"
          + "|\\d[\\d.,]* ?(?:%|[KMGT]i?B|bytes|m?s|seconds|minutes|hours|days|entries))(?=[,;:.)]*(?:\\s|$))";

  /** What is quoted is the user's, even where it happens to be one of Parley's words. */
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)(?<quoted>\"[^\"]*\"?|\\{.*}|\\{.*)|(?<measure>" + MEASURE + ")|" + WORD);

  private static final Pattern WORDS = Pattern.compile(WORD);

  /** A warning begins with its subject, as in {@code backup: …} or {@code view "sales"}. */
  private static final Pattern SUBJECT = Pattern.compile("[a-z]+(?=: | \")");

  /** A name and its neighbor often form a shorter phrase by chance, such as "the admin". */
  private static final int MIN_WORDS = 3;

  /** The operating system or a database says these, so no message of the server has them. */
  private static final List<String> SYSTEM =
      List.of(
          "No space left on device",
          "disk full",
          "Permission denied",
          "Read-only file system",
          "Input/output error",
          "Host is down",
          "Stale file handle",
          "Connection refused",
          "Connection reset",
          "timed out",
          "is unreachable");

  /** Each is one or more phrases, which stay only if a warning has them all, in this order. */
  private final Set<List<List<String>>> messages = new HashSet<>();

  private final Set<String> subjects = new HashSet<>();

  /** A line has the literals of one line of code, with several blanks where a value goes. */
  private OwnWords(String lines) {
    SYSTEM.forEach(text -> messages.add(List.of(words(text))));
    for (String line : lines.lines().toList()) {
      List<List<String>> phrases =
          Stream.of(line.split(" {2,}"))
              .map(OwnWords::words)
              .filter(one -> !one.isEmpty())
              .toList();
      if (phrases.stream().mapToInt(List::size).sum() >= MIN_WORDS) {
        messages.add(phrases);
      }
      // A long phrase also stands alone, because a value may be joined to one of its neighbors.
      phrases.stream()
          .filter(phrase -> phrase.size() >= MIN_WORDS)
          .forEach(phrase -> messages.add(List.of(phrase)));
      phrases.stream().findFirst().ifPresent(first -> subjects.add(first.get(0)));
    }
  }

  private static List<String> words(String text) {
    return WORDS.matcher(text).results().map(MatchResult::group).toList();
  }

  /** Reads the server's messages, which the build gathers; see {@code GatherMessages}. */
  static OwnWords load() throws IOException {
    try (InputStream in = OwnWords.class.getResourceAsStream("messages.txt")) {
      return new OwnWords(
          new String(Objects.requireNonNull(in, "messages.txt").readAllBytes(), UTF_8));
    }
  }

  String redact(String warning) {
    BitSet ownStarts = ownStarts(warning);
    Matcher part = PARTS.matcher(warning);
    StringBuilder kept = new StringBuilder();
    while (part.find()) {
      boolean own =
          part.group("quoted") == null
              && (part.group("measure") != null || ownStarts.get(part.start()));
      part.appendReplacement(kept, own ? "$0" : HIDDEN);
    }
    return part.appendTail(kept).toString();
  }

  /** Returns the positions in a warning at which one of Parley's own words begins. */
  private BitSet ownStarts(String warning) {
    List<MatchResult> found = WORDS.matcher(warning).results().toList();
    List<String> words = found.stream().map(MatchResult::group).toList();
    BitSet starts = new BitSet();
    for (List<List<String>> message : messages) {
      indexesOf(message, words).forEach(index -> starts.set(found.get(index).start()));
    }
    Matcher subject = SUBJECT.matcher(warning);
    if (subject.lookingAt() && subjects.contains(subject.group())) {
      starts.set(0);
    }
    return starts;
  }

  /** Returns the indexes of the words that belong to a message; none if it lacks a phrase. */
  private static List<Integer> indexesOf(List<List<String>> message, List<String> words) {
    List<Integer> indexes = new ArrayList<>();
    int from = 0;
    for (List<String> phrase : message) {
      int skipped = Collections.indexOfSubList(words.subList(from, words.size()), phrase);
      if (skipped < 0) {
        return List.of();
      }
      int start = from + skipped;
      from = start + phrase.size();
      // If a short phrase occurs twice, either one could be a name.
      if (phrase.size() >= MIN_WORDS
          || Collections.indexOfSubList(words, phrase)
              == Collections.lastIndexOfSubList(words, phrase)) {
        IntStream.range(start, from).forEach(indexes::add);
      }
    }
    return Collections.unmodifiableList(indexes);
  }
}
