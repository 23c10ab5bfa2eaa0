package io.parley.app.statement;

import io.parley.app.view.Fate;
import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import jakarta.json.JsonObjectBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A view's signed totals for one billing period, as found in the log. A statement consists of
 * several entries (see {@link Records}), and exists once its {@link Summary} is written. It is
 * provisional until a <b>seal</b> says that no concurrent statement can replace it.
 *
 * @param stamp the stamp of the summary's entry
 * @param sequence the sequence number of the summary's entry
 * @param seal null while a rival may still replace it
 * @param intact false if the resolution of a fork, or restamping, has moved what it has read
 */
public record Statement(
    Summary summary, Stamp stamp, long sequence, @Nullable EntryRef seal, boolean intact) {

  public String id() {
    return summary.id();
  }

  public Heading heading() {
    return summary.heading();
  }

  public Period period() {
    return heading().period();
  }

  public boolean isSealed() {
    return seal != null;
  }

  /** The JSON of a seal for it, which a customer may see. */
  public JsonObjectBuilder newSeal() {
    return Records.of(Records.SEAL, id()).addAll(heading().title());
  }

  /**
   * Whether it has left out entries as repeats or conflicts, because another entry with their
   * identity counted. The account still shows this after that other entry has expired, when the
   * view's rows no longer do.
   */
  public boolean hasLeftOutRivals() {
    Fates fates = summary.account().total();
    return fates.count(Fate.REPEATED) + fates.count(Fate.CONFLICT) > 0;
  }
}
