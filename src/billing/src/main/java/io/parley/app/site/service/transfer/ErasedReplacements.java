package io.parley.app.site.service.transfer;

import io.parley.app.site.proto.KeyErasure;
import io.parley.entry.FirstWrite;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The corrections of headquarters that a site's erasures of keys reach. What headquarters has
 * written in place of a site's entries belongs to that site too.
 */
record ErasedReplacements(Host host, Source source) {
  /**
   * Finds the corrections that headquarters has written itself for this site's events, and that one
   * of the erasures covers. They are no copies, so they have no {@code from}, but their bodies name
   * the site.
   */
  List<Entry> find(List<KeyErasure> erasures, Set<String> patterns) {
    return new KeyErasures(host)
        .covered(source, erasures, patterns)
        .filter(
            entry ->
                entry.attributes().from() == null && source.name().equals(FirstWrite.site(entry)))
        .toList();
  }

  /**
   * Lists an erasure as incomplete, here and for the site, if it takes an event whose other
   * versions cannot be found. Call it before the corrections are erased, because only a body names
   * its site.
   */
  void reportIncomplete(List<KeyErasure> erasures, List<Entry> found) {
    for (KeyErasure erasure : erasures) {
      ErasureCell probe = KeyErasures.probe(host, erasure, erasure.getTime() - source.skew());
      List<Entry> covered = found.stream().filter(probe::covers).toList();
      if (!covered.isEmpty()
          && host.data()
              .retention()
              .targets()
              .isCutOffFromSite(
                  Objects.requireNonNull(covered.get(0).attributes().key()), covered)) {
        host.apply(
            batch -> {
              host.reportCutOff(batch, erasure);
              SiteFeedback.addIncomplete(batch, source.name(), erasure);
            });
      }
    }
  }
}
