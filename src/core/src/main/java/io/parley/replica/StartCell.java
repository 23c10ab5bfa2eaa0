package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.history.StartMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replicates a {@link StartMark}, by which peers detect a fork that has no entries. Merge: each
 * mark has a name of its own and stays. Its reminders share another name, and the latest of them
 * stays.
 *
 * <p>For example, n1 is cloned at version 10. On Monday it adds to a counter up to version 12, and
 * n2 gets that. On Tuesday the clone continues the origin, and so uses versions 11 and 12 again.
 * The logs are equal, so Tuesday's share of the counter would silently replace Monday's. {@link
 * #misfit} prevents that if n2 gets a mark that contradicts what it has. Tuesday's says that the
 * origin was at version 10 then, but n2 has a version 12 from Monday. A later mark or reminder
 * names Tuesday's, which n2 lacks although it has that version.
 */
record StartCell(Stamp stamp, String name, StartMark mark) implements NamedCell {
  static final CellKind<StartCell> KIND =
      new CellKind<>(
          29,
          StartCell.class,
          true,
          (stamp, in) ->
              new StartCell(
                  stamp,
                  in.name(),
                  new StartMark(
                      stamp.version(),
                      in.natural(),
                      in.natural(),
                      in.natural(),
                      in.natural(),
                      in.natural(),
                      in.flag())));

  static final KindBehavior<StartCell> BEHAVIOR =
      new RetentionBehavior<>(KIND, "fork") {
        @Override
        void committed(StartCell cell, Removals removals) {
          removals.add(cell);
        }

        @Override
        void onlyThere(StartCell theirs, PeerRemovals removals) {
          removals.started(theirs.mark);
        }

        @Override
        boolean isListed() {
          return false;
        }
      };

  StartCell {
    Checks.name(name);
  }

  static StartCell of(Stamp stamp, StartMark mark) {
    String name = mark.isReminder() ? "after " + mark.previous() : Long.toString(mark.start());
    // The caller could not know the mark's version, which is the stamp's and is not encoded.
    // Reading the cell back fills it in, so the result equals the cell that peers will read.
    return KIND.read(stamp, new StartCell(stamp, name, mark).content());
  }

  /**
   * Finds a new mark or reminder which proves that the delta is of another history than the one
   * here. The class comment has an example.
   */
  static Optional<Cell> misfit(WriteSet writeSet, OriginState here, Delta delta) {
    List<StartCell> marks = new ArrayList<>();
    for (Cell cell : delta.cells()) {
      if (cell instanceof StartCell mark && mark.version() > here.version()) {
        marks.add(mark);
      }
    }
    if (marks.isEmpty()) {
      return Optional.empty();
    }
    long lastStartHere =
        Stream.concat(
                writeSet.removals().starts().lastStart(here.origin()).stream(),
                staged(writeSet, here))
            .filter(one -> !one.isReminder())
            .max(Comparator.comparingLong(StartMark::version))
            .map(StartMark::start)
            .orElse(0L);
    return marks.stream()
        .filter(one -> one.lackedWritesOf(here) || one.followsOtherStart(here, lastStartHere))
        .findFirst()
        .map(Cell.class::cast);
  }

  private static Stream<StartMark> staged(WriteSet writeSet, OriginState here) {
    return writeSet
        .cells()
        .filter(cell -> cell instanceof StartCell && cell.origin().equals(here.origin()))
        .map(cell -> ((StartCell) cell).mark);
  }

  /**
   * Whether this node has writes from before the start that the starting node lacked. Further
   * versions alone do not prove that, because the start's own first writes may precede its mark.
   * Those are not older than the start. It is false for a reminder, whose start is 0.
   */
  private boolean lackedWritesOf(OriginState here) {
    boolean hasFurtherVersions = mark.after() < here.version();
    boolean allAreOlder = here.timestamp() < mark.start();
    // Restamping lowers the cell's timestamp and leaves the mark alone. The mark's start is then
    // later than its own cell, and cannot be compared with other timestamps.
    boolean isRestamped = mark.start() > timestamp();
    return hasFurtherVersions && allAreOlder && !isRestamped;
  }

  /**
   * Whether this cell names another start as the previous one than this node knows. That proves
   * nothing until this node has reached the version of the named mark.
   *
   * @param lastStartHere the {@link StartMark#start} of the origin's last mark here; 0 if none
   */
  private boolean followsOtherStart(OriginState here, long lastStartHere) {
    return mark.previousVersion() <= here.version() && mark.previous() != lastStartHere;
  }

  @Override
  public CellKind<StartCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(mark.start()).number(mark.after()).number(mark.entries());
    to.number(mark.previous()).number(mark.previousVersion()).flag(mark.last());
  }

  @Override
  public boolean replaces(NamedCell other) {
    return other.origin().equals(origin()) && other.version() < version();
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
