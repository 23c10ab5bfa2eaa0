package io.parley.app.site.service.link;

import io.parley.app.site.exchange.SharedRecords;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.EntryNames;
import io.parley.app.site.proto.Feedback;
import io.parley.app.site.proto.Flag;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.LinkState;
import io.parley.app.site.proto.ManifestState;
import io.parley.app.site.proto.Prefixes;
import io.parley.app.site.proto.Ref;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.proto.StoredManifests;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.Host;
import io.parley.node.writer.Write;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replicated state of a site's link, such as its rules, its progress and its pause, which all
 * nodes of the site share. Thread-safe.
 */
record LinkRecords(Host host) {
  private static final String RULES = "link/rules";
  private static final String STATE = "link/state";
  private static final String PAUSED = "link/paused";
  private static final String CORRECTION_LOCKS = "link/correction-locks";
  private static final String LOST = "link/lost";
  private static final String BARRIER = "link/barrier";
  private static final String MANIFESTS = "link/manifests";
  private static final String MANIFESTS_AT_HQ = "link/manifests-at-hq";
  private static final String ASIDE = "link/aside";
  private static final String FEEDBACK = "link/feedback";
  private static final int MAX_ASIDE = 1000;

  /** Empty until headquarters has given any. */
  Optional<Rules> rules() {
    return host.records().get(RULES, Rules.parser()).latest();
  }

  /** Stores the rules that headquarters has sent, and returns whether they were new. */
  boolean adopt(Rules next) {
    if (rules().equals(Optional.of(next))) {
      return false;
    }
    host.commit(batch -> SharedRecords.write(batch, RULES, next));
    return true;
  }

  /** The streams and patterns that go up, and in which headquarters forbids corrections. */
  List<String> correctionLocks() {
    return host.records()
        .get(CORRECTION_LOCKS, Prefixes.parser())
        .latest()
        .<List<String>>map(Prefixes::getAllList)
        .orElse(List.of());
  }

  void adoptCorrectionLocks(List<String> locks) {
    if (!correctionLocks().equals(locks)) {
      host.commit(
          batch ->
              SharedRecords.write(
                  batch, CORRECTION_LOCKS, Prefixes.newBuilder().addAllAll(locks).build()));
    }
  }

  LinkState state() {
    return host.records()
        .get(STATE, LinkState.parser())
        .latest()
        .orElse(LinkState.getDefaultInstance());
  }

  Write<Stamp> storing(LinkState state) {
    return Host.atomic(batch -> SharedRecords.write(batch, STATE, state), 0);
  }

  /** The entries that this site has sent and then lost. */
  Gap lost() {
    return host.records().get(LOST, Gap.parser()).latest().orElse(Gap.getDefaultInstance());
  }

  void noteLost(long latest) {
    if (latest > lost().getLatest()) {
      Gap lost = Gap.newBuilder().setTime(host.now()).setLatest(latest).build();
      host.commit(batch -> SharedRecords.write(batch, LOST, lost));
    }
  }

  SharedRecords.Values<ManifestState> manifests() {
    return host.records().get(MANIFESTS, ManifestState.parser());
  }

  ManifestState manifestState() {
    return manifests().latest().orElse(ManifestState.getDefaultInstance());
  }

  /** The time up to which headquarters needs no manifest any more. */
  long manifestsDone() {
    return host.records()
        .get(MANIFESTS_AT_HQ, StoredManifests.parser())
        .latest()
        .map(StoredManifests::getLast)
        .orElse(0L);
  }

  void noteManifestsDone(long time) {
    if (time != manifestsDone()) {
      StoredManifests next = StoredManifests.newBuilder().setLast(time).build();
      host.commit(batch -> SharedRecords.write(batch, MANIFESTS_AT_HQ, next));
    }
  }

  static Stamp store(WriteBatch batch, ManifestState state) {
    return SharedRecords.write(batch, MANIFESTS, state);
  }

  /**
   * The latest entries that an administrator of headquarters has told the link to skip. The site
   * keeps its own list, because headquarters names an entry only until the link has passed it.
   */
  List<EntryName> aside() {
    return host.records()
        .get(ASIDE, EntryNames.parser())
        .latest()
        .map(EntryNames::getAllList)
        .orElse(List.of());
  }

  void noteAside(List<EntryName> named) {
    if (!named.isEmpty() && !aside().containsAll(named)) {
      List<EntryName> all =
          Stream.concat(named.stream(), aside().stream()).distinct().limit(MAX_ASIDE).toList();
      host.commit(
          batch ->
              SharedRecords.write(batch, ASIDE, EntryNames.newBuilder().addAllAll(all).build()));
    }
  }

  private Feedback feedback() {
    return host.records()
        .get(FEEDBACK, Feedback.parser())
        .latest()
        .orElse(Feedback.getDefaultInstance());
  }

  /** Empty until headquarters has reported them. */
  Optional<HqCorrections> hqCorrections() {
    Feedback feedback = feedback();
    long count = feedback.getCorrectionsList().stream().mapToLong(Ref::getVersion).sum();
    return feedback.getSince() == 0
        ? Optional.empty()
        : Optional.of(new HqCorrections(count, feedback.getCorrected(), feedback.getSince()));
  }

  /** Stores the feedback of a response, and lists the erasures that it newly calls incomplete. */
  void adoptFeedback(UpResponse response) {
    Feedback before = feedback();
    long since = before.getSince() == 0 ? response.getTime() : before.getSince();
    Feedback next = response.getFeedback().toBuilder().setSince(since).build();
    if (!next.equals(before)) {
      host.commit(
          batch -> {
            next.getIncompleteList().stream()
                .filter(one -> !before.getIncompleteList().contains(one))
                .forEach(one -> host.reportCutOff(batch, one));
            return SharedRecords.write(batch, FEEDBACK, next);
          });
    }
  }

  boolean isPaused() {
    return host.records().get(PAUSED, Flag.parser()).latest().map(Flag::getValue).orElse(false);
  }

  Write<Stamp> pausing(boolean paused) {
    return Host.atomic(batch -> pause(batch, paused), 0);
  }

  static Stamp pause(WriteBatch batch, boolean paused) {
    return SharedRecords.write(batch, PAUSED, Flag.newBuilder().setValue(paused).build());
  }

  /** Once this write is stable, the node has all that any node of the site wrote before it. */
  Stamp barrier() {
    return host.commit(batch -> SharedRecords.write(batch, BARRIER, Flag.getDefaultInstance()));
  }
}
