package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.app.statement.Heading;
import io.parley.app.statement.IdentitySet;
import io.parley.app.view.Correction;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.entry.FirstWrite;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that one list of receipts in a customer's file counts each event once. It refuses a second
 * copy of an event, an event beside its own replacement, and two replacements of one event.
 *
 * <p>An id may be used again for another event, so an identity alone is not enough. A correction
 * belongs to an event if it names that event's time of append or its content.
 */
@NullMarked
final class DistinctEvents {
  private static final String CORRECTED = "counts the same event as another entry in the file";

  private final int rules;

  /**
   * The identities so far. Rules that let an id be reused combine each with a hash of its event.
   */
  private final IdentitySet identities = new IdentitySet();

  /** For each entry that is no correction, its event combined with the time of its first write. */
  private final IdentitySet originals = new IdentitySet();

  /** For each such entry with an identity, its event combined with the hash of its content. */
  private final IdentitySet contents = new IdentitySet();

  private final Map<Key, List<Correction>> corrections = new HashMap<>();

  DistinctEvents(int rules) {
    this.rules = rules;
  }

  void add(Entry entry, ViewRow row) {
    Correction correction = row.correction();
    Key identity = row.identity();
    if (correction != null) {
      add(correction, row.event());
      return;
    }
    if (identity != null) {
      // An id that was reused is in the file once for each event.
      Key mark = rules == Heading.FIRST_RULES ? identity : mark(identity, row.sighting().event());
      require(!identities.has(mark), "has the identity of another entry in the file");
      identities.add(mark);
      contents.add(mark(row.event(), row.sighting().content()));
    }
    // An entry and its replacement may come in either order, so both methods check for the other.
    // They do so under all rules, because a dishonest statement may bill a correction under rules
    // that know of none.
    Key event = row.event();
    long appended = FirstWrite.time(entry);
    for (Correction one : corrections.getOrDefault(event, List.of())) {
      require(
          one.appended() != appended
              && (identity == null || one.content() != row.sighting().content()),
          CORRECTED);
    }
    originals.add(mark(event, appended));
  }

  private void add(Correction correction, Key event) {
    List<Correction> others = corrections.computeIfAbsent(event, first -> new ArrayList<>());
    require(
        !originals.has(mark(event, correction.appended()))
            && !contents.has(mark(event, correction.content()))
            && others.stream()
                .noneMatch(one -> one.isOfEventOf(correction) || correction.isOfEventOf(one)),
        CORRECTED);
    others.add(correction);
  }

  /** Combines a key and a number into one key. */
  private static Key mark(Key key, long number) {
    return new Key(
        Hash.sha256(key.bytes(), ByteBuffer.allocate(Long.BYTES).putLong(number).array()).bytes());
  }
}
