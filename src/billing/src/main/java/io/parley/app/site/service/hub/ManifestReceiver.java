package io.parley.app.site.service.hub;

import io.parley.app.site.MissedEntries;
import io.parley.app.site.OmittedRanges;
import io.parley.app.site.Position;
import io.parley.app.site.Proofs;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.StoredManifests;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.app.site.service.transfer.Shortfalls;
import io.parley.app.site.service.transfer.Source;
import io.parley.app.statement.Manifest;
import io.parley.app.statement.RetentionExemption;
import io.parley.app.view.service.View;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link Manifest}s of sites at headquarters, and notes the listed entries that
 * headquarters lacks. A manifest is a site's own signed list of what it has recorded.
 *
 * <p>Its items are compared with the site's position and with the entries that never arrived. That
 * finds mistakes without reading the log, but only {@code parley recompute} proves that a statement
 * is complete. Thread-safe.
 */
record ManifestReceiver(Host host) {
  /** The least quota for a site's manifests, in bytes a day. */
  private static final int MIN_QUOTA = 1 << 20;

  private static String record(String site) {
    return "manifests/" + site;
  }

  StoredManifests of(String site) {
    return latest(host.records().get(record(site), StoredManifests.parser()));
  }

  /** Manifests arrive in order, so the furthest value includes those of the other nodes. */
  private static StoredManifests latest(SharedRecords.Values<StoredManifests> values) {
    return values.all().stream()
        .max(Comparator.comparingLong(StoredManifests::getLast))
        .orElse(StoredManifests.getDefaultInstance());
  }

  /**
   * Whether a site may send more manifests today. Manifests have a quota of their own, as large as
   * that of the site's entries, so that they never hold the entries up.
   */
  boolean accepts(Source source) {
    return bytesOfDay(of(source.name())) < Math.max(MIN_QUOTA, source.bytesPerDay());
  }

  private long bytesOfDay(StoredManifests stored) {
    return stored.getDay() == TimeUnit.MICROSECONDS.toDays(host.now()) ? stored.getDayBytes() : 0;
  }

  /**
   * The entries that a site's manifests list and headquarters lacks. Those that have arrived since,
   * because the rules were widened, are left out.
   */
  List<Omission> omissions(String site) {
    return stillOpen(of(site), Received.from(host.records(), site));
  }

  /**
   * The stored omissions, without those of a stream that the rules did not take, if the site's
   * position in that stream has since passed their last sequence number.
   */
  private static List<Omission> stillOpen(StoredManifests stored, Received received) {
    return stored.getOmissionsList().stream()
        .filter(
            one ->
                one.getCause() != Omission.Cause.NOT_TAKEN
                    || received
                            .position()
                            .mark(one.getStream(), Origin.parse(one.getOrigin()))
                            .getSize()
                        <= one.getLast())
        .toList();
  }

  /**
   * Verifies manifests, and returns what stores them with the page that has brought them.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  Consumer<WriteBatch> receiving(Source source, Page page) {
    Map<Original, Manifest> manifests = new LinkedHashMap<>();
    Proofs.verify(page).forEach(one -> manifests.put(one, Manifest.in(one.entry())));
    MissedEntries missed = Shortfalls.of(host.records(), source.name());
    List<String> statements =
        host.views().known().stream()
            .filter(View::hasPeriods)
            .map(view -> StatementStreams.of(view.name()))
            .toList();
    return batch -> {
      RetentionExemption.stage(batch, StatementStreams.MANIFESTS, statements);
      Received received = Received.from(batch, source.name());

      Position position = received.position();
      StoredManifests before =
          latest(SharedRecords.read(batch, record(source.name()), StoredManifests.parser()));
      StoredManifests.Builder next =
          before.toBuilder()
              .clearOmissions()
              .setDay(TimeUnit.MICROSECONDS.toDays(host.now()))
              .setDayBytes(bytesOfDay(before) + page.getSerializedSize());
      OmittedRanges omissions = new OmittedRanges(stillOpen(before, received));
      manifests.forEach(
          (original, manifest) -> {
            var _ =
                host.data()
                    .log()
                    .stageOwn(batch, SiteCopy.of(original, source.name(), source.skew()));
            next.setLast(original.entry().timestamp());
            // A manifest of the site's former name says nothing about this one.
            if (!manifest.site().equals(source.name())) {
              return;
            }
            // A manifest's until is 0 if more of its pass follow. The earlier value then stays.
            next.setUntil(manifest.until() == 0 ? next.getUntil() : manifest.until());
            for (Manifest.Item item : manifest.items()) {
              Omission.Cause cause = causeOf(item, source, position, missed);
              if (cause != null) {
                omissions.add(cause, item.stream(), item.origin(), item.sequence(), item.time());
              }
            }
          });
      SharedRecords.write(
          batch, record(source.name()), next.addAllOmissions(omissions.all()).build());
    };
  }

  /**
   * Why headquarters lacks a listed entry: it has erased the entry, its rules do not take the
   * stream, or the entry is among the lost ones. Returns null if none of these applies.
   */
  private static Omission.@Nullable Cause causeOf(
      Manifest.Item item, Source source, Position position, MissedEntries missed) {
    if (item.state() != Manifest.State.RECORDED) {
      return item.state() == Manifest.State.ERASED_BY_HQ ? Omission.Cause.ERASED : null;
    }
    if (!Patterns.anyCovers(source.patterns(), item.stream())
        && position.mark(item.stream(), item.origin()).getSize() <= item.sequence()) {
      return Omission.Cause.NOT_TAKEN;
    }
    // The record of lost entries has no sequence numbers, so an item is matched by its time.
    return missed.all().stream()
            .anyMatch(
                one ->
                    !one.getErased()
                        && one.getStream().equals(item.stream())
                        && (one.getFrom() == item.time()
                            || one.getTo() == item.time()
                            || one.getTimesList().contains(item.time())))
        ? Omission.Cause.NOT_STORED
        : null;
  }
}
