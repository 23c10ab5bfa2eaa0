package io.parley.app.site.service.hub;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.Delivered;
import io.parley.app.site.proto.Deliveries;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.stream.Patterns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the entries of headquarters from expiring until the enrolled sites have received them. A
 * site names its position in each poll, and this class records that for all nodes. Thread-safe.
 */
@NullMarked
record SiteHolds(Sites sites) {
  /** The least time between two writes of a site's position. A later poll makes up for a delay. */
  private static final long PAUSE = TimeUnit.SECONDS.toMicros(30);

  private static final int MAX_NAMED = 10;

  private static String record(Site site) {
    return "delivered/" + site.name();
  }

  private Optional<Deliveries> recorded(Site site) {
    return sites.host.records().get(record(site), Deliveries.parser()).latest();
  }

  /** The streams that a site gets. While its definition has a problem, those that it last got. */
  private List<String> patterns(Site site) {
    return site.problem() == null
        ? site.rules().getDownList()
        : recorded(site).<List<String>>map(Deliveries::getPatternsList).orElse(List.of());
  }

  /** Empty unless it is for the site's present streams. */
  private Optional<Delivered> stored(Site site) {
    return recorded(site)
        .filter(one -> one.getPatternsList().equals(patterns(site)))
        .flatMap(one -> one.getAllList().stream().findFirst());
  }

  private static VersionVector cursorOf(Optional<Delivered> stored) {
    return stored.map(one -> Wire.vector(one.getCursorList())).orElse(VersionVector.EMPTY);
  }

  /**
   * Records how far a site has received, without waiting. It moves back after a restore.
   *
   * @param cursor must be checked against this node's logs, because a restore reuses versions
   */
  void note(Site site, VersionVector cursor) {
    Host host = sites.host;
    Optional<Delivered> before = stored(site);
    boolean recent = before.filter(one -> Math.abs(host.now() - one.getTime()) < PAUSE).isPresent();
    if (cursor.equals(cursorOf(before)) || (recent && cursor.covers(cursorOf(before)))) {
      return;
    }
    Deliveries next =
        Deliveries.newBuilder()
            .addAllPatterns(patterns(site))
            .addAll(Delivered.newBuilder().setTime(host.now()).addAllCursor(Wire.refs(cursor)))
            .build();
    var _ = host.submit(batch -> SharedRecords.write(batch, record(site), next));
  }

  /** Returns a lookup of the first sites that lack an entry of a stream, as of now. */
  Function<Entry, List<String>> lacking(String stream) {
    Map<String, VersionVector> cursors = new LinkedHashMap<>();
    for (Site site : sites.directory.all()) {
      if (Patterns.anyCovers(patterns(site), stream)) {
        SiteAccess access = sites.credentials.of(site.name());
        if (access.getEnrolled() > 0 && !access.getRevoked()) {
          cursors.put(site.name(), cursorOf(stored(site)));
        }
      }
    }
    Optional<VersionVector> least = cursors.values().stream().reduce(VersionVector::minimum);
    return entry ->
        least.isEmpty() || EntryRef.of(entry).isCoveredBy(least.get())
            ? List.of()
            : cursors.entrySet().stream()
                .filter(site -> !EntryRef.of(entry).isCoveredBy(site.getValue()))
                .map(Map.Entry::getKey)
                .limit(MAX_NAMED)
                .toList();
  }
}
