package io.parley.app.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.read.LineFormat;
import io.parley.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * A position in an input, with hashes of all lines before it. A source's stored bookmark tells
 * where the next run continues, and whether a file has the same lines as the appended one.
 *
 * @param lines how many lines lie before the position
 * @param fragments how many of the source's sequence numbers belong to none of these lines. Their
 *     entries hold a part of a line that was appended before it was whole, or were undone
 * @param hash a SHA-256 chain over the lines' entries
 * @param open the length of the last line if it is {@link Line#open}, otherwise 0; {@link #UNKNOWN}
 *     if the register does not say
 * @param marks the beginning of {@code hash} after each of the first {@link #HEAD} lines, and after
 *     each power of two. Each such beginning is a <b>mark</b>, and they are joined without
 *     separators. They tell a shorter copy from a file that only shares a header
 * @param ends the joined marks of the positions where the latest runs ended. They recognise a copy
 *     of the file as it was at an earlier run, whatever its length
 * @param text a checksum of all lines, which depends on no option
 * @param last a checksum of the last line
 */
record Bookmark(
    long lines,
    long fragments,
    String hash,
    int open,
    String marks,
    String ends,
    long text,
    int last) {
  static final Bookmark START = at(0);

  /** Files that share this many first lines are taken for versions of one file. */
  static final int HEAD = 64;

  /** A {@link #fingerprint} depends on no more lines than this. */
  private static final int FINGERPRINT_LINES = 32;

  private static final int UNKNOWN = -1;

  /** A <b>mark</b> is the first so many hex digits of a {@link #hash}. */
  private static final int MARK_CHARS = 12;

  /** A {@link #fingerprint} takes so many digits from each mark that it uses. */
  private static final int FINGERPRINT_CHARS = 4;

  /** {@link #ends} has the marks of at most so many runs. */
  private static final int MAX_ENDS = 16;

  /** Limits the search for a fragment of unknown length, whose cost is quadratic. */
  private static final int MAX_FRAGMENT_CHARS = 4096;

  /** A position whose content is not known. */
  static Bookmark at(long lines) {
    return new Bookmark(lines, 0, "", 0, "", "", 0, 0);
  }

  /** Reads from the beginning, and stops at a bad line, which the load itself will report. */
  static Bookmark readWhile(Input input, Predicate<Bookmark> more) throws IOException {
    input.rewind();
    Bookmark read = START;
    try {
      for (Line line; more.test(read) && (line = input.next()) != null; ) {
        read = read.after(line);
      }
      return read;
    } catch (BadLineException e) {
      return read;
    }
  }

  static Bookmark of(JsonObject value) {
    long fragments = JsonText.number(value, "fragments");
    return new Bookmark(
        JsonText.number(value, "entries") - fragments,
        fragments,
        value.getString("hash", ""),
        value.getInt("open", UNKNOWN),
        value.getString("marks", ""),
        value.getString("ends", ""),
        JsonText.number(value, "text"),
        value.getInt("last", 0));
  }

  /**
   * The value of the source's register. Only a {@code recognisable} source gets what is needed to
   * find it by a file's content.
   */
  JsonObject json(String source, boolean recognisable) {
    JsonObject end =
        JsonText.object(
            "source",
            source,
            "entries",
            entries(),
            "hash",
            hash,
            "fragments",
            fragments,
            "open",
            open);
    JsonObject content =
        JsonText.object("marks", marks, "ends", ends, "text", Long.toString(text), "last", last);
    return recognisable ? JsonText.merged(end, content) : end;
  }

  /** What {@link #rewoundTo} needs to come back here. */
  JsonObject position() {
    return JsonText.object(
        "entries", lines, "hash", hash, "open", open, "text", Long.toString(text), "last", last);
  }

  /**
   * Returns to an earlier {@link #position}, for an undo. The voided entries keep their sequence
   * numbers, which therefore become fragments: after going back from line 100 to line 60, line 61
   * gets the number 101.
   */
  Bookmark rewoundTo(JsonObject position) {
    Bookmark then = of(position);
    long marked = LongStream.rangeClosed(1, then.lines).filter(Bookmark::isMarked).count();
    return new Bookmark(
        then.lines,
        entries() - then.lines,
        then.hash,
        then.open,
        marks.substring(0, (int) Math.min(marks.length(), marked * MARK_CHARS)),
        "",
        then.text,
        then.last);
  }

  /** The source's sequence number of the last line. */
  long entries() {
    return lines + fragments;
  }

  /** Whether its register has only the source, the number of entries and the hash. */
  boolean isBare() {
    return open == UNKNOWN;
  }

  /**
   * Returns the position after one more line. Bookmarks are stored and compared with those of later
   * runs, so the formulas of the hash and the checksums must not change.
   */
  Bookmark after(Line line) {
    String next = sha256(hash + line.hashed());
    int checksum = line.text().strip().hashCode();
    return new Bookmark(
        lines + 1,
        fragments,
        next,
        line.open() ? line.text().length() : 0,
        isMarked(lines + 1) ? marks + mark(next) : marks,
        ends,
        text * 1_000_003 + checksum,
        checksum);
  }

  /**
   * Returns this position with the fragments and the ends of the stored bookmark from which the
   * input continues.
   *
   * @param afterFragment whether the stored bookmark's last entry has turned out to be only a part
   *     of a line, and so becomes a fragment
   */
  Bookmark continuing(Bookmark stored, boolean afterFragment) {
    String end = mark(stored.hash);
    String all = stored.ends.endsWith(end) ? stored.ends : stored.ends + end;
    return new Bookmark(
        lines,
        stored.fragments + (afterFragment ? 1 : 0),
        hash,
        open,
        marks,
        all.substring(Math.max(0, all.length() - MAX_ENDS * MARK_CHARS)),
        text,
        last);
  }

  /** Whether this bookmark ends with a part of the line that follows {@code before}. */
  boolean endsWithin(Bookmark before, Line line, LineFormat format) {
    if (open == 0 || !format.mayContinue(line.text())) {
      return false;
    }
    // If the fragment's length is known, the loop tries only that length. Otherwise it tries each
    // one.
    int longest = Math.min(line.text().length() - 1, open == UNKNOWN ? MAX_FRAGMENT_CHARS : open);
    for (int length = Math.max(1, open); length <= longest; length++) {
      if (sha256(before.hash + format.hashedPart(line.text().substring(0, length))).equals(hash)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the input of this bookmark is sure to have begun with all lines of the other's input.
   * That can be told only if the other ends where a run ended, or at a line that has a mark.
   */
  boolean includes(Bookmark other) {
    return other.lines > 0
        && (ends.contains(mark(other.hash)) || (isMarked(other.lines) && mayInclude(other)));
  }

  /** Whether the other input is shorter, and equal as far as the marks tell. */
  boolean mayInclude(Bookmark other) {
    return other.lines < lines && marks.startsWith(other.marks);
  }

  /** Whether both inputs have the same first lines. The count is at most {@link #HEAD}. */
  boolean sharesFirst(int count, Bookmark other) {
    return marks.regionMatches(0, other.marks, 0, count * MARK_CHARS);
  }

  /**
   * Returns a few characters of the hashes after lines 1, 2, 4 and so on. If one input begins with
   * another, so does its fingerprint, which makes it cheap to find related files.
   */
  String fingerprint() {
    // An unfinished last line is left out, because its hash changes when the file grows.
    long whole = Math.min(open > 0 ? lines - 1 : lines, FINGERPRINT_LINES);
    StringBuilder fingerprint = new StringBuilder();
    for (int line = 1; line <= Math.min(whole, marks.length() / MARK_CHARS); line *= 2) {
      int at = (line - 1) * MARK_CHARS;
      fingerprint.append(marks, at, at + FINGERPRINT_CHARS);
    }
    return fingerprint.toString();
  }

  static String fingerprintOf(Input input) throws IOException {
    return readWhile(input, read -> read.lines < FINGERPRINT_LINES).fingerprint();
  }

  /** Whether one of the inputs with these fingerprints may begin with the other. */
  static boolean areRelated(String one, String other) {
    return one.startsWith(other) || other.startsWith(one);
  }

  private static boolean isMarked(long line) {
    return line <= HEAD || Long.bitCount(line) == 1;
  }

  private static String mark(String hash) {
    return hash.substring(0, Math.min(MARK_CHARS, hash.length()));
  }

  static String sha256(String text) {
    return Hash.sha256(text.getBytes(UTF_8)).hex();
  }
}
