package io.parley.client;

import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A view, as the responding node has it. The counts cover the streams that the user may read.
 *
 * @param name its name
 * @param definition in JSON, with the defaults filled in
 * @param defined when the definition was written
 * @param state {@code filling}, {@code ready} or {@code failing}
 * @param lag how many writes, of all kinds and streams, the view has yet to pass
 * @param progress the share of all writes that it has passed, from 0 to 1
 * @param entries how many it counts
 * @param duplicates how many are equal copies of those
 * @param conflicts how many have the identity of a counted entry, but other content
 * @param rejected how many have a time or a value that it cannot read
 * @param problem why it is failing
 * @param voided how many a correction has voided or replaced
 * @param warnings sentences for people about doubtful formulas, the definitions that its last
 *     change has dropped, and a concurrent change that has lost. The result of a change also has
 *     that change's own. Since 1.1.0
 * @param warningCodes the stable code of each warning, in the same order. Since 1.2.0
 * @since 1.0.0
 */
public record ViewStatus(
    String name,
    String definition,
    Instant defined,
    String state,
    long lag,
    double progress,
    long entries,
    long duplicates,
    long conflicts,
    long rejected,
    Optional<String> problem,
    long voided,
    List<String> warnings,
    List<String> warningCodes) {
  /**
   * Without the codes of its warnings.
   *
   * @since 1.1.0
   */
  public ViewStatus(
      String name,
      String definition,
      Instant defined,
      String state,
      long lag,
      double progress,
      long entries,
      long duplicates,
      long conflicts,
      long rejected,
      Optional<String> problem,
      long voided,
      List<String> warnings) {
    this(
        name,
        definition,
        defined,
        state,
        lag,
        progress,
        entries,
        duplicates,
        conflicts,
        rejected,
        problem,
        voided,
        warnings,
        List.of());
  }

  /** Without warnings. */
  public ViewStatus(
      String name,
      String definition,
      Instant defined,
      String state,
      long lag,
      double progress,
      long entries,
      long duplicates,
      long conflicts,
      long rejected,
      Optional<String> problem,
      long voided) {
    this(
        name,
        definition,
        defined,
        state,
        lag,
        progress,
        entries,
        duplicates,
        conflicts,
        rejected,
        problem,
        voided,
        List.of());
  }

  /** Without voided entries. */
  public ViewStatus(
      String name,
      String definition,
      Instant defined,
      String state,
      long lag,
      double progress,
      long entries,
      long duplicates,
      long conflicts,
      long rejected,
      Optional<String> problem) {
    this(
        name,
        definition,
        defined,
        state,
        lag,
        progress,
        entries,
        duplicates,
        conflicts,
        rejected,
        problem,
        0);
  }

  static ViewStatus of(JsonObject view) {
    return new ViewStatus(
        view.text("name"),
        view.json("definition"),
        Instant.parse(view.text("defined")),
        view.text("state"),
        view.number("lag"),
        Double.parseDouble(view.json("progress")),
        view.number("entries"),
        view.number("duplicates"),
        view.number("conflicts"),
        view.number("rejected"),
        view.find("problem"),
        view.findNumber("voided").orElse(0),
        view.texts("warnings"),
        view.texts("warningCodes"));
  }
}
