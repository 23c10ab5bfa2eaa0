package io.parley.app.site.service.transfer;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.Feedback;
import io.parley.app.site.proto.KeyErasure;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What headquarters has to tell a site about its entries. Each site has one record, which is
 * written only when there is news. Every origin counts its own corrections in it, so concurrent
 * values merge without losing any.
 */
public final class SiteFeedback {
  /**
   * The most incomplete erasures that are kept, because every response to the site repeats them.
   */
  private static final int MAX_INCOMPLETE = 20;

  private SiteFeedback() {}

  private static String record(String site) {
    return "feedback/" + site;
  }

  public static Feedback of(SharedRecords records, String site) {
    return merged(records.get(record(site), Feedback.parser()).all());
  }

  private static Feedback staged(WriteBatch batch, String site) {
    return merged(SharedRecords.read(batch, record(site), Feedback.parser()).all());
  }

  /** Counts voids and replacements of a site's events. Call it in their commit. */
  public static void countCorrections(WriteBatch batch, String site, long count) {
    Feedback before = staged(batch, site);
    VersionVector counts = Wire.vector(before.getCorrectionsList());
    Origin own = batch.current();
    SharedRecords.write(
        batch,
        record(site),
        before.toBuilder()
            .clearCorrections()
            .addAllCorrections(Wire.refs(counts.with(own, counts.get(own) + count)))
            .setCorrected(batch.now())
            .build());
  }

  /** Records that a site's erasure of a key may have missed versions of an event. */
  static void addIncomplete(WriteBatch batch, String site, KeyErasure erasure) {
    KeyErasure named = erasure.toBuilder().clearStream().clearExcept().build();
    Feedback added = Feedback.newBuilder().addIncomplete(named).build();
    SharedRecords.write(batch, record(site), merged(List.of(staged(batch, site), added)));
  }

  private static Feedback merged(List<Feedback> all) {
    Stream<KeyErasure> latest =
        all.stream()
            .flatMap(one -> one.getIncompleteList().stream())
            .distinct()
            .sorted(Comparator.comparingLong(KeyErasure::getTime).reversed())
            .limit(MAX_INCOMPLETE);
    VersionVector counts =
        all.stream()
            .map(one -> Wire.vector(one.getCorrectionsList()))
            .reduce(VersionVector.EMPTY, VersionVector::merge);
    return Feedback.newBuilder()
        .addAllCorrections(Wire.refs(counts))
        .setCorrected(all.stream().mapToLong(Feedback::getCorrected).max().orElse(0))
        .addAllIncomplete(latest.toList())
        .build();
  }
}
