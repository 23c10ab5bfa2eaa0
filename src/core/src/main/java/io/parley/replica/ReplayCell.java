package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.List;

/**
 * Requests to replay or discard the parked entries of a consumer group's partition, which are those
 * that it failed to handle. The member that owns the partition carries them out, so that a replay
 * and its effect are in one checkpoint (I16). Merge: the greater epoch, then the latest write wins.
 *
 * @param name see {@link PartitionCell#name(String, int)}
 * @param requests ascending by ref
 */
public record ReplayCell(Stamp stamp, String name, long epochNumber, List<Request> requests)
    implements NamedCell {
  public static final int MAX_REQUESTS = PartitionCheckpoint.MAX_FAILED * GroupDefinition.MAX_KEEP;

  public static final CellKind<ReplayCell> KIND =
      new CellKind<>(
          14,
          ReplayCell.class,
          false,
          (stamp, in) ->
              new ReplayCell(
                  stamp,
                  in.name(),
                  in.natural(),
                  in.records(
                      MAX_REQUESTS,
                      one -> new Request(EntryRef.read(one), one.natural(), one.flag()))));

  static final KindBehavior<ReplayCell> BEHAVIOR =
      new KindBehavior<>(KIND, "group", KindBehavior.InFork.DROP);

  private static final Comparator<ReplayCell> ORDER =
      Comparator.comparingLong(ReplayCell::epochNumber).thenComparing(CellMerge.ORDER);

  /**
   * A request for one entry.
   *
   * @param tries the request ends when the entry has failed more often than this
   */
  public record Request(EntryRef ref, long tries, boolean discard) {}

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ReplayCell {
    Checks.name(name);
    requests = Records.ascending("requests", requests, Request::ref, MAX_REQUESTS);
  }

  @Override
  public CellKind<ReplayCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name)
        .number(epochNumber)
        .records(
            requests, (one, out) -> one.ref().write(out).number(one.tries()).flag(one.discard()));
  }

  @Override
  public boolean replaces(NamedCell other) {
    return ORDER.compare(this, (ReplayCell) other) > 0;
  }

  @Override
  public boolean live() {
    return !requests.isEmpty();
  }
}
