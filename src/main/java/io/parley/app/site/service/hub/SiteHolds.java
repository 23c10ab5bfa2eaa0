package io.parley.app.site.service.hub;

import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.exchange.SharedRecords;
import io.parley.app.site.proto.Delivered;
import io.parley.app.site.proto.Deliveries;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.Host;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.Patterns;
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

  /** Empty unless it is for the site's present rules. */
  private Optional<Delivered> stored(Site site) {
    return sites
        .host
        .records()
        .get(record(site), Deliveries.parser())
        .latest()
        .filter(one -> one.getPatternsList().equals(site.rules().getDownList()))
        .flatMap(one -> one.getAllList().stream().findFirst());
  }

  private static VersionVector cursorOf(Optional<Delivered> stored) {
    return stored.map(one -> Wire.vector(one.getCursorList())).orElse(VersionVector.EMPTY);
  }

  /** Records how far a site has received, without waiting. It moves back after a restore there. */
  void note(Site site, Progress progress) {
    Host host = sites.host;
    List<String> patterns = site.rules().getDownList();
    VersionVector cursor =
        Position.of(progress.getLanesList()).cursor(patterns).minimum(host.state().version());
    Optional<Delivered> before = stored(site);
    boolean recent = before.filter(one -> Math.abs(host.now() - one.getTime()) < PAUSE).isPresent();
    if (cursor.equals(cursorOf(before)) || (recent && cursor.covers(cursorOf(before)))) {
      return;
    }
    Deliveries next =
        Deliveries.newBuilder()
            .addAllPatterns(patterns)
            .addAll(Delivered.newBuilder().setTime(host.now()).addAllCursor(Wire.refs(cursor)))
            .build();
    var _ = host.submit(Host.atomic(batch -> SharedRecords.write(batch, record(site), next), 0));
  }

  /** Returns a lookup of the first sites that lack an entry of a stream, as of now. */
  Function<Entry, List<String>> lacking(String stream) {
    Map<String, VersionVector> cursors = new LinkedHashMap<>();
    for (Site site : sites.directory.all()) {
      if (Patterns.anyCovers(site.rules().getDownList(), stream)) {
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
