package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.JsonValues;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The stored rows of other files that a file lacks in the time that it covers. They are reported,
 * and voided if the user gives {@code --missing void}.
 */
final class MissingRows {
  private static final int SHOWN = 5;

  /** The paths of the files that have them, by source. */
  final Map<String, String> files = new LinkedHashMap<>();

  final List<JsonObject> examples = new ArrayList<>();
  Totals totals;

  /** Whether a person has corrected one of them. */
  boolean anyCorrected;

  /** The entries that count for these rows, which may be corrections. */
  private final EntrySet current = new EntrySet();

  /**
   * The original entries of the rows that have ids, which is how a file's {@link History} lists
   * them.
   */
  private final EntrySet withIds = new EntrySet();

  MissingRows(Totals zero) {
    this.totals = zero;
  }

  void add(Event event, Stored holder) {
    String path = holder.history().path().isEmpty() ? holder.alias() : holder.history().path();
    current.add(event.current());
    if (event.id() != null) {
      withIds.add(event.entry());
    }
    anyCorrected |= !event.original().isEmpty();
    totals = totals.plus(event.fields());
    files.put(holder.source(), path);
    if (examples.size() < SHOWN) {
      examples.add(JsonText.object("file", path, "json", JsonValues.write(event.fields())));
    }
  }

  long size() {
    return current.size();
  }

  /** Whether they are too scattered to be listed. */
  boolean isLossy() {
    return current.isLossy();
  }

  /**
   * Voids the missing rows, and takes them out of the records of their files. Suppose that a later
   * load brings such a row back, and is then undone. If the old file still listed the row, the undo
   * would spare it for that file's sake.
   */
  void voidAll(Target target, Bookmarks bookmarks, String reason) {
    Voids voids = new Voids(target, reason, false, answer -> {});
    current.forEachEvent(voids::add);
    voids.flush();
    for (Stored file : withIds.size() == 0 ? List.<Stored>of() : bookmarks.all().toList()) {
      History rest = file.history().forgetting(withIds);
      if (!rest.details().equals(file.history().details())) {
        Stored changed = new Stored(file.source(), file.alias(), file.bookmark(), rest);
        String lines = bookmarks.save(changed, !file.bookmark().marks().isEmpty());
        var _ = target.retrying(() -> target.write(lines));
      }
    }
    target.requireReplicated();
  }
}
