package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Problem;
import jakarta.json.JsonObject;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Voids the entries of one load, and moves its source back so that the file can be loaded again.
 *
 * <p>A row with an id counts while any current file has it. Suppose a.csv has added orders 1 to 3,
 * and b.csv has then found order 3 and added order 4:
 *
 * <ul>
 *   <li>Undoing only b.csv voids order 4. Order 3 stays, because b.csv has not added it.
 *   <li>Undoing a.csv voids orders 1 and 2. Order 3 is <b>kept</b> for b.csv, and recorded as
 *       {@link Load#spared}.
 *   <li>Undoing b.csv after that voids order 4, and also order 3, which it has <b>inherited</b>.
 * </ul>
 *
 * <p>An undo makes two passes over the same events in the same order. The first asks the node about
 * each in a dry run, so that nothing is undone by half. The second voids those that are due.
 */
final class Undo {
  private final Target target;
  private final Stored stored;
  private final Load load;
  private final String name;
  private final String reason;

  /**
   * The events that need no void, by their position in the order in which both passes visit them.
   */
  private final BitSet skipped = new BitSet();

  /** The entries that were spared earlier and that this load has too, such as order 3 for b.csv. */
  private final EntrySet inherited = new EntrySet();

  /**
   * The original entry of each event that the dry run has met. The real run takes these out of the
   * source's record.
   */
  private final EntrySet met = new EntrySet();

  /** The entries that stay because another current file has them. */
  private final EntrySet kept = new EntrySet();

  /**
   * The index in {@link #skipped} of the next event. The dry run advances it with each answer, in
   * {@link #classify}, and the real run with each event.
   */
  private int position;

  /** The events that this undo voids, or that a load or an interrupted undo has voided already. */
  private long voided;

  /** The events that are erased, or that a person has voided. */
  private long removed;

  /** The events that the node would refuse to void. {@link #obstacle} has the last one's reason. */
  private long refused;

  private String obstacle = "";

  Undo(Target target, Stored stored, Load load, @Nullable String reason) {
    this.target = target;
    this.stored = stored;
    this.load = load;
    this.name = load.name(stored.source());
    this.reason = RowCorrections.reason(RowCorrections.UNDID + name, reason);
  }

  /**
   * Asks the node about all entries in a dry run, and then voids them. It is safe to repeat after a
   * failure. {@link Loader#undo} describes the result.
   */
  JsonObject run(Bookmarks bookmarks, boolean dryRun) {
    boolean repeated = load.undone;
    OtherFiles others = new OtherFiles(target, bookmarks, List.of(stored.source()));
    // These entries may have been added by other files, and this file gives them up now. With its
    // only load, it gives up all. If other loads remain, only those that this one has found.
    EntrySet rows = isOnlyLoad() ? stored.history().rows() : load.found;
    if (!repeated) {
      requirePossible();
      inherited.addAll(rows.within(others.spared));
      // Asking first keeps a load from being undone by half.
      RowCorrections.voidAll(target, events(), reason, true, answer -> classify(answer, others));
      if (refused > 0) {
        throw refusal(
            "%s of it cannot be voided, so nothing was: %s"
                .formatted(Plural.entries(refused), obstacle));
      }
    }
    if (!repeated && !dryRun) {
      // A user who may not mark the load as undone must fail before anything is voided.
      bookmarks.requireWritable();
      position = 0;
      Stream<String> due = events().filter(_ -> !skipped.get(position++));
      RowCorrections.voidAll(target, due, reason, false, _ -> {});
      recordUndone(bookmarks, rows);
    }
    return JsonText.object(
        "load",
        name,
        "file",
        load.file,
        "voided",
        voided,
        "removed",
        removed,
        "replaced",
        load.replaced,
        "overlapping",
        voided == 0 || isNumbered() ? List.of() : others.uncertain,
        "kept",
        kept.size(),
        "keptBy",
        others.keeping,
        "reused",
        voided == 0 ? 0 : load.reused,
        "superseded",
        superseded(bookmarks),
        "undoneBefore",
        repeated);
  }

  /**
   * Saves the load as undone, and moves its source back. This comes after the voids, so that an
   * interrupted undo can be repeated.
   *
   * @param rows the entries that the file gives up, besides those that the load has added
   */
  private void recordUndone(Bookmarks bookmarks, EntrySet rows) {
    met.addAll(rows);
    load.spared.addAll(kept);
    load.undone = true;
    load.removed = removed;
    // A source without ids goes back to where the load began. One with ids goes back to the start,
    // because the ids tell which rows are still stored.
    Bookmark now = stored.bookmark();
    Bookmark rewound = isNumbered() ? now.rewoundTo(load.start) : Bookmark.START;
    String line = bookmarks.save(stored, rewound, stored.history().without(met));
    var _ = target.retrying(() -> target.batch(line));
    target.requireReplicated();
  }

  /**
   * Returns the files whose rows were voided in favour of this load. The undo does not bring those
   * rows back, so the user is told.
   */
  private List<String> superseded(Bookmarks bookmarks) {
    // If the source has a successor or another load that counts, something still stands in for the
    // files that it has superseded. Only those in which --missing void has voided rows are named.
    if (stored.history().successor() != null
        || stored.history().live().anyMatch(other -> other.number != load.number)) {
      return List.copyOf(load.voidedIn);
    }
    var own = stored.history().loads().stream().filter(one -> one.superseded);
    var others =
        bookmarks.all().map(Stored::history).filter(one -> stored.source().equals(one.successor()));
    var files = Stream.concat(own, others.flatMap(History::live)).map(one -> one.file);
    return Stream.concat(files, load.voidedIn.stream()).distinct().toList();
  }

  private boolean isOnlyLoad() {
    History history = stored.history();
    return !history.hasForgottenLoads()
        && history.live().allMatch(one -> one.number == load.number);
  }

  /** Whether the rows have no ids, and are identified by their numbers in the source. */
  private boolean isNumbered() {
    return Objects.requireNonNullElse(stored.history().ids(), "").isEmpty();
  }

  private void requirePossible() {
    if (load.added.isLossy()) {
      throw refusal("it is too fragmented to undo. Void its rows with parley correct");
    }
    for (Load later : stored.history().loads()) {
      // Without ids, the source has only one position to go back to, so the latest load goes first.
      // So it does for a file that has grown, since the later load has this one's rows too.
      boolean ordered = isNumbered() || !stored.bookmark().marks().isEmpty();
      if (ordered && later.number > load.number && !later.undone) {
        throw refusal(
            "the load %s continues it; undo that first".formatted(later.name(stored.source())));
      }
    }
  }

  private LoadException refusal(String why) {
    return LoadException.refusal(Problem.of("cannot undo the load %s: %s".formatted(name, why)));
  }

  private Stream<String> events() {
    return Stream.concat(load.events(stored.source()), inherited.events());
  }

  /**
   * Whether the entry must be voided. An erased entry is left as it is, so that it is never taken
   * for one that may come back. An unknown one may be in the archive, which a dry run does not
   * search.
   */
  private static boolean isDue(JsonObject answer) {
    return Set.of("voided", "unknown").contains(answer.getString("outcome", ""))
        && !answer.getString("was", "").equals("erased");
  }

  /** Takes the dry run's answer for the next event, and decides whether the real run voids it. */
  private void classify(JsonObject answer, OtherFiles others) {
    JsonObject entry = JsonText.member(answer, "corrects");
    String was = answer.getString("was", "");
    // If this load has restored an inherited entry, the pass meets that event twice: among the
    // load's own entries and among the inherited ones. It is voided and counted once.
    boolean again = met.contains(entry);
    boolean stays = !was.equals("voided") && !was.equals("erased") && others.keep(entry);
    skipped.set(position++, again || stays || !isDue(answer));
    met.add(entry);
    if (again) {
      return;
    }
    if (stays) {
      kept.add(entry);
    } else if (isDue(answer) || (was.equals("voided") && RowCorrections.isByALoad(answer))) {
      voided++;
    } else if (was.equals("erased") || was.equals("voided")) {
      removed++;
    } else {
      refused++;
      obstacle = answer.getString("detail", "");
    }
  }
}
