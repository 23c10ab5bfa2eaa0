package io.parley.app.site.service.link;

import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.ManifestState;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Sender;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.app.statement.Manifest;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes a site's {@link Manifest}s (invariant I30 of the design). It reads the site's own log, and
 * never what was sent, because headquarters controls the position and the rules.
 *
 * <p>A <b>pass</b> is due when headquarters names a time up to which it wants a complete list,
 * after an erasure, after many writes, and once a day. It is also due if there are unlisted entries
 * and the last pass is as old as the {@link Outbox#margin}. Retention may take a delivered entry
 * after that time, but must wait until it is listed ({@link ManifestSender#releasable}).
 *
 * <p>A pass waits for a {@link Barrier}, and then lists the entries between its cursor and that
 * barrier. Each manifest commits together with the cursor, so a crash skips nothing. Only the last
 * one of a pass says how far the list is complete. After an erasure, a pass also reads the headers
 * before its cursor, and lists the erased entries again with who has erased them.
 *
 * <p>Each manifest names the one before it, so none can be left out unnoticed. A new <b>chain</b>
 * begins, and lists everything again, when headquarters asks for further streams, when it lacks a
 * manifest that has expired here, when two nodes have written at once, and when the site is
 * renamed. A restored site continues from its backup's last manifest, and says when it was
 * restored.
 *
 * <p>A site is <b>renamed</b> when it connects with the token of another name. For headquarters
 * that is another site, with its own rules and manifests. Say that berlin has sent and listed its
 * sales, and becomes mitte, which sends only stock. The copies of those sales remain berlin's. If
 * mitte listed the sales too, headquarters would seem to have left out entries of mitte. So the new
 * chain skips what was listed under the old name, except in streams that the site sends under the
 * new one. The old name's manifests still account for the skipped entries.
 *
 * <p>A step reads only a few pages, so entries keep going up during a long pass. For one thread.
 */
final class ManifestWriter {
  private static final long DAY = TimeUnit.DAYS.toMicros(1);
  private static final int STEP_PAGES = 16;

  /** The most items in a manifest, so that it fits the smallest page of the link. */
  private static final int MAX_ITEMS = 256;

  /**
   * The number of writes beyond the cursor at which a pass is due. This keeps short the pass that
   * headquarters asks for when it closes a period, since a closing waits only for some seconds.
   */
  private static final int BACKLOG = 10_000;

  private final Link link;
  private final Host host;
  private final Barrier barrier;
  private @Nullable Pass pass;

  ManifestWriter(Link link) {
    this.link = link;
    this.host = link.host;
    this.barrier = new Barrier(host);
  }

  /**
   * Begins a pass if one is due, or continues it. Returns whether more is due at once.
   *
   * @param wantedPatterns the streams that headquarters wants to have listed
   * @param wanted the time up to which headquarters wants a complete list. It is 0 if headquarters
   *     has named none, or if this node's clock has not reached that time yet
   * @param broken whether the chain must begin again
   */
  boolean step(List<String> wantedPatterns, long wanted, boolean broken) {
    SharedRecords.Values<ManifestState> stored = link.records.manifests();
    Pass current = pass;
    // A step that fails, or another node's write, makes it begin again at the stored cursor. So
    // does a rename, because what is listed under the old name from then on counts for no site.
    pass = null;
    if (current == null
        || !current.stateWrites.equals(stored.writes())
        || isRenamed(current.state)) {
      ManifestState state = storedOrNewChain(stored, wantedPatterns, broken);
      if (!isDue(state, wanted)) {
        barrier.reset();
        return false;
      }
      Sender.Complete end = barrier.await(wanted);
      if (end == null) {
        return false;
      }
      current = new Pass(state, stored.writes(), wanted, end);
    }
    if (current.step()) {
      barrier.reset();
    } else {
      pass = current;
    }
    return true;
  }

  /**
   * Returns the stored state, or the state of a new chain. The latter has no cursor and no last
   * manifest, so everything is listed again. Several stored values mean that two nodes have written
   * at once.
   *
   * <p>The state's {@code renamed} covers what the earlier names have listed, and later chains
   * inherit it. A further rename merges the cursor into it, because that cursor is still lower if
   * the present chain has not finished a pass.
   */
  private ManifestState storedOrNewChain(
      SharedRecords.Values<ManifestState> stored, List<String> wantedPatterns, boolean broken) {
    ManifestState state = stored.latest().orElse(ManifestState.getDefaultInstance());
    List<String> added =
        wantedPatterns.stream()
            .filter(one -> !Patterns.anyCovers(state.getPatternsList(), one))
            .toList();
    boolean renamed = isRenamed(state);
    if (added.isEmpty() && !renamed && !broken && stored.all().size() == 1) {
      return state;
    }
    VersionVector earlier = Wire.vector(state.getRenamedList());
    return ManifestState.newBuilder()
        .setSite(link.session.site())
        .addAllPatterns(state.getPatternsList())
        .addAllPatterns(added)
        .setNumber(state.getNumber())
        .setStarted(state.getStarted())
        .addAllRenamed(
            Wire.refs(renamed ? earlier.merge(Wire.vector(state.getCursorList())) : earlier))
        .build();
  }

  private boolean isRenamed(ManifestState state) {
    return !state.getSite().equals(link.session.site());
  }

  /**
   * Whether headquarters has named a time that no pass has answered yet. The state's {@code asked}
   * is the last time that was answered.
   */
  private boolean isUnanswered(ManifestState state, long wanted) {
    // If the last answered time lies in the future, the clock has gone back. Any named time then
    // counts as new, or none would be answered until the clock had caught up.
    return wanted > state.getAsked() || (wanted > 0 && state.getAsked() > host.now());
  }

  /**
   * Whether a pass is due, for one of the reasons in the class comment. The state's {@code settled}
   * is the time of the barrier at which the last pass has ended.
   */
  private boolean isDue(ManifestState state, long wanted) {
    long age = host.now() - state.getSettled();
    return isUnanswered(state, wanted)
        || !Wire.vector(state.getErasuresList()).covers(versionsOf(host.removals().erasures()))
        || age >= DAY
        || Wire.vector(state.getCursorList()).lacks(host.state().version()) >= BACKLOG
        || (age >= link.outbox.margin() && hasUnlisted(state));
  }

  private boolean hasUnlisted(ManifestState state) {
    return host.localIndex().streams().entrySet().stream()
        .anyMatch(
            stream ->
                stream.getValue().last() > state.getSettled() && isListed(state, stream.getKey()));
  }

  private static boolean isListed(ManifestState state, String stream) {
    return !StatementStreams.includes(stream)
        && Patterns.anyCovers(state.getPatternsList(), stream);
  }

  private static VersionVector versionsOf(RemovalSet.Erasures erasures) {
    return VersionVector.of(
        erasures.all().stream()
            .collect(Collectors.toMap(ErasureCell::origin, ErasureCell::version, Math::max)));
  }

  private final class Pass {
    private final OwnEntries own = new OwnEntries(host, link.patterns());
    private final List<Manifest.Item> items = new ArrayList<>();
    private final EntryFilter filter;

    /** The entries that earlier passes have listed. */
    private final VersionVector listed;

    /** The erasures that earlier passes have taken into account. */
    private final VersionVector erasures;

    private final Sender.Complete end;
    private final long wanted;
    private ManifestState state;

    /** The writes that hold the stored state. If they change, another node has written it. */
    private VersionVector stateWrites;

    private VersionVector cursor;

    /**
     * Whether this pass has had anything to report. Until then, a commit only moves the cursor.
     * From then on, each commit appends a manifest, so that the last one says how far the list is
     * complete.
     */
    private boolean hasWritten;

    /** Entries until this time may have expired without being listed; or 0. */
    private long since;

    Pass(ManifestState state, VersionVector stateWrites, long wanted, Sender.Complete end) {
      this.state = state;
      this.stateWrites = stateWrites;
      this.wanted = wanted;
      this.end = end;
      this.filter = Position.filter(state.getPatternsList());
      this.listed = Wire.vector(state.getCursorList());
      this.erasures = Wire.vector(state.getErasuresList());
      // A new erasure may concern any listed entry, so the pass then starts at the beginning.
      this.cursor = erasures.covers(versionsOf(own.erasures)) ? listed : VersionVector.EMPTY;
    }

    /** Returns whether the pass has ended. */
    boolean step() {
      for (int pages = 0; pages < STEP_PAGES && !cursor.covers(end.versions()); pages++) {
        read(end.versions().above(cursor).keySet().iterator().next());
        if (items.size() >= MAX_ITEMS) {
          commit(false);
        }
      }
      boolean ended = cursor.covers(end.versions());
      if (ended) {
        commit(true);
      }
      return ended;
    }

    /**
     * Reads one page of a log. Beyond {@link #listed} it lists all of the site's own entries, and
     * before that only the newly erased ones.
     */
    private void read(Origin origin) {
      long after = Math.max(cursor.get(origin), host.log().first(filter).get(origin));
      boolean isNew = after >= listed.get(origin);
      long upTo = (isNew ? end.versions() : listed).get(origin);
      List<Entry> page = List.of();
      if (after < upTo && isNew) {
        page =
            host.index()
                .entries(filter, origin, after, upTo, MAX_ITEMS - items.size(), Sender.PAGE_BYTES);
        page.forEach(entry -> own.stateOf(entry).ifPresent(found -> add(entry, found)));
      } else if (after < upTo) {
        page = host.index().headers(filter, origin, after, upTo, OwnEntries.PAGE);
        int passed = 0;
        while (passed < page.size() && items.size() < MAX_ITEMS) {
          addIfErased(page.get(passed++));
        }
        page = page.subList(0, passed);
      }
      noteCut(origin, Math.max(cursor.get(origin), listed.get(origin)));
      cursor = cursor.with(origin, page.isEmpty() ? upTo : page.get(page.size() - 1).version());
    }

    private void addIfErased(Entry header) {
      if (own.erasures
          .possiblyCovering(header)
          .anyMatch(one -> one.version() > erasures.get(one.origin()))) {
        Entry entry = host.log().entry(EntryRef.of(header), filter).orElse(header);
        own.stateOf(entry)
            .filter(
                found ->
                    found == Manifest.State.ERASED_BY_HQ || found == Manifest.State.ERASED_BY_SITE)
            .ifPresent(found -> add(entry, found));
      }
    }

    private void add(Entry entry, Manifest.State found) {
      // After a rename, skip an entry that the old name has listed and the new name does not send.
      // See the class comment.
      if (!EntryRef.of(entry).isCoveredBy(Wire.vector(state.getRenamedList()))
          || Link.sends(host, entry.stream())) {
        items.add(Manifest.Item.of(entry, state.getSite(), found));
      }
    }

    /**
     * Raises {@link #since} if entries after the version {@code read} have expired unlisted. Call
     * it after reading a page, because the log may be cut during the read.
     */
    private void noteCut(Origin origin, long read) {
      if (host.log().first(filter).get(origin) > read) {
        long expired =
            host.removals()
                .expiries()
                .latest(
                    one ->
                        one.upTo().origin().equals(origin)
                            && one.upTo().version() > read
                            && isListed(state, one.name()));
        // The last pass has listed everything up to its barrier, so an older expiry loses nothing.
        since = Math.max(since, expired > state.getSettled() ? expired : 0);
      }
    }

    /**
     * Stores the cursor, together with a manifest of the collected items if one is needed.
     *
     * @param ends whether this is the last commit of the pass
     */
    private void commit(boolean ends) {
      long erased =
          own.erasures.all().stream()
              .filter(one -> !OwnEntries.isByHq(one))
              .mapToLong(ErasureCell::timestamp)
              .max()
              .orElse(0);
      long started =
          Math.max(state.getStarted() == 0 ? end.time() : state.getStarted(), link.restored());
      boolean answersHq = isUnanswered(state, wanted);
      ManifestState.Builder next =
          state.toBuilder()
              .clearCursor()
              .addAllCursor(Wire.refs(cursor.merge(listed)))
              .setStarted(started)
              .setErased(erased);
      if (ends) {
        next.clearErasures()
            .addAllErasures(Wire.refs(versionsOf(own.erasures)))
            .setSettled(end.time())
            .setAsked(answersHq ? wanted : state.getAsked());
      }
      // A manifest is needed to answer headquarters, to list items, to own up to unlisted expiries,
      // or to report a new erasure by the site itself.
      hasWritten |= answersHq || !items.isEmpty() || since > 0 || erased != state.getErased();
      long until = answersHq ? wanted : end.time();
      NewEntry entry =
          new Manifest(
                  state.getSite(),
                  state.getNumber() + 1,
                  state.getLast(),
                  state.getPatternsList(),
                  since,
                  ends ? until : 0,
                  started,
                  erased,
                  link.unsentUntil(),
                  items)
              .entry();
      Stamp stored =
          host.commit(
              batch -> {
                if (hasWritten) {
                  long time = batch.append(entry).timestamp();
                  next.setNumber(state.getNumber() + 1)
                      .setLast(time)
                      .setFirst(state.getLast() == 0 ? time : state.getFirst());
                }
                return LinkRecords.store(batch, next.build());
              },
              entry.payload().length);
      state = next.build();
      stateWrites = VersionVector.EMPTY.with(stored.origin(), stored.version());
      items.clear();
    }
  }
}
