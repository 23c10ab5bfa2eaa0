package io.parley.app.site.service.transfer;

import io.parley.app.site.MissedEntries;
import io.parley.app.site.Position;
import io.parley.app.site.StoredSpans;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.MissedList;
import io.parley.app.site.proto.Page;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.Patterns;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores at headquarters which entries of each site never arrived (see {@link MissedEntries}). The
 * record is committed together with the site's position, so no entry is counted twice.
 *
 * <p>Say that a sale expires while Berlin is offline. Berlin's next page reports it, and the day's
 * account shows one lost entry. Such a report can turn out wrong in two ways:
 *
 * <ul>
 *   <li>Berlin is restored from a backup that has the sale, and sends it after all. {@link #stage}
 *       then takes the report back.
 *   <li>Headquarters was split, and the other side had stored the sale. The {@link StoredSpans} in
 *       the site's progress show that after the split, and {@link #of} subtracts them on each read.
 * </ul>
 *
 * <p>A stored progress can have a <b>gap</b> that the record lacks: the latest time of any lost
 * entry. Reads add that gap until the next page has moved it into the record, and has flagged it as
 * counted.
 */
public final class Shortfalls {
  private Shortfalls() {}

  private static String record(String site) {
    return "missed/" + site;
  }

  /** The entries of a site that headquarters lacks, as far as this node knows. */
  public static MissedEntries of(SharedRecords records, String site) {
    // The progress is read before the record. In the other order, a page that moves the gap into
    // the record between the two reads would make it appear in neither.
    Received received = Received.from(records, site);
    return MissedEntries.of(records.get(record(site), MissedList.parser()).all())
        .withoutStored(new StoredSpans(received.progress().getStoredList()))
        .withGapOf(received.progress());
  }

  /** One entry that does not arrive. */
  public static Missed single(Entry entry, boolean erased) {
    return Missed.newBuilder()
        .setStream(entry.stream())
        .setOrigin(entry.origin().toString())
        .setErased(erased)
        .setOnlyOriginals(Correction.in(entry).isEmpty())
        .setCount(1)
        .setFrom(entry.timestamp())
        .setTo(entry.timestamp())
        .build();
  }

  /** Throws an {@link IllegalArgumentException} unless a page may report this. */
  public static void requireValid(Missed one, List<String> patterns) {
    Origin.parse(one.getOrigin());
    if (!Patterns.anyCovers(patterns, StreamPattern.requireName(one.getStream()))
        || one.getCount() < 0
        || one.getCount() > 1
        || one.getFrom() < 0
        || one.getFrom() > one.getTo()) {
      throw new IllegalArgumentException(
          "missed: got an invalid report about stream \"%s\"".formatted(one.getStream()));
    }
  }

  /**
   * Updates the record for a page that is being stored. The caller must then flag the progress's
   * gap as counted, in the same batch.
   *
   * @param before the site's progress before the page
   * @param dropped the entries that the page has, but this cluster does not store
   * @param late the entries that are stored now, although an earlier page has passed their place in
   *     the log and may have reported them as missed
   */
  public static void stage(
      WriteBatch batch,
      String site,
      Received before,
      Page page,
      List<Missed> dropped,
      List<Entry> late) {
    List<Missed> news = new ArrayList<>(dropped);
    news.addAll(page.getMissedList());
    boolean hasUncountedGap =
        before.progress().hasGap() && !before.progress().getGap().getCounted();
    StoredSpans spans = new StoredSpans(before.progress().getStoredList());
    // Most pages change nothing, and need not read the record. But if the list of spans is full,
    // this page may push its oldest span out. That span is subtracted from the record for good
    // first, or the reports that it has refuted would come back.
    if (news.isEmpty() && !spans.isFull() && late.isEmpty() && !hasUncountedGap) {
      return;
    }
    Position position = before.position();
    MissedEntries stored =
        MissedEntries.of(SharedRecords.read(batch, record(site), MissedList.parser()).all());
    // First take back the reports of entries that have arrived after all, and then add the news.
    // The function gives the time up to which a log was passed, so that a page which is sent again
    // adds nothing.
    MissedEntries next =
        stored
            .withoutStored(spans)
            .without(late.stream().map(one -> single(one, false)).toList())
            .withGapOf(before.progress())
            .with(
                news,
                one -> position.mark(one.getStream(), Origin.parse(one.getOrigin())).getLatest(),
                batch.nextTimestamp());
    if (!next.equals(stored)) {
      SharedRecords.write(batch, record(site), next.stored());
    }
  }
}
