package io.parley.app.site.service.link;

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
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.node.writer.Write;
import io.parley.replica.CellKinds;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replicated state of a site's link, such as its rules, its progress and its pause, which all
 * nodes of the site share. Thread-safe.
 */
record LinkRecords(Host host) {
  static final String RULES = "link/rules";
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

  static boolean exist(Store store) {
    return Stream.of(RULES, STATE, PAUSED)
        .anyMatch(name -> !store.named(CellKinds.records().kind(), name).isEmpty());
  }

  /** Empty until headquarters has given any. */
  Optional<Rules> rules() {
    return host.records().get(RULES, Rules.parser()).latest();
  }

  /** Stores the rules that headquarters has sent, if they are new. */
  void adopt(Rules next) {
    if (!rules().equals(Optional.of(next))) {
      host.put(RULES, next);
    }
  }

  /** The streams and patterns that go up, and in which headquarters forbids corrections. */
  List<String> correctionLocks() {
    return host.records().latest(CORRECTION_LOCKS, Prefixes.getDefaultInstance()).getAllList();
  }

  void adoptCorrectionLocks(List<String> locks) {
    if (!correctionLocks().equals(locks)) {
      host.put(CORRECTION_LOCKS, Prefixes.newBuilder().addAllAll(locks).build());
    }
  }

  LinkState state() {
    return host.records().latest(STATE, LinkState.getDefaultInstance());
  }

  Write<Stamp> storing(LinkState state) {
    return Host.atomic(batch -> SharedRecords.write(batch, STATE, state), 0);
  }

  /** The entries that this site has sent and then lost. */
  Gap lost() {
    return host.records().latest(LOST, Gap.getDefaultInstance());
  }

  void noteLost(long latest) {
    if (latest > lost().getLatest()) {
      host.put(LOST, Gap.newBuilder().setTime(host.now()).setLatest(latest).build());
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
    return host.records().latest(MANIFESTS_AT_HQ, StoredManifests.getDefaultInstance()).getLast();
  }

  void noteManifestsDone(long time) {
    if (time != manifestsDone()) {
      host.put(MANIFESTS_AT_HQ, StoredManifests.newBuilder().setLast(time).build());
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
    return host.records().latest(ASIDE, EntryNames.getDefaultInstance()).getAllList();
  }

  void noteAside(List<EntryName> named) {
    if (!named.isEmpty() && !aside().containsAll(named)) {
      List<EntryName> all =
          Stream.concat(named.stream(), aside().stream()).distinct().limit(MAX_ASIDE).toList();
      host.put(ASIDE, EntryNames.newBuilder().addAllAll(all).build());
    }
  }

  private Feedback feedback() {
    return host.records().latest(FEEDBACK, Feedback.getDefaultInstance());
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
      host.apply(
          batch -> {
            next.getIncompleteList().stream()
                .filter(one -> !before.getIncompleteList().contains(one))
                .forEach(one -> host.reportCutOff(batch, one));
            SharedRecords.write(batch, FEEDBACK, next);
          });
    }
  }

  boolean isPaused() {
    return host.records().latest(PAUSED, Flag.getDefaultInstance()).getValue();
  }

  Write<Stamp> pausing(boolean paused) {
    return Host.atomic(batch -> pause(batch, paused), 0);
  }

  static Stamp pause(WriteBatch batch, boolean paused) {
    return SharedRecords.write(batch, PAUSED, Flag.newBuilder().setValue(paused).build());
  }

  /** Once this write is stable, the node has all that any node of the site wrote before it. */
  Stamp barrier() {
    return host.put(BARRIER, Flag.getDefaultInstance());
  }
}
