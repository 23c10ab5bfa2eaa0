package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.EntryCopies.Place;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.transaction.Statements;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Updates the stored responses to idempotency keys when the end of a log is removed, as after a
 * fork. A response names its entries by origin and sequence, and other entries may take those
 * places.
 *
 * <p>If the removed entries were written again under another origin, the response is pointed at
 * those copies. If they were not, the key is deleted, so that a client's retry writes them again. A
 * key whose entries were erased or have expired stays, because a retry must not bring them back.
 * The last response of a lane is treated alike.
 */
final class AnswerMover {
  /** Few, because a response may be large. */
  private static final int ROWS_AT_ONCE = 64;

  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

  /**
   * How stored responses name an entry: an append has a line for each, and a batch has JSON. The
   * line of an erased entry's duplicate, whose status is "erased", does not match and stays as it
   * is. That entry gets no copy, and must never cause its key to be deleted.
   */
  private static final Pattern LINE =
      Pattern.compile("(?m)^(?<sequence>\\d+) \\d+ (?<duplicate>true|false) (?<origin>\\S+)$");

  private static final Pattern JSON =
      Pattern.compile(
          "\"origin\":\"(?<origin>[^\"]+)\",\"sequence\":(?<sequence>\\d{1,18}),\"timestamp\":\"[^\"]+\"");

  private final EntityManager em;
  private final Origin origin;
  private final long from;
  private final Supplier<EntryCopies> search;
  private @Nullable EntryCopies copies;

  /**
   * Prepares the move for one log.
   *
   * @param from the first removed sequence
   * @param search finds the copies; it is called only if a key needs them
   */
  AnswerMover(EntryTable log, long from, Supplier<EntryCopies> search) {
    this.em = log.em();
    this.origin = log.origin();
    this.from = from;
    this.search = search;
  }

  void run() {
    for (List<IdempotentAnswer> page = after("");
        !page.isEmpty();
        page = after(page.get(page.size() - 1).key())) {
      List<String> outdated = new ArrayList<>();
      List<IdempotentAnswerRow> rows = new ArrayList<>();
      for (IdempotentAnswer answer : page) {
        Optional<IdempotentAnswer> moved =
            answer.response().isEmpty() ? moveRange(answer) : moveText(answer, answer.response());
        if (!moved.equals(Optional.of(answer))) {
          outdated.add(answer.key());
          moved.map(IdempotentAnswerRow::new).ifPresent(rows::add);
        }
      }
      Statements.updateEach(
          em,
          "delete from parley_idempotent_answer where name = ?",
          outdated,
          key -> new Object[] {key});
      Statements.insert(em, rows);
    }
  }

  private List<IdempotentAnswer> after(String key) {
    return Statements.query(
        em,
        "select "
            + IdempotentAnswers.COLUMNS
            + ", name from parley_idempotent_answer where name > ? order by name fetch first ? rows only",
        row -> IdempotentAnswers.answer(row.getString("name"), row),
        key,
        ROWS_AT_ONCE);
  }

  /**
   * Moves an answer that is stored as a range of sequences. If the copies are not consecutive, it
   * becomes a text with a line for each entry. Returns empty if the key must be deleted.
   */
  private Optional<IdempotentAnswer> moveRange(IdempotentAnswer answer) {
    if (!answer.origin().equals(origin) || answer.last() < from) {
      return Optional.of(answer);
    }
    // The answer can stay a range if all of it was removed, and its first and last entry have
    // copies at the same distance as before.
    Optional<Place> first = answer.first() < from ? Optional.empty() : copyOf(answer.first());
    if (first.isPresent()
        && (answer.count() == 1
            || first.map(place -> place.plus(answer.count() - 1)).equals(copyOf(answer.last())))) {
      return first.map(place -> with(answer, place, ""));
    }
    return moveText(
        answer,
        LongStream.range(0, answer.count())
            .mapToObj(i -> line(start(answer).plus(i), "false"))
            .collect(Collectors.joining("\n")));
  }

  /** Rewrites each entry that a response's text names. Returns empty if the key must be deleted. */
  private Optional<IdempotentAnswer> moveText(IdempotentAnswer answer, String response) {
    boolean json = response.startsWith("{");
    Matcher entry = (json ? JSON : LINE).matcher(response);
    StringBuilder moved = new StringBuilder();
    Place start = start(answer);
    while (entry.find()) {
      long sequence = Long.parseLong(entry.group("sequence"));
      if (sequence < from || !entry.group("origin").equals(origin.toString())) {
        continue;
      }
      Place copy = copyOf(sequence).orElse(null);
      if (copy != null) {
        entry.appendReplacement(
            moved,
            Matcher.quoteReplacement(json ? json(copy) : line(copy, entry.group("duplicate"))));
        // The answer's own range now begins at the first copy. Its origin then names the log that
        // has the entries, should that log be truncated too.
        start = start.origin().equals(origin) ? copy : start;
      } else if (answer.origin().equals(origin) && !copies().isGone(sequence)) {
        // This request's own entry is lost. (If the answer has another origin, the entry was
        // only a duplicate that the request met, and the request's own writes are still there.)
        return Optional.empty();
      }
    }
    return Optional.of(with(answer, start, entry.appendTail(moved).toString()));
  }

  private Optional<Place> copyOf(long sequence) {
    return copies().of(sequence);
  }

  private EntryCopies copies() {
    if (copies == null) {
      copies = search.get();
    }
    return copies;
  }

  private static String line(Place place, String duplicate) {
    return place.sequence() + " " + place.timestamp() + " " + duplicate + " " + place.origin();
  }

  private static String json(Place place) {
    return "\"origin\":\"%s\",\"sequence\":%s,\"timestamp\":\"%s\""
        .formatted(
            place.origin(),
            place.sequence(),
            TIME.format(Instant.EPOCH.plus(place.timestamp(), ChronoUnit.MICROS)));
  }

  private static Place start(IdempotentAnswer answer) {
    return new Place(answer.origin(), answer.first(), answer.timestamp());
  }

  private static IdempotentAnswer with(IdempotentAnswer answer, Place start, String response) {
    return new IdempotentAnswer(
        answer.key(),
        answer.request(),
        start.origin(),
        start.sequence(),
        answer.count(),
        start.timestamp(),
        answer.createdMicros(),
        response,
        answer.number());
  }
}
