package io.parley.cli.statement;

import io.parley.app.statement.Billing;
import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.Statement;
import io.parley.app.view.Period;
import io.parley.app.view.Sighting;
import io.parley.app.view.rows.Bytes;
import io.parley.tlog.VerificationException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The identities that a view's statements list as billed. A recount needs them to tell whether
 * another statement has billed a copy of an event.
 *
 * <p>They may not fit in memory, so they are added to the sort of {@link LoggedRows}. When that
 * reaches an event, {@link #show} gives each {@link StoredStatement} its listings of this one
 * event, and {@link #clear} removes them afterwards.
 */
final class ListedIdentities {
  private final LoggedStatements source;
  private final ExternalSort.Section events;
  private final @Nullable CompletenessCheck check;

  /** The statements that were read. A sorted record names its statement by the index here. */
  private final List<StoredStatement> all = new ArrayList<>();

  /** The statements that list the current event. */
  private final List<StoredStatement> showing = new ArrayList<>();

  /**
   * By a statement's id, a function that returns its listings. Calling it marks the {@link Lookup}
   * if the lists are incomplete, and throws if they are invalid. So only a period that uses a
   * damaged statement is affected.
   */
  private final Map<String, Function<Lookup, List<IdentityBlock>>> byId = new HashMap<>();

  /**
   * Gives the recount of one period the listings of the current event. A statement that is
   * incomplete or invalid affects the period only if one of its rows needs that statement's list.
   */
  final class Lookup {
    private boolean lacksAny = source.lacksFirst();

    /**
     * Returns a statement's listings of the current event. It is always the same list, refilled for
     * each event, so a {@link Billing} may cache it.
     */
    List<IdentityBlock> of(Statement statement) {
      return Objects.requireNonNull(byId.get(statement.id())).apply(this);
    }

    /** Whether a list that was needed is incomplete, or the view's first statements are gone. */
    boolean lacksAny() {
      return lacksAny;
    }

    /** Whether statements have billed the event that is being shown, but none of this period. */
    boolean isBilledOutside(Period period) {
      return !showing.isEmpty()
          && showing.stream().noneMatch(one -> one.statement.period().start() == period.start());
    }
  }

  ListedIdentities(
      LoggedStatements source, ExternalSort.Section events, @Nullable CompletenessCheck check) {
    this.check = check;
    this.source = source;
    this.events = events;
  }

  /**
   * Reads a statement, and sorts the wanted hashes of its lists. Returns false if some are gone.
   */
  boolean read(StoredStatement stored, LongPredicate wanted) {
    all.add(stored);
    boolean whole = stored.read(source, block -> add(stored.statement.period(), block, wanted));
    byId.put(
        stored.statement.id(),
        lookup -> {
          lookup.lacksAny |= !whole;
          return stored.identities;
        });
    return whole;
  }

  /**
   * Reads the view's statements that are not being recomputed. Their listings are sorted only for
   * events that have several entries or a gone one, because any other event has only one entry in
   * the source, and so no copy that another period could bill. A statement whose period overlaps a
   * recomputed one keeps all its listings.
   *
   * @param periods the recomputed periods
   * @param mayRepeat see {@link LoggedRows#mayRepeat}
   */
  void readOthers(List<Period> periods, LongPredicate mayRepeat) {
    for (Statement other : source.chain().all()) {
      Period period = other.period();
      boolean overlaps =
          periods.stream().anyMatch(own -> own.has(period.start()) || period.has(own.start()));
      try {
        if (!byId.containsKey(other.id())) {
          read(new StoredStatement(other, null), hash -> overlaps || mayRepeat.test(hash));
        }
      } catch (VerificationException e) {
        byId.put(
            other.id(),
            lookup -> {
              throw e;
            });
      }
    }
  }

  private void add(Period period, IdentityBlock block, LongPredicate wanted) {
    if (check != null) {
      check.add(period, block);
    }
    // The lists of voided and replaced events are not needed, because the recount applies the
    // corrections in the log itself.
    if (block.kind() != IdentityBlock.Kind.BILLED) {
      return;
    }
    for (int i = 0; i < block.hashes().length; i++) {
      long hash = block.hashes()[i];
      if (wanted.test(hash)) {
        Sighting seen = block.get(i).sighting();
        // read() has just added the block's statement, so that is the last one in the list.
        Bytes.Writer out = new Bytes.Writer().natural(LoggedRows.LISTED).natural(all.size() - 1);
        out.bytes(seen == null ? null : seen.write(ByteBuffer.allocate(Sighting.BYTES)).array());
        events.add(LoggedRows.groupOf(hash), events.size(), out.fixed(hash));
      }
    }
  }

  /** Puts a sorted record into {@link StoredStatement#identities}, until {@link #clear}. */
  void show(Bytes.Reader in) {
    StoredStatement stored = all.get(in.count());
    byte[] bytes = in.bytes();
    Sighting seen = bytes == null ? null : Sighting.read(ByteBuffer.wrap(bytes));
    stored.identities.add(IdentityBlock.of(List.of(new IdentityBlock.Listed(in.fixed(), seen))));
    showing.add(stored);
  }

  void clear() {
    showing.forEach(stored -> stored.identities.clear());
    showing.clear();
  }
}
