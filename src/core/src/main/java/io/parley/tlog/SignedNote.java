package io.parley.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A text that ends with a line feed, and its unverified signatures (C2SP signed-note). */
public record SignedNote(String text, List<NoteSignature> signatures) {
  private static final int MAX_SIGNATURES = 100;

  /** Refuses control characters, and no or too many signatures. */
  public SignedNote {
    signatures = List.copyOf(signatures);
    if (!text.endsWith("\n")
        || text.chars().anyMatch(c -> c < ' ' && c != '\n')
        || !UTF_8.newEncoder().canEncode(text)) {
      throw Syntax.invalid("note", text, "lines without control characters");
    }
    if (signatures.isEmpty() || signatures.size() > MAX_SIGNATURES) {
      throw new IllegalArgumentException(
          "signatures: got " + signatures.size() + ", want 1 to " + MAX_SIGNATURES);
    }
  }

  /** Reads what {@link #toString} writes. */
  public static SignedNote parse(String note) {
    int gap = note.lastIndexOf("\n\n");
    if (gap < 0 || !note.endsWith("\n") || gap + 2 == note.length()) {
      throw Syntax.invalid("note", note, "a text, an empty line and signature lines");
    }
    return new SignedNote(
        note.substring(0, gap + 1),
        Stream.of(note.substring(gap + 2, note.length() - 1).split("\n", -1))
            .map(NoteSignature::parse)
            .toList());
  }

  @Override
  public String toString() {
    return text
        + signatures.stream()
            .map(NoteSignature::toString)
            .collect(Collectors.joining("\n", "\n", "\n"));
  }
}
