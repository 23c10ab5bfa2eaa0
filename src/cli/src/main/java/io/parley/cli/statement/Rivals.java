package io.parley.cli.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds, among verified statement files, different statements with the same view, period and
 * number.
 *
 * @param conflicts the pairs of final statements, as a restore can cause
 * @param superseded the provisional statements that have lost to a final one
 */
public record Rivals(List<String> conflicts, List<String> superseded) {
  /** Compares each file with the first final one that has its view, period and number. */
  public static Rivals among(List<FileCheck.Result> files) {
    Map<String, FileCheck.Result> finals = new HashMap<>();
    files.stream()
        .filter(FileCheck.Result::isFinal)
        .forEach(one -> finals.putIfAbsent(one.title(), one));
    List<String> conflicts = new ArrayList<>();
    List<String> superseded = new ArrayList<>();
    for (FileCheck.Result file : files) {
      FileCheck.Result first = finals.get(file.title());
      if (first == null || first.identity().equals(file.identity())) {
        continue;
      }
      if (file.isFinal()) {
        conflicts.add(
            "%s is final twice: %s has %s, and %s has %s"
                .formatted(
                    file.title(), first.path(), first.identity(), file.path(), file.identity()));
      } else {
        superseded.add(
            "the provisional statement in %s was superseded by the final one in %s"
                .formatted(file.path(), first.path()));
      }
    }
    return new Rivals(conflicts, superseded);
  }
}
