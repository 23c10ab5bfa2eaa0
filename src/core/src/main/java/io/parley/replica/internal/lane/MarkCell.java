package io.parley.replica.internal.lane;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CellKind;
import io.parley.replica.EntryRef;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A lane's <b>mark</b>, which says what an {@link Attempt} has applied. It directly follows the
 * attempt's writes in their commit, so a node that has the mark has the writes.
 *
 * <p>Merge: a mark replaces its origin's earlier one with the same {@code attempt}, so a lane that
 * never fails over has one cell. A <b>correction</b> is a mark for the adds with which a node has
 * taken back copies, and replaces nothing. One tombstone ends all marks of a lane together.
 *
 * @param name the lane
 * @param number the request's number in the lane
 * @param attempt its {@link Attempt#ordinal}, or {@link #CORRECTION}
 * @param expires the timestamp from which a tombstone may end it
 * @param runs the outcomes of all lines, in their order
 * @param changes those of the applied lines that may need a take-back. A first attempt has none,
 *     because the mark of any further attempt lists them
 * @param ended in a tombstone, the versions up to which it ends marks; otherwise empty
 */
public record MarkCell(
    Stamp stamp,
    String name,
    long number,
    int attempt,
    long expires,
    List<Run> runs,
    List<LineChange> changes,
    List<EntryRef> ended)
    implements NamedCell {

  static final int CORRECTION = 0;

  /** Neighbouring lines with one outcome. Each of them has written this many cells. */
  public record Run(int lines, int cells, boolean applied) {}

  /** A change, and the index of its line. */
  public record LineChange(int line, Change change) {}

  public static final CellKind<MarkCell> KIND =
      new CellKind<>(38, MarkCell.class, false, MarkCell::read);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public MarkCell {
    Checks.name(name);
    Checks.range("attempt", attempt, CORRECTION, Attempt.MAX);
    long lines = 0;
    for (Run run : runs) {
      lines += run.lines();
    }
    Checks.range("lines", lines, 0, Attempt.MAX_LINES);
    runs = List.copyOf(runs);
    changes = Records.ascending("lines", changes, LineChange::line, Attempt.MAX_LINES);
    ended = Records.ascending("origins", ended, EntryRef::origin, Limits.MAX_ORIGINS);
  }

  private static MarkCell read(Stamp stamp, FieldReader in) {
    return new MarkCell(
        stamp,
        in.name(),
        in.natural(),
        upTo(Attempt.MAX, in),
        in.natural(),
        in.records(
            Attempt.MAX_LINES,
            run -> new Run(upTo(Attempt.MAX_LINES, run), upTo(Integer.MAX_VALUE, run), run.flag())),
        in.records(
            Attempt.MAX_LINES,
            one -> new LineChange(upTo(Attempt.MAX_LINES, one), Change.read(one))),
        in.records(
            Limits.MAX_ORIGINS,
            one -> new EntryRef(new Origin(one.name(), one.number()), one.natural())));
  }

  private static int upTo(int max, FieldReader in) {
    return Checks.range("number", in.natural(), 0, max);
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name)
        .number(number)
        .number(attempt)
        .number(expires)
        .records(
            runs, (run, out) -> out.number(run.lines()).number(run.cells()).flag(run.applied()))
        .records(changes, (one, out) -> one.change().write(out.number(one.line())))
        .records(
            ended,
            (one, out) ->
                out.text(one.origin().node())
                    .number(one.origin().incarnation())
                    .number(one.version()));
  }

  /** The tombstone for these marks of one lane. */
  public static MarkCell ending(Stamp stamp, List<MarkCell> marks) {
    VersionVector versions =
        VersionVector.of(
            marks.stream()
                .collect(Collectors.toMap(MarkCell::origin, MarkCell::version, Math::max)));
    List<EntryRef> ended =
        versions.asMap().entrySet().stream()
            .map(one -> new EntryRef(one.getKey(), one.getValue()))
            .toList();
    return new MarkCell(stamp, marks.getFirst().name, 0, 0, 0, List.of(), List.of(), ended);
  }

  /** A tombstone that ends nothing, because no lane has its name. See {@link OpenLanes}. */
  static MarkCell barrier(Stamp stamp) {
    List<EntryRef> own = List.of(new EntryRef(stamp.origin(), stamp.version()));
    return new MarkCell(stamp, "barrier", 0, 0, 0, List.of(), List.of(), own);
  }

  /** Whether it shows that its request has had more than one attempt. */
  public boolean isOfFailover() {
    return live() && attempt != 1;
  }

  boolean hasApplied() {
    return runs.stream().anyMatch(Run::applied);
  }

  /** For each line, what the attempt has written; empty if it has not applied the line. */
  List<Optional<Copy>> copies() {
    long before = runs.stream().mapToLong(run -> (long) run.lines() * run.cells()).sum();
    List<Optional<Copy>> copies = new ArrayList<>();
    for (Run run : runs) {
      for (int i = 0; i < run.lines(); i++) {
        Copy copy = new Copy(origin(), version() - before, run.cells(), timestamp() - before);
        // Only a forged mark lists more cells than there can be before it.
        boolean valid = copy.version() > 0 && copy.timestamp() >= 0;
        copies.add(run.applied() && valid ? Optional.of(copy) : Optional.empty());
        before -= run.cells();
      }
    }
    return copies;
  }

  @Override
  public CellKind<MarkCell> kind() {
    return KIND;
  }

  @Override
  public boolean live() {
    return ended.isEmpty();
  }

  @Override
  public boolean replaces(NamedCell other) {
    MarkCell rival = (MarkCell) other;
    if (!rival.live()) {
      return false;
    }
    if (live()) {
      return attempt != CORRECTION
          && attempt == rival.attempt
          && version() > rival.version()
          && origin().equals(rival.origin());
    }
    // The comparison of times spares a mark from another side of a fork.
    return timestamp() >= rival.timestamp()
        && ended.stream()
            .anyMatch(
                one -> one.origin().equals(rival.origin()) && one.version() >= rival.version());
  }

  @Override
  public long deletableFrom() {
    return timestamp();
  }

  @Override
  public boolean confidential() {
    return true;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
