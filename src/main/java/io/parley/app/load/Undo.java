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
 */
final class Undo {
  private final Target target;
  private final Stored stored;
  private final Load load;
  private final String name;
  private final String reason;

  /** The positions of the events that need no void, as the dry run has found. */
  private final BitSet spared = new BitSet();

  private int position;
  private long voided;
  private long removed;
  private long refused;
  private String obstacle = "";

  Undo(Target target, Stored stored, Load load, @Nullable String reason) {
    this.target = target;
    this.stored = stored;
    this.load = load;
    this.name = load.name(stored.source());
    this.reason = RowCorrections.reason(RowCorrections.UNDID + name, reason);
  }

  /** It is safe to repeat after a failure. */
  JsonObject run(Bookmarks bookmarks, List<String> overlapping, boolean dryRun) {
    boolean repeated = load.undone;
    if (!repeated) {
      requirePossible();
      // Asking first keeps a load from being undone by half.
      voidAll(true);
      if (refused > 0) {
        throw refusal(
            "%s of it cannot be voided, so nothing was: %s"
                .formatted(Plural.entries(refused), obstacle));
      }
    }
    if (!repeated && !dryRun) {
      // A user who may not mark the load as undone must fail before anything is voided.
      bookmarks.requireWritable();
      voidAll(false);
      load.undone = true;
      load.removed = removed;
      Bookmark now = stored.bookmark();
      String line =
          bookmarks.save(
              new Stored(
                  stored.source(),
                  stored.alias(),
                  isNumbered() ? now.rewoundTo(load.start) : Bookmark.START,
                  stored.history()),
              !now.marks().isEmpty());
      var unused = target.retrying(() -> target.batch(line));
      target.requireReplicated();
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
        voided == 0 ? List.of() : overlapping,
        "reused",
        voided == 0 ? 0 : load.reused,
        "superseded",
        superseded(bookmarks),
        "undoneBefore",
        repeated);
  }

  /** The files whose rows were voided in favour of a source that now has none either. */
  private List<String> superseded(Bookmarks bookmarks) {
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

  private boolean isNumbered() {
    return Objects.requireNonNullElse(stored.history().ids(), "").isEmpty();
  }

  private void requirePossible() {
    if (load.added.isLossy()) {
      throw refusal("its entries lie between too many others to be remembered");
    }
    for (Load later : stored.history().loads()) {
      if (isNumbered() && later.number > load.number && !later.undone) {
        throw refusal(
            "the load %s continues it; undo that first".formatted(later.name(stored.source())));
      }
    }
  }

  private LoadException refusal(String why) {
    return LoadException.refusal(Problem.of("cannot undo the load %s: %s".formatted(name, why)));
  }

  private void voidAll(boolean dryRun) {
    position = 0;
    Voids voids = new Voids(target, reason, dryRun, dryRun ? this::count : answer -> {});
    load.forEachEvent(
        stored.source(),
        event -> {
          if (dryRun || !spared.get(position++)) {
            voids.add(event);
          }
        });
    voids.flush();
  }

  /**
   * An erased entry is left as it is, so that it is never taken for one that may come back. An
   * unknown one may be in the archive, where a dry run does not search.
   */
  private static boolean isDue(JsonObject answer) {
    return Set.of("voided", "unknown").contains(answer.getString("outcome", ""))
        && !answer.getString("was", "").equals("erased");
  }

  private void count(JsonObject answer) {
    spared.set(position++, !isDue(answer));
    String was = answer.getString("was", "");
    if (isDue(answer) || (was.equals("voided") && RowCorrections.isByALoad(answer))) {
      voided++;
    } else if (was.equals("erased") || was.equals("voided")) {
      removed++;
    } else {
      refused++;
      obstacle = answer.getString("detail", "");
    }
  }
}
