package io.parley.app.site.service.link;

import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.statement.Manifest;
import io.parley.app.view.index.RemovalSet;
import io.parley.entry.Original;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the entries that a site has recorded itself from the copies that headquarters has sent to
 * it, and says which end has erased an entry.
 */
final class OwnEntries {
  /** How many headers a scan of the log reads at once. */
  static final int PAGE = 1024;

  final RemovalSet.Erasures erasures;
  private final Set<String> down;
  private final Set<String> up;

  /**
   * @param up the patterns that go up, or once did
   */
  OwnEntries(Host host, Set<String> up) {
    this.erasures = host.removals().erasures();
    this.down = Received.from(host.records(), Provenance.HQ).position().patterns();
    this.up = up;
  }

  static boolean isByHq(ErasureCell erasure) {
    return Original.writer(Provenance.HQ).equals(erasure.by());
  }

  /**
   * The state with which the site's manifest lists an entry. It is empty for an entry that the site
   * has not recorded itself: a copy from headquarters, or one in Parley's own streams. If both ends
   * have erased an entry, it is listed as erased by the site.
   */
  Optional<Manifest.State> stateOf(Entry entry) {
    String stream = entry.stream();
    if (StatementStreams.includes(stream)
        || Original.writer(Provenance.HQ).equals(entry.attributes().writer())) {
      return Optional.empty();
    }
    List<ErasureCell> covering = erasures.allCovering(entry);
    if (!covering.stream().allMatch(OwnEntries::isByHq)) {
      return Optional.of(Manifest.State.ERASED_BY_SITE);
    }
    if (!entry.hasBody() && entry.header().identity() != null && Patterns.anyCovers(down, stream)) {
      // The stream also comes down, and only the body could tell whether this entry is a copy from
      // headquarters. It is listed as gone if it was erased, or if the stream also goes up.
      return Optional.of(Manifest.State.GONE)
          .filter(gone -> !covering.isEmpty() || Patterns.anyCovers(up, stream));
    }
    Manifest.State kept = entry.hasBody() ? Manifest.State.RECORDED : Manifest.State.GONE;
    return Optional.of(covering.isEmpty() ? kept : Manifest.State.ERASED_BY_HQ);
  }
}
