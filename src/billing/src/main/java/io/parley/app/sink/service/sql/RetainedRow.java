package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.ViewRow;
import io.parley.replica.Entry;
import io.parley.retention.Erasures;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A row in a sink's table whose entry the view no longer has, mostly because the entry has expired.
 * The view cannot say whether the row still counts, so this class decides from the row's columns.
 *
 * <p>For example, the sale with the id 17 has a row, and expires. Then another entry with the id 17
 * arrives, and the view counts it. If it is a late retry, it is the row's <b>rival</b> ({@link
 * #isRivalOf}), and only one of the two may have a row ({@link #beats}). If the till has reused the
 * id for another sale, both get one. Likewise, a correction of "17" must delete only the row of the
 * sale that it means ({@link #isVoidedBy}).
 *
 * <p>The methods do not check that the row has anything to do with the entry. Ask them only about
 * rows that were fetched for it, as by {@link EventLookup}. See {@link Mirror}.
 */
record RetainedRow(Rows rows, Stored row) {

  /** Whether the table must not have both this row and that of a counted entry of its identity. */
  boolean isRivalOf(Message message, ViewRow counted) {
    // All replacements of one event have one of a few ids, so the id alone decides.
    if (Rows.isReplacement(row) || message.isCorrection()) {
      return Rows.replacementIds(message.entry()).contains(row.id());
    }
    ViewRow.Identified identified = counted.identified();
    // An entry without an id cannot reuse one, so the row is of its event. With an id, any of these
    // shows the same event: the row has the primary key that the entry would get, the view reads
    // the same from both, their content is equal, or they are too close for a reuse.
    return identified == null
        || row.id().equals(Rows.furtherId(message.idInView(), counted))
        || rows.isSameEvent(row, counted.reading())
        || hasContentOf(message.entry())
        || isWithinIdWindow(identified);
  }

  /**
   * Whether an entry follows this row so closely that it cannot be a reuse of the id. The view's
   * own rule is asked, with a made-up sighting at the row's node and time. Its hashes are the
   * entry's inverted, so that they differ and only node and time decide. A site's id always counts
   * as reused, because a row does not say which of the site's nodes has written it.
   */
  private boolean isWithinIdWindow(ViewRow.Identified entry) {
    Sighting own = entry.sighting();
    return row.text(Rows.SITE) == null
        && row.stamp()
            .map(
                stamp ->
                    new Sighting(
                        ~own.event(),
                        ~own.content(),
                        stamp.origin().node().hashCode(),
                        stamp.timestamp()))
            .filter(other -> entry.status(List.of(other)) != ViewRow.Status.COUNTED)
            .isPresent();
  }

  /**
   * Whether this row stays in place of a rival that the view counts. A detached row never does,
   * because the log has lost its entry. A replacement yields only to a later correction. Otherwise
   * the earlier one stays, as it would in the view.
   *
   * <p>The exception is a rival with other content in a period that can be billed. Say that the row
   * is a sale of 5, and the rival has the same id and says 7. Statements remember what they have
   * billed, so the view counts the 7 only if that is the amount on the bill. The table must then
   * show 7 too. An equal rival would change no amount, so it leaves the row alone.
   */
  boolean beats(Message rival, ViewRow counted) {
    Entry entry = rival.entry();
    if (row.isDetached()) {
      return false;
    }
    if (Rows.isReplacement(row)) {
      return !rival.isCorrection() || !isBefore(entry);
    }
    ViewDefinition view = Objects.requireNonNull(rows.view);
    boolean billable =
        view.period() != null && !view.excludes(view.periodAt(counted.reading().time()));
    return isBefore(entry) && (!billable || hasContentOf(entry));
  }

  /**
   * Whether a correction of its event takes this row's place.
   *
   * @param voided the entries that the correction voids in the view. If the row is of the same
   *     event as one of them, it is voided too
   */
  boolean isVoidedBy(Entry entry, Map<ViewRow, Entry> voided) {
    if (Rows.isReplacement(row)) {
      // The ids that a shop and headquarters give to the replacements of one event differ in their
      // beginning.
      String ending = Rows.replacementId("", Correction.in(entry).orElseThrow());
      return row.id().endsWith(ending) && (row.isDetached() || isBefore(entry));
    }
    Correction correction = Correction.in(entry).orElseThrow();
    boolean foundByIdentity =
        row.id().startsWith(Message.idInView(correction.subject(), entry.stream()));
    // Any other row was fetched by the event's own id or place, and so is the one that is meant.
    // The rows of an identity may be of several events that have reused it, so they need more
    // evidence. Content is compared besides the view's reading, because equal entries can be read
    // differently, as at another price.
    return !foundByIdentity
        || isOfCorrectedEvent(correction)
        || voided.values().stream().anyMatch(this::hasContentOf)
        || voided.keySet().stream()
            .map(ViewRow::reading)
            .anyMatch(reading -> reading.rejection() == null && rows.isSameEvent(row, reading));
  }

  /**
   * Whether this row is an earlier replacement that the correction voids, although their ids
   * differ.
   *
   * <p>Say that two entries have the id 17 and conflict, and each is corrected. A replacement's id
   * depends on the content of the corrected entry, so {@link #isVoidedBy} does not match the two.
   * The header of the row's own correction does, as long as the log has it.
   */
  boolean isRivalReplacementBefore(Entry entry, NodeLog log) {
    ViewRow later = ViewRow.ofCorrection(entry);
    return Rows.isReplacement(row)
        && row.ref()
            .flatMap(log::header)
            .filter(header -> Correction.in(header).isPresent())
            .map(ViewRow::ofCorrection)
            .filter(own -> own.event().equals(later.event()) && Revision.voids(later, own))
            .isPresent();
  }

  /** Whether the log has lost this row's entry, and now has an equal one of the same event. */
  boolean isLostCopyOf(Message message) {
    return row.isDetached() && row.id().equals(message.idInView()) && hasContentOf(message.entry());
  }

  /**
   * Whether this row is of the corrected event, by the rule of {@link Correction#covers}. That is
   * certain if it has the time, the checksum or the place that the correction names; a checksum of
   * 0 is unknown. Otherwise the rule is asked with a made-up sighting, whose checksum is inverted
   * so that only the row's node and time decide. A site's row does not say which node has written
   * it, and is left to {@link #mayBeVoidedBy}.
   */
  private boolean isOfCorrectedEvent(Correction event) {
    long written = written();
    if (written == event.appended()
        || (event.content() != 0 && event.content() == row.number(Rows.CHECKSUM))
        || row.ref().filter(ref -> ref.equals(event.original())).isPresent()) {
      return true;
    }
    return row.text(Rows.SITE) == null
        && row.stamp()
            .map(
                stamp ->
                    new Sighting(0, ~event.content(), stamp.origin().node().hashCode(), written))
            .filter(event::covers)
            .isPresent();
  }

  /**
   * Whether a correction that does not certainly void this row may do so. That depends on which of
   * its site's nodes has written the entry, and the row does not say that.
   */
  boolean mayBeVoidedBy(Entry entry) {
    Correction event = Correction.in(entry).orElseThrow();
    return row.text(Rows.SITE) != null
        && !row.isDetached()
        && !Rows.isReplacement(row)
        && Math.abs(written() - event.appended()) <= event.retention();
  }

  /** When the row's entry was first written, or else when it was appended here. */
  private long written() {
    return row.number(row.number(Rows.WRITTEN) > 0 ? Rows.WRITTEN : Rows.APPENDED);
  }

  private boolean isBefore(Entry entry) {
    return row.stamp()
        .filter(stamp -> Rows.LOG_ORDER.compare(stamp, entry.stamp()) < 0)
        .isPresent();
  }

  private boolean hasContentOf(Entry entry) {
    return Erasures.contentOf(entry)
        .filter(hash -> hash.hex().equals(row.text(Rows.CONTENT)))
        .isPresent();
  }
}
