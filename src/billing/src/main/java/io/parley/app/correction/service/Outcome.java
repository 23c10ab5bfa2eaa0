package io.parley.app.correction.service;

import io.parley.entry.CorrectionBody.Place;
import io.parley.replica.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Change} did, or would do.
 *
 * @param was the event's state before; null if no single event was found
 * @param reason the reason of the correction that was current before
 * @param corrects the event's own entry
 * @param replaces the entry that was current before; null if a dry run would have written it
 * @param entry the header of the entry that is current now; null if a dry run would write it
 * @param versions the latest versions of the event, oldest first, each compared with the change.
 *     They are given if the change replaces an event that was replaced before, and let a loader
 *     tell whether its row is just an earlier version
 * @param refusal why a dry run's change would fail
 */
public record Outcome(
    Kind kind,
    @Nullable State was,
    @Nullable String reason,
    @Nullable Place corrects,
    @Nullable Place replaces,
    @Nullable Entry entry,
    List<Compared> versions,
    @Nullable RuntimeException refusal) {
  /**
   * A version of the event, compared with the change.
   *
   * @param reason null for the event's own entry
   * @param same whether it has the change's key and payload
   */
  public record Compared(@Nullable String reason, boolean same) {}

  /**
   * What the change has done. {@code UNKNOWN} means that no such event was found. Only a dry run
   * reports that and {@code REFUSED}; a real write fails instead.
   */
  public enum Kind {
    REPLACED,
    VOIDED,
    UNCHANGED,
    UNKNOWN,
    REFUSED
  }

  /** What an event's current entry is. */
  public enum State {
    ORIGINAL,
    REPLACED,
    VOIDED,
    ERASED,
    EXPIRED
  }
}
