package io.parley.app.site.service.link;

import io.parley.app.site.Proofs;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.ManifestState;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.statement.Manifest;
import io.parley.archive.ArchiveException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.StreamPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a site's {@link Manifest}s, its signed lists of what it has recorded. While headquarters
 * asks for manifests, this class has {@link ManifestWriter} write them, and finds those that
 * headquarters lacks. Manifests have a position apart from that of entries. For one thread.
 */
final class ManifestSender {
  /** The least time for which the site keeps a manifest. */
  private static final long MIN_AGE = TimeUnit.HOURS.toMicros(1);

  private static final int PAGE_MANIFESTS = 32;

  /**
   * What goes with the next page.
   *
   * @param more whether more work is due at once
   */
  record Batch(@Nullable Page manifests, boolean more) {}

  private final Link link;
  private final Host host;
  private final ManifestWriter writer;
  private boolean hasPolicy;

  ManifestSender(Link link) {
    this.link = link;
    this.host = link.host;
    this.writer = new ManifestWriter(link);
  }

  private static boolean areWanted(UpResponse response) {
    return response.getListedCount() > 0;
  }

  /** The part of a cursor that retention may pass, because its entries are listed. */
  VersionVector releasable(UpResponse response, VersionVector cursor) {
    return areWanted(response)
        ? cursor.minimum(Wire.vector(link.records.manifestState().getCursorList()))
        : cursor;
  }

  /**
   * Lets the writer take a step, and returns the manifests that can go up now.
   *
   * @param response the last response of headquarters
   * @param wanted see {@link ManifestWriter#step}
   */
  Batch next(UpResponse response, long wanted) {
    if (!areWanted(response)) {
      link.records.noteManifestsDone(link.records.manifestState().getLast());
      return new Batch(null, false);
    }
    letExpire();
    // After a rename, the stored chain is the old name's. It says nothing of this site, so there is
    // nothing to send until the writer has begun a new one.
    ManifestState stored = link.records.manifestState();
    ManifestState state =
        stored.getSite().equals(link.session.site()) ? stored : ManifestState.getDefaultInstance();
    // A time in the future is from before the clock went back.
    long lastAtHq =
        response.getManifest() > Math.max(state.getLast(), host.now()) ? 0 : response.getManifest();
    link.records.noteManifestsDone(lastAtHq);
    // These are the manifests that headquarters lacks. Those of earlier chains are not sent, so the
    // search begins no earlier than this chain's first. The 1 is subtracted because after()
    // excludes its bound.
    List<Entry> waiting =
        state.getLast() > lastAtHq ? after(Math.max(lastAtHq, state.getFirst() - 1)) : List.of();
    // This is the manifest that headquarters must have for the chain to continue. If it is later
    // than the last one there, a manifest in between is gone here, and the chain begins again.
    long previous = waiting.isEmpty() ? state.getLast() : Manifest.in(waiting.get(0)).previous();
    boolean more;
    try {
      more = writer.step(response.getListedList(), wanted, previous > lastAtHq);
    } catch (ArchiveException e) {
      // An unreadable archive must not keep new entries from going up. The node's status reports
      // it.
      more = false;
    }
    Map<Origin, Head> heads = new HashMap<>();
    List<Entry> ready =
        waiting.isEmpty() || previous > lastAtHq ? List.of() : ready(waiting, response, heads);
    Page.Builder page = Page.newBuilder();
    Proofs.add(page, ready, origin -> Objects.requireNonNull(heads.get(origin)), host.tiles());

    return new Batch(ready.isEmpty() ? null : page.build(), more);
  }

  /**
   * The first manifests written after a time. The list ends before one that has lost its body, or
   * that was written again after a fork or restamping.
   */
  private List<Entry> after(long time) {
    EntryFilter filter =
        new EntryFilter(
            List.of(List.of(new StreamPattern(StatementStreams.MANIFESTS))),
            null,
            time + 1,
            Long.MAX_VALUE);
    ReplicaState logs = host.state();
    return logs.version().above(logs.cuts()).entrySet().stream()
        .flatMap(
            end ->
                host
                    .localIndex()
                    .entries(
                        filter,
                        end.getKey(),
                        logs.cuts().get(end.getKey()),
                        end.getValue(),
                        PAGE_MANIFESTS,
                        Long.MAX_VALUE)
                    .stream())
        .sorted(Comparator.comparingLong(Entry::timestamp))
        .limit(PAGE_MANIFESTS)
        .takeWhile(entry -> entry.hasBody() && entry.attributes().copyOf() == null)
        .toList();
  }

  /**
   * The waiting manifests that can be sent now. A manifest must not overtake its entries, or a
   * verifier would take them for left out.
   */
  private List<Entry> ready(List<Entry> waiting, UpResponse response, Map<Origin, Head> heads) {
    long unsent = link.monitor.lag(response.getProgress().getLanesList()).oldest();
    HeadsState signed = host.heads().get();
    List<Entry> ready = new ArrayList<>();
    long bytes = 0;
    for (Entry entry : waiting) {
      Head head =
          heads.computeIfAbsent(
              entry.origin(), origin -> signed.log(origin).covering(entry.sequence()).orElse(null));
      // The list ends at a manifest that is not signed yet, or that is later than an unsent entry.
      // It also ends once the manifests fill half a page.
      if (head == null
          || head.size() <= entry.sequence()
          || (unsent > 0 && unsent < entry.timestamp())
          || bytes >= link.up.pageBytes() / 2) {
        break;
      }
      ready.add(entry);
      bytes += entry.weight();
    }
    return ready;
  }

  /**
   * Gives the stream of manifests a retention limit once the site expires or archives anything. A
   * stream that stays for ever would keep the headers of all later entries in the database.
   */
  private void letExpire() {
    if (hasPolicy
        || (host.removals().expiries().latest(any -> true) == 0
            && host.log().counts().streams().isEmpty())) {
      return;
    }
    RetentionLimits age = new RetentionLimits(Math.max(MIN_AGE, link.outbox.margin()), 0, 0);
    host.apply(
        batch -> {
          StreamPolicy present = StreamPolicy.read(batch::named, StatementStreams.MANIFESTS);
          if (CellKinds.policies(batch::named, present.stream()).own(present.stream()) == null) {
            new StreamPolicy(present.stream(), age, RetentionLimits.NONE, present.erasable())
                .write(batch);
          }
        });
    hasPolicy = true;
  }
}
