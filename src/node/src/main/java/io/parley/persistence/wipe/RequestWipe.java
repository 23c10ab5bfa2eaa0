package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.concurrent.Passes;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import jakarta.persistence.EntityManager;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Wipes the {@link RequestHash}es that could confirm a guess of an erased payload.
 *
 * <p>It wipes each idempotency key whose response names an entry without a body. That includes
 * expired and cut entries, because nothing tells whether an erasure covered them too. It also wipes
 * keys whose response reports that an id or sequence number was already used for other content.
 * Such a response quotes the identity but does not name the earlier entry, so nothing tells whether
 * that entry was erased.
 *
 * <p>A pass reads all keys in short steps, because an index by entry would slow every write.
 */
final class RequestWipe {
  /** Few, because a response may be large. */
  private static final int ROWS_AT_ONCE = 64;

  /** A step ends once it has this many bytes of rows to wipe, or after {@link #STEP_NANOS}. */
  private static final int STEP_BYTES = 1 << 20;

  private static final long STEP_NANOS = Duration.ofMillis(200).toNanos();

  private static final String PAGE =
      "select name, request_hash, origin, first_seq, entry_count from parley_idempotent_answer"
          + " where name > ? order by name fetch first ? rows only";
  private static final String REPLACE =
      "update parley_idempotent_answer set request_hash = ? where name = ? and request_hash = ?";

  /** An append's response has a line for each entry, and a batch has JSON. */
  private static final Pattern LINE =
      Pattern.compile("(?m)^(?<sequence>\\d+) \\d+ \\w+ (?<origin>\\S+)$");

  private static final Pattern JSON =
      Pattern.compile(
          "\"origin\":\"(?<origin>[^\"]+)\",\"sequence\":(?<sequence>\\d{1,18}),\"timestamp\"");

  private record Range(String origin, long first, long count) {}

  /**
   * The row of an idempotency key.
   *
   * @param content the request's hash, its number if it is in a lane, and the response
   * @param range the entries that the request appended, if the response is empty
   */
  private record Row(String key, byte[] content, Range range) {
    Hash request() {
      return Hash.of(Arrays.copyOf(content, Hash.SIZE));
    }

    String response() {
      int start = StoredResponses.offset(key);
      return content.length <= start
          ? ""
          : new String(content, start, content.length - start, UTF_8);
    }

    List<Range> entries() {
      String response = response();
      if (response.isEmpty()) {
        return List.of(range);
      }
      List<Range> entries = new ArrayList<>();
      Matcher entry = (response.startsWith("{") ? JSON : LINE).matcher(response);
      while (entry.find()) {
        entries.add(new Range(entry.group("origin"), Long.parseLong(entry.group("sequence")), 1));
      }
      return Collections.unmodifiableList(entries);
    }

    byte[] wiped() {
      // Earlier releases stored the identities.
      byte[] response = StoredResponses.withoutIdentities(response()).getBytes(UTF_8);
      int start = StoredResponses.offset(key);
      return ByteBuffer.allocate(start + response.length)
          .put(Arrays.copyOf(content, start))
          .put(response)
          .put(0, RequestHash.wiped(request()).bytes())
          .array();
    }
  }

  final Passes passes = new Passes();

  private final Reads reads;
  private final Origins origins;
  private final Transactions transactions;
  private final Consumer<EntityManager> changed;

  /** The mark's token when the pass began; null between passes. */
  private @Nullable String token;

  /** The last idempotency key that the current pass has checked. */
  private String after = "";

  /** Whether the current pass has checked the row of a lane. */
  private boolean metLane;

  /**
   * Creates the wipe without starting a pass.
   *
   * @param changed runs in each transaction that wipes a hash, and after a pass that has met a lane
   */
  RequestWipe(
      Reads reads, Origins origins, Transactions transactions, Consumer<EntityManager> changed) {
    this.reads = reads;
    this.origins = origins;
    this.transactions = transactions;
    this.changed = changed;
  }

  void step() {
    if (token == null) {
      passes.begin();
      // WipeMark.REQUESTS is a stored note that a wipe is due. A pass clears it only if it still
      // has the token that was read here, so that a later erasure gets a pass of its own.
      // Without a mark, a pass still runs if somebody waits for one. Its empty token then clears
      // nothing.
      token = WipeMark.REQUESTS.token(reads).orElse(passes.isAwaited() ? "" : null);
      after = "";
      metLane = false;
    }
    if (token == null) {
      return;
    }
    List<Row> due = new ArrayList<>();
    Optional<String> reached = reads.read("idempotency keys", em -> search(em, due));
    if (!due.isEmpty()) {
      transactions.write(
          "wipe the hashes of requests",
          em -> {
            Statements.updateEach(
                em, REPLACE, due, row -> new Object[] {row.wiped(), row.key(), row.content()});
            changed.accept(em);
          });
    }
    if (reached.isPresent()) {
      after = reached.get();
    } else {
      if (metLane) {
        // A lane's next request may have replaced a hash before the pass came to it, and after the
        // files were wiped. The old row is then still in them.
        transactions.write("note a wipe of the files", changed);
      }
      WipeMark.REQUESTS.clear(transactions, token);
      token = null;
      passes.end();
    }
  }

  /** Collects rows to wipe. Returns the last key that it checked, or nothing at the table's end. */
  private Optional<String> search(EntityManager em, List<Row> due) {
    long began = System.nanoTime();
    long bytes = 0;
    String last = after;
    List<Row> page;
    do {
      page = Statements.query(em, PAGE, RequestWipe::row, last, ROWS_AT_ONCE);
      for (Row row : page) {
        last = row.key();
        metLane |= StoredResponses.isLane(last);
        if (isDue(em, row)) {
          due.add(row);
          // Each row counts as at least 1 KiB, which limits a step to about a thousand updates.
          bytes += Math.max(1024, row.content().length);
        }
        if (bytes > STEP_BYTES || System.nanoTime() - began > STEP_NANOS) {
          return Optional.of(last);
        }
      }
    } while (page.size() == ROWS_AT_ONCE);
    return Optional.empty();
  }

  /**
   * Whether a row must be wiped. For a response with a conflict, the whole content is compared with
   * its wiped form, because the quoted identity must go as well as the hash.
   */
  private boolean isDue(EntityManager em, Row row) {
    if (StoredResponses.hasConflict(row.response())) {
      return !Arrays.equals(row.wiped(), row.content());
    }
    return !RequestHash.isWiped(row.request())
        && !row.entries().stream().allMatch(range -> hasBodies(em, range));
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(
        row.getString(1),
        row.getBytes(2),
        new Range(row.getString(3), row.getLong(4), row.getLong(5)));
  }

  private boolean hasBodies(EntityManager em, Range range) {
    Origin origin;
    try {
      origin = Origin.parse(range.origin());
    } catch (IllegalArgumentException e) {
      // A damaged row must not stop the wipe.
      return false;
    }
    return origins
        .entries(em, origin)
        .filter(log -> log.bodies(range.first(), range.first() + range.count()) == range.count())
        .isPresent();
  }
}
