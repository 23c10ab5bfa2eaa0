package io.parley.node.fork;

import io.parley.crdt.Origin;
import io.parley.replica.CopyNote;
import io.parley.text.internal.Warning;
import java.util.List;

/** The warning about {@link CopyNote#losesEvent}, for resolutions of forks and for restampings. */
public final class CopyWarning {
  private CopyWarning() {}

  /** The warning about this many entries of a log; none for 0. */
  public static List<Warning> of(long entries, Origin log) {
    if (entries == 0) {
      return List.of();
    }
    return List.of(
        new Warning(
            "entries-copied-twice",
            ("Entries without an id, or corrections, are copied a second time (%d in all), after an"
                    + " earlier fork or restamping. A void or replacement of such an entry no"
                    + " longer applies to its new copy, and a sink can deliver the copy again under"
                    + " a new message id. Check the new entries whose copyOf names %s. Void those"
                    + " that were voided or replaced before, and look for doubles at each sink's"
                    + " target.")
                .formatted(entries, log)));
  }
}
