package io.parley.node.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a restore has brought back, what it has not, and what a person must do next. */
final class RestoreReport {
  private final List<String> facts = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final List<String> differences = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();

  /** Records something that the restore has done. Here and below, a text has no final full stop. */
  void fact(String text) {
    facts.add(text);
  }

  /** Records that something which was asked for is not restored. */
  void fault(String text) {
    faults.add(text);
  }

  /**
   * Records a fault that names a setting or a file. Only administrators may see such a name, so the
   * log has the text, and the status only points to the log.
   */
  void difference(String text) {
    differences.add(text);
  }

  /** Records something that a person must do next. */
  void step(String text) {
    steps.add(text);
  }

  List<String> faults() {
    return Stream.concat(faults.stream(), differences.stream()).toList();
  }

  boolean mentions(String text) {
    return faults.stream().anyMatch(one -> one.contains(text));
  }

  /** The lines for the log, which the launcher shows. */
  List<String> lines() {
    return Stream.of(
            facts.stream(),
            faults().stream().map(text -> Restorer.FAULT + text),
            steps.stream().map(text -> Restorer.STEP + text))
        .flatMap(some -> some)
        .toList();
  }

  /** The faults and steps that the status repeats until the restore is confirmed. */
  List<String> open() {
    List<String> all = new ArrayList<>(faults);
    if (!differences.isEmpty()) {
      all.add("Some settings or files are not as in the backup, and the restore's log names them");
    }
    all.addAll(steps);
    return all;
  }
}
