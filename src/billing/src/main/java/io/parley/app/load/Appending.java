package io.parley.app.load;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One pass over an input. It skips the lines that earlier runs have appended, checks that those are
 * unchanged, and hands the rest to a {@link BatchSender}.
 */
final class Appending {
  private final Input input;
  private final BatchSender sender;
  private final RecentFiles.Scan scan;
  private final Report report;
  private final boolean dryRun;

  /** The position after the last line that was skipped or handed to the sender. */
  private Bookmark read = Bookmark.START;

  /** Whether a dry run has passed over a bad line, so that its bookmark means nothing. */
  private boolean skippedBadLine;

  Appending(Input input, BatchSender sender, RecentFiles.Scan scan, Report report, boolean dryRun)
      throws IOException {
    this.input = input;
    this.sender = sender;
    this.scan = scan;
    this.report = report;
    this.dryRun = dryRun;
    input.rewind(
        new Input.Listener(report.listener.bytesRead(), sender::flush, report::warning), !dryRun);
  }

  /**
   * Reads the input to its end. With {@code review}, it asks the node whether the entries of the
   * skipped lines still count.
   */
  void run(@Nullable Resumption resumption, boolean review) throws IOException {
    if (resumption != null && resumption.copied > 0) {
      runCopy(resumption, review);
      return;
    }
    try {
      Line completed = resumption == null ? null : skip(resumption, review);
      // The loop stops before an unfinished last line of a growing file, and leaves it to a later
      // run.
      for (Line line = completed == null ? next() : completed;
          line != null && !(line.open() && input.isGrowing());
          line = next()) {
        warn(line);
        read = read.after(line);
        report.read(line);
        scan.see(line);
        sender.add(line, read, input.repeated() != null);
      }
    } catch (BadLineException e) {
      sender.flush();
      throw e;
    }
    sender.flush(true);
  }

  /** Passes over a file that is a copy of the beginning of its source, and so has nothing new. */
  private void runCopy(Resumption resumption, boolean review) throws IOException {
    Line line;
    for (long row = 1; row <= resumption.copied && (line = next()) != null; row++) {
      pass(line, row, resumption, review);
    }
    sender.flush();
  }

  /**
   * Passes over the lines up to the source's bookmark. If the last of them was appended before it
   * was whole, this returns the whole line, which must be sent again.
   */
  private @Nullable Line skip(Resumption resumption, boolean review) throws IOException {
    Bookmark start = resumption.start();
    Line line;
    while (read.lines() < start.lines() && (line = next()) != null) {
      Bookmark next = read.after(line);
      // The last line of the earlier run differs, but is the beginning of this one. For example, a
      // log ended with "GET /ind" then, and has "GET /index" now.
      if (next.lines() == start.lines()
          && !next.hash().equals(start.hash())
          && start.endsWithin(read, line, input.format())) {
        report.warning(
            Problem.of(
                line.number(),
                "%s was appended before it was whole. That entry stays, and the whole line follows it. To avoid this, add --growing"
                    .formatted(line.place())));
        read = read.continuing(start, true);
        resumption.beginLoad(start.lines());
        return line;
      }
      // The run that appended a line has normally shown its warnings already.
      if (start.isBare() || dryRun) {
        warn(line);
      }
      read = next;
      pass(line, read.lines(), resumption, review);
    }
    if (!skippedBadLine) {
      resumption.requireSame(read);
    }
    read = read.continuing(start, false);
    return null;
  }

  /** Counts a line that an earlier run has appended. */
  private void pass(Line line, long row, Resumption resumption, boolean review) {
    report.read(line);
    scan.see(line);
    if (review) {
      sender.review(line, resumption.sequenceOf(row), resumption.start(), input.repeated() != null);
    } else {
      report.known(1);
    }
  }

  /**
   * Returns the next line, or null at the end. A dry run reports a bad line and reads on if it can.
   */
  private @Nullable Line next() throws IOException {
    while (true) {
      try {
        return input.next();
      } catch (BadLineException e) {
        if (!dryRun || !e.isSkippable()) {
          throw e;
        }
        e.problems().forEach(report::problem);
        skippedBadLine = true;
      }
    }
  }

  private void warn(Line line) {
    Problem warning = line.warning();
    if (warning != null) {
      report.warning(warning);
    }
    if (input.repeated() != null) {
      report.warning(
          Problem.at(
                  line.place(),
                  "%s has the same id and content, so they count as one. If each is real, add --row-ids to --id-field"
                      .formatted(input.repeated()))
              .settledBy(Option.ROW_IDS)
              .or(
                  "Count each of them",
                  JsonText.object(
                      "idField", input.options().text(Option.ID_FIELD), "rowIds", true)));
    }
  }
}
