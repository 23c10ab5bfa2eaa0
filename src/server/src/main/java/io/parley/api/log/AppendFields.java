package io.parley.api.log;

import io.parley.api.http.JsonFields;
import io.parley.api.http.PercentEncoding;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import io.parley.api.text.Quoted;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads an append's key and identity, from headers or from a line of a batch. */
@NullMarked
public final class AppendFields {
  private static final Labels LINE = new Labels("entryKey", "id", "source", "sourceSequence");
  private static final Labels HEADERS =
      new Labels(
          ParleyHeader.KEY.label(),
          ParleyHeader.ID.label(),
          ParleyHeader.SOURCE.label(),
          ParleyHeader.SOURCE_SEQUENCE.label());

  /** The fields that {@link #ofLine} reads. */
  public static final List<String> LINE_FIELDS =
      List.of(LINE.key(), LINE.id(), LINE.source(), LINE.sequence());

  private static final Pattern SEQUENCE = Pattern.compile("[1-9][0-9]{0,18}");

  private record Labels(String key, String id, String source, String sequence) {}

  private AppendFields() {}

  /**
   * @param headers gives all values of a header
   */
  static EntryAttributes ofHeaders(
      Function<String, List<String>> headers, @Nullable String writer) {
    long sequence = header(headers, HEADERS.sequence()).map(AppendFields::sequence).orElse(0L);
    return read(HEADERS, name -> header(headers, name), sequence, writer);
  }

  public static EntryAttributes ofLine(JsonFields fields, @Nullable String writer) {
    long sequence = fields.whole(LINE.sequence(), 1, Long.MAX_VALUE).orElse(0L);
    return read(LINE, name -> fields.text(name, "a string"), sequence, writer);
  }

  /**
   * Gives each entry of a multi-line append its own identity: the next sequence, or the id with
   * {@code #1}, {@code #2} and so on.
   *
   * @param index from 0
   */
  static EntryAttributes numbered(EntryAttributes shared, int index) {
    Identity first = shared.identity();
    if (first == null) {
      return shared;
    }
    if (first.sequence() > Long.MAX_VALUE - index) {
      throw RequestException.invalid(
          "%s: got %d, want the last line's to be at most %d"
              .formatted(HEADERS.sequence(), first.sequence(), Long.MAX_VALUE));
    }
    String id = first.id() == null ? null : first.id() + "#" + (index + 1);
    EntryAttributes.check(HEADERS.id() + " with the line's number", id);
    Identity own = new Identity(id, first.source(), id == null ? first.sequence() + index : 0);
    return new EntryAttributes(shared.key(), own, shared.writer());
  }

  /**
   * Checks the combination of fields. An identity is an id, with or without a source, or else a
   * source with a sequence number. A {@code sequence} of 0 means that none was given.
   */
  private static EntryAttributes read(
      Labels labels,
      Function<String, Optional<String>> texts,
      long sequence,
      @Nullable String writer) {
    String id = text(texts, labels.id());
    String source = text(texts, labels.source());
    if (sequence > 0 && id != null) {
      throw RequestException.invalid(
          "%s: got it with %s, want only one of them".formatted(labels.sequence(), labels.id()));
    }
    if (sequence > 0 && source == null) {
      throw missing(labels.source(), labels.sequence());
    }
    if (sequence == 0 && source != null && id == null) {
      throw missing(labels.sequence(), labels.source());
    }
    Identity identity = id == null && source == null ? null : new Identity(id, source, sequence);
    return new EntryAttributes(text(texts, labels.key()), identity, writer);
  }

  private static RequestException missing(String name, String present) {
    return RequestException.invalid("%s: got none, want one with %s".formatted(name, present));
  }

  private static @Nullable String text(Function<String, Optional<String>> texts, String name) {
    String text = texts.apply(name).orElse(null);
    EntryAttributes.check(name, text);
    return text;
  }

  private static Optional<String> header(Function<String, List<String>> headers, String name) {
    List<String> values = headers.apply(name);
    if (values.isEmpty()) {
      return Optional.empty();
    }
    if (values.size() > 1) {
      throw RequestException.invalid("%s: got %d of them, want one".formatted(name, values.size()));
    }
    String sent = values.get(0);
    Optional<String> decoded = PercentEncoding.decoded(sent);
    // Servers decode non-ASCII bytes in a header differently, so one id could become two.
    if (decoded.isEmpty() || sent.chars().anyMatch(c -> c > 0x7F)) {
      throw RequestException.invalid(
          "%s: got %s, want percent-encoded UTF-8, with %%25 for a percent sign"
              .formatted(name, Quoted.of(sent)));
    }
    return decoded;
  }

  private static long sequence(String text) {
    // Nineteen digits fit an unsigned long, so a number that is too large comes out negative.
    long sequence = SEQUENCE.matcher(text).matches() ? Long.parseUnsignedLong(text) : 0;
    if (sequence < 1) {
      throw RequestException.invalid(
          "%s: got %s, want a whole number from 1 to %d"
              .formatted(HEADERS.sequence(), Quoted.of(text), Long.MAX_VALUE));
    }
    return sequence;
  }
}
