package io.parley.api.batch;

import io.parley.access.Caller;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Lines;
import io.parley.api.problem.RequestException;
import io.parley.node.DataServices;
import io.parley.replica.internal.lane.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Reads all lines of a batch before any is written, so that an invalid one refuses the request. A
 * line such as {@code {"op":"atomic","lines":2}} makes the next lines one <b>atomic group</b>,
 * which then takes the place of a single line.
 *
 * @param terms an atomic batch may have no groups
 * @param instance the path of the request
 */
@NullMarked
record BatchParser(DataServices data, Caller caller, BatchTerms terms, String instance) {
  /** To undo a group, the writer stages again all that its commit has staged before. */
  static final int MAX_GROUPS = 256;

  private static final String LINES = "lines";

  /**
   * The writes of a batch, without the bytes of its lines.
   *
   * @param numbers for each write, the number of the line at which it begins
   */
  record Parsed(List<BatchLine<?>> lines, List<Integer> numbers) {}

  Parsed parse(List<Lines.Line> source) {
    if (terms.attempt() != null && source.size() > Attempt.MAX_LINES) {
      throw RequestException.tooLarge(
          "body: got %d lines with a deadline, want at most %d"
              .formatted(source.size(), Attempt.MAX_LINES));
    }
    Parsed parsed = new Parsed(new ArrayList<>(), new ArrayList<>());
    int groups = 0;
    for (int next = 0; next < source.size(); ) {
      Lines.Line line = source.get(next++);
      JsonFields fields = at(line, () -> BatchLine.fields(line.json()));
      parsed.numbers().add(line.number());
      if (at(line, () -> BatchLine.beginsGroup(fields))) {
        if (++groups > MAX_GROUPS) {
          throw RequestException.tooLarge(
              "body: got more than %d atomic groups, want at most that".formatted(MAX_GROUPS));
        }
        int left = source.size() - next;
        int size = at(line, () -> groupSize(fields, left));
        parsed.lines().add(group(source.subList(next, next + size)));
        next += size;
      } else {
        parsed.lines().add(at(line, () -> BatchLine.read(fields, data, caller, terms)));
      }
    }
    return parsed;
  }

  private int groupSize(JsonFields fields, int left) {
    if (terms.atomic()) {
      throw RequestException.invalid("op: got \"atomic\", want it only with atomic=false");
    }
    fields.requireOnly(List.of("op", LINES));
    long size =
        fields
            .whole(LINES, 1, Integer.MAX_VALUE)
            .orElseThrow(() -> RequestException.invalid("lines: got none, want the group's size"));
    if (size > left) {
      throw RequestException.invalid(
          "lines: got %d, want at most the %d that follow".formatted(size, left));
    }
    return (int) size;
  }

  private BatchLine<?> group(List<Lines.Line> source) {
    List<BatchLine<?>> lines = new ArrayList<>();
    for (Lines.Line line : source) {
      lines.add(at(line, () -> BatchLine.read(BatchLine.fields(line.json()), data, caller, terms)));
    }
    return BatchLine.group(lines, source.getFirst().unit(), data, instance);
  }

  /** Names the line in a refusal. */
  private static <T> T at(Lines.Line line, Supplier<T> read) {
    try {
      return read.get();
    } catch (RequestException e) {
      throw new RequestException(e.kind(), line.place() + ": " + e.getMessage());
    }
  }
}
