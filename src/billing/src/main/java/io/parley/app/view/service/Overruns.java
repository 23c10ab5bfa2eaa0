package io.parley.app.view.service;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.RemovalSet.Expiries;
import io.parley.node.state.DefinitionService;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import org.jspecify.annotations.Nullable;

/**
 * Records each <b>overrun</b>: entries of a view with periods have expired without waiting for a
 * final statement. Statements use these replicated records to say that entries may be lost.
 *
 * <p>A hard limit causes one directly; see {@link #record}. But retention also does not wait for a
 * view that is not defined. Suppose that January is closed, its sales expire, and the view is
 * deleted and defined again. If nothing has expired in between, February lacks nothing. If a
 * February sale has, February's statement must say that it is partial. To tell these apart, each
 * view has up to two records, and each holds one timestamp:
 *
 * <ul>
 *   <li>{@code overrun.VIEW}: that of the latest entry which may have been overrun.
 *   <li>{@code deleted.VIEW}: that of the latest entry which had expired when the view was deleted.
 * </ul>
 */
public final class Overruns {
  private Overruns() {}

  private static String overrunName(String view) {
    return "overrun." + view;
  }

  private static String deletionName(String view) {
    return "deleted." + view;
  }

  /** Records an overrun of entries up to this timestamp. The stored timestamp never decreases. */
  public static void record(WriteBatch batch, String view, long timestamp) {
    DefinitionService.record(
        batch,
        Views.CLOSING,
        overrunName(view),
        Long.toString(Math.max(timestampIn(batch, overrunName(view)), timestamp)));
  }

  private static long timestampIn(WriteBatch batch, String name) {
    return DefinitionService.present(batch, Views.CLOSING, name).map(Overruns::upTo).orElse(0L);
  }

  private static long upTo(Definition record) {
    return Long.parseLong(record.json());
  }

  /**
   * Updates the records when a view is defined, changed or deleted. A deletion stores how far
   * entries have expired. A definition that gains periods, or has periods and changes its streams,
   * may record an overrun. Any other change leaves the wait of retention as it was.
   *
   * @param before see {@link #withPeriods}
   * @param next null for a deletion
   */
  static void redefined(
      WriteBatch batch,
      String view,
      @Nullable ViewDefinition before,
      @Nullable ViewDefinition next,
      Expiries expiries) {
    if (next == null) {
      long expired = before == null ? 0 : expiries.latestOf(before, stream -> true);
      if (expired > 0) {
        DefinitionService.record(batch, Views.CLOSING, deletionName(view), Long.toString(expired));
      }
    } else if (next.period() != null
        && (before == null || !before.streams().equals(next.streams()))) {
      long expired = expiries.latestOf(next, stream -> true);
      if (hasUnguardedExpiry(batch, view, next, expiries, expired)) {
        record(batch, view, expired);
      }
    }
  }

  /**
   * Whether entries of the new definition's streams may have expired while no view made them wait.
   * Those that expired before the view was deleted had waited for its statements. If it was never
   * deleted, every expiry counts.
   *
   * @param expired the timestamp of the latest expired entry in the new definition's streams
   */
  private static boolean hasUnguardedExpiry(
      WriteBatch batch, String view, ViewDefinition next, Expiries expiries, long expired) {
    long deletedAt =
        DefinitionService.present(batch, Views.CLOSING, deletionName(view))
            .map(Definition::time)
            .orElse(0L);
    // The first sign is an expiry that was written after the deletion. It need not change the
    // latest timestamp: a sale of the 5th in one stream can expire after one of the 9th in another.
    long expiredAfterDeletion =
        expiries.latest(cell -> cell.timestamp() > deletedAt && Expiries.isOf(next, cell));
    // The second is a latest timestamp other than the one that the deletion has stored. The new
    // definition may read other streams, so it can also be smaller, or the deleting node may not
    // have had an expiry yet.
    return expiredAfterDeletion > 0
        || (expired > 0 && expired != timestampIn(batch, deletionName(view)));
  }

  /** The view's stored definition; null unless it has periods. */
  static @Nullable ViewDefinition withPeriods(WriteBatch batch, String view) {
    return DefinitionService.present(batch, Views.KIND, view)
        .flatMap(one -> ViewConflicts.parse(one.json()))
        .filter(one -> one.period() != null)
        .orElse(null);
  }

  /**
   * The greatest timestamp of an overrun entry, if the overrun was recorded after a time; or 0. A
   * statement uses it to tell whether an overrun that no earlier statement has reported reaches its
   * period.
   */
  public static long since(Views views, String view, long time) {
    return views.closingRecords().stream()
        .filter(record -> record.name().equals(overrunName(view)) && record.time() > time)
        .mapToLong(Overruns::upTo)
        .max()
        .orElse(0);
  }

  /**
   * The timestamp up to which an expired row may be lost; or 0. It is the time when the latest
   * overrun was recorded, or its entries' timestamp if that is later.
   *
   * <p>That is a wider bound than {@link #since}. Suppose that sale 17 is appended at 10:00, and a
   * conflicting sale 17 at 10:01. A hard limit takes both at 10:05. Retention had waited only for
   * the first, so the overrun has the timestamp 10:00. But the second would have counted once the
   * first was gone, so the account must show both as lost.
   */
  static long latest(Views views, String view) {
    return views.closingRecords().stream()
        .filter(record -> record.name().equals(overrunName(view)))
        .mapToLong(record -> Math.max(record.time(), upTo(record)))
        .max()
        .orElse(0);
  }
}
