package io.parley.app.site.service.transfer;

import io.parley.app.sink.SinkDefinition;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.ErasedContent;
import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.KeyErasure;
import io.parley.app.site.proto.Reach;
import io.parley.app.site.proto.Relayed;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.entry.ErasureReach;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.erasure.IncompleteSearches.Cause;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.internal.Originals;
import io.parley.retention.internal.RowQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one batch of erasures that has come over a site link to what outlives a body here: the
 * rows of tables, the totals of closed periods, and the copies at other sites.
 *
 * <p>A <b>scoped erasure</b> is a record that names a site and a span of time. It drops no body
 * from the log. Tables and closed totals apply it to that site's rows, and {@link RelaySender}
 * forwards it to other sites.
 *
 * <ul>
 *   <li>A site's erasure of a key always becomes a scoped erasure of that key. An ordinary one
 *       would also take the entries of other sites.
 *   <li>If an erased entry has an expired copy or original here, that header gets an ordinary
 *       erasure. {@link ExpiredCopies} picks it among those with one id.
 *   <li>If the copy's header is cut, a scoped erasure names its id and the span in which it
 *       arrived. A cut original is named by its place and digest.
 *   <li>A scoped erasure with an empty span takes no row. At headquarters, it holds a request that
 *       must be forwarded. At a site, it makes sinks and totals warn of rows that cannot be
 *       identified.
 * </ul>
 *
 * <p>Each batch is applied at least twice, so a record is written only if its request has none yet.
 */
final class ExpiredCopyErasure {
  /** An erasure's record, given the streams that forbid erasure. */
  private interface CellFactory {
    ErasureCell at(Stamp stamp, List<String> locks);
  }

  /**
   * A record that {@link #commit} will write.
   *
   * @param relayed the erasure of a site's entry, which other sites must get with the record
   */
  private record PendingErasure(CellFactory factory, @Nullable EntryErasure relayed) {}

  private final Host host;
  private final Source source;
  private final String reason;
  private final String by;
  private final List<ErasedEntry> headers = new ArrayList<>();
  private final List<PendingErasure> pendingErasures = new ArrayList<>();

  /** The corrections that may be of an erased event, as ORIGIN/SEQUENCE. */
  private final List<String> doubtful = new ArrayList<>();

  /**
   * @param patterns the streams that the sender has sent
   */
  ExpiredCopyErasure(
      Host host, Source source, String reason, ErasureBatch erasures, Set<String> patterns) {
    this.host = host;
    this.source = source;
    this.reason = reason;
    this.by = Original.writer(source.name());
    if (source.isSite()) {
      erasures.getKeysList().forEach(this::addKey);
    }
    findCopies(erasures.getEntriesList(), patterns);
    if (source.isSite()) {
      // An erasure that was stored without a description cannot find a copy's header, so it can
      // only be forwarded.
      erasures.getEntriesList().stream()
          .filter(one -> !one.hasWritten() && Patterns.anyCovers(patterns, one.getStream()))
          .forEach(this::addForForwarding);
    } else {
      erasures.getEntriesList().stream()
          .filter(EntryErasure::hasOriginal)
          .forEach(this::findOriginal);
      erasures.getRelayedList().stream()
          .filter(one -> hasExpiries(host, one.getStreamsList()))
          .forEach(this::addWarning);
    }
  }

  /**
   * Whether rows or totals may outlive their entries here. A sink makes that possible even if
   * nothing has expired, because its table keeps the rows of entries that a restore has lost.
   */
  private static boolean mayHaveRowsWithoutBodies(Host host) {
    return !host.views().definitions().all(SinkDefinition.KIND).isEmpty() || hasExpiries(host);
  }

  static boolean hasExpiries(Host host) {
    return host.removals().expiries().latest(one -> true) > 0;
  }

  static boolean hasExpiries(Host host, List<String> streams) {
    return host.removals().expiries().latest(one -> Patterns.anyCovers(streams, one.name())) > 0;
  }

  /** What tables must be asked for, because an expired entry's header does not say enough. */
  static List<RowQuery> queries(Source source, ErasureBatch erasures) {
    List<RowQuery> all = new ArrayList<>();
    for (EntryErasure one : erasures.getEntriesList()) {
      ErasedContent copies = one.getCopies();
      all.add(
          new RowQuery(
              one.getStream(),
              Wire.hash(one.getSubject()),
              source.name(),
              Wire.hash(one.getDigest()),
              one.hasCopies() ? Wire.hash(copies.getHash()) : null,
              copies.getBefore() - source.skew()));
      if (one.hasContent() && !source.isSite()) {
        ErasedContent own = one.getContent();
        all.add(
            RowQuery.ofEqual(
                one.getStream(),
                Wire.hash(own.getIdentity()),
                Wire.hash(own.getHash()),
                own.getBefore() - source.skew()));
      }
    }
    return all;
  }

  /** The entries without a body that are to be erased all the same. */
  List<ErasedEntry> headers() {
    return headers;
  }

  /**
   * Adds a header to those to erase if its body has expired or is lost, and returns whether that is
   * so. A header that is erased already is added too if this erasure reaches its whole event and
   * the earlier one did not, because a correction may have moved the event to another key.
   */
  private boolean addHeader(Entry header, EntryErasure erasure) {
    boolean erased = ExpiredCopies.isErased(header);
    ErasedEntry named = ErasedEntry.namedBy(erasure, header);
    if (erased
        && named.reach() == ErasureReach.EVENT
        && ErasureReach.stored(host.store(), named.ref()) != ErasureReach.EVENT) {
      headers.add(named);
    }
    return !header.hasBody() && !erased && headers.add(named);
  }

  /**
   * Decides for each erased entry what stands for its copy here. A copy with a body is left to
   * {@link ErasureMatcher}. One that has only its header is added to {@link #headers}. If no header
   * is found, the copy was cut or has never arrived. The two look alike, so a scoped erasure is
   * written in both cases, if any row may have outlived its body.
   */
  private void findCopies(List<EntryErasure> erasures, Set<String> patterns) {
    List<EntryErasure> named =
        erasures.stream().filter(one -> ExpiredCopies.canFind(source, one)).toList();
    Set<Hash> identities =
        named.stream().map(one -> Wire.hash(one.getSubject())).collect(Collectors.toSet());
    Map<Optional<Hash>, List<Entry>> copiesByIdentity =
        new Search(host)
            .withIdentities(identities, patterns)
            .collect(Collectors.groupingBy(one -> Optional.ofNullable(one.header().identity())));
    for (EntryErasure one : named) {
      Hash identity = Wire.hash(one.getSubject());
      ExpiredCopies copies =
          new ExpiredCopies(
              source, one, copiesByIdentity.getOrDefault(Optional.of(identity), List.of()));
      if (copies.hasBody()) {
        continue;
      }
      Entry header = copies.header(scopedRecordOf(one)).orElse(null);
      if (header == null) {
        // The entry may be an unsent repeat of an event that is here. For example, a shop is
        // restored, forgets a sale, records it again, and erases it before sending it. Only the
        // erased header of the first copy then leads to the sale's corrections.
        List<Entry> repeated = copies.erasedPredecessors(host.identityRetention());
        repeated.forEach(first -> addHeader(first, one));
        // Any other earlier copy without a body may or may not be of the same event.
        if (source.isSite()
            && one.getReach() == Reach.EVENT
            && !repeated.containsAll(copies.possiblePredecessors())) {
          findDoubtful(one, patterns);
        }
      }
      if (header == null && mayHaveRowsWithoutBodies(host)) {
        addScoped(
            identity,
            one.getStream(),
            List.of(),
            copies.scope(host.now()),
            source.isSite() ? one : null);
      } else if (header != null && addHeader(header, one) && one.hasCopies() && source.isSite()) {
        // Other sites erase their copies when they get the header's erasure. But an expired header
        // has no content hash, by which they would find the duplicates. The site's request has that
        // hash (hasCopies), so it is forwarded too.
        addForForwarding(one);
      }
    }
  }

  /**
   * Finds the last correction of an earlier event with the erased entry's id. A header cannot tell
   * whether the entry has repeated that event or reused its id, so an administrator must decide.
   */
  private void findDoubtful(EntryErasure erasure, Set<String> patterns) {
    String stream = erasure.getStream();
    Hash there = Correction.identityOf(Wire.hash(erasure.getWritten().getSubject())).hash(stream);
    Set<Hash> identities =
        Set.of(
            Correction.identityOf(Wire.hash(erasure.getSubject())).hash(stream),
            Originals.identity(source.name(), there).hash(stream));
    long written = erasure.getWritten().getTime();
    new Search(host)
        .withIdentities(identities, patterns)
        .filter(Entry::hasBody)
        .filter(one -> Correction.in(one).filter(event -> event.appended() < written).isPresent())
        .max(Comparator.comparingLong(Entry::timestamp))
        .ifPresent(one -> doubtful.add(one.origin() + "/" + one.sequence()));
  }

  /**
   * The scoped erasure that an earlier application of this request has written, or null. The list
   * built here must have the form that {@link #request} returns.
   */
  private @Nullable ErasureCell scopedRecordOf(EntryErasure erasure) {
    List<?> request =
        List.of(
            Wire.hash(erasure.getSubject()),
            erasure.getStream(),
            List.of(source.name(), erasure.getWritten().getTime()));
    return host.removals().erasures().all().stream()
        .filter(one -> one.scope() != null && request(one).equals(request))
        .min(Comparator.comparingLong(ErasureCell::timestamp))
        .orElse(null);
  }

  /** Adds a record that takes nothing here, and only carries an erasure to the other sites. */
  private void addForForwarding(EntryErasure erasure) {
    if (hasExpiries(host, List.of(erasure.getStream()))) {
      Provenance.Scope emptySpan = new Provenance.Scope(source.name(), true, 0, 0, 0);
      addScoped(Wire.hash(erasure.getDigest()), erasure.getStream(), List.of(), emptySpan, erasure);
    }
  }

  /**
   * A row here says only that its entry came from headquarters, so another site's erasure cannot
   * find it. This record takes no row, but lets the sinks warn of that.
   */
  private void addWarning(Relayed erasure) {
    if (erasure.hasKey()) {
      KeyErasure key = erasure.getKey();
      addKey(key, new Provenance.Scope(erasure.getSite(), false, key.getTime(), 0, host.now()));
    } else if (erasure.hasEntry()) {
      EntryErasure entry = erasure.getEntry();
      Provenance.Scope emptySpan = new Provenance.Scope(erasure.getSite(), true, 0, 0, 0);
      addScoped(Wire.hash(entry.getDigest()), entry.getStream(), List.of(), emptySpan, null);
    }
  }

  /**
   * Adds the scoped erasure of a site's key. Its span ends no later than now, even if the site's
   * clock is ahead, because what the site wrote after the erasure has yet to arrive.
   */
  private void addKey(KeyErasure erasure) {
    long time = Math.max(0, erasure.getTime());
    long to = Math.max(0, Math.min(host.now(), time - source.skew()));
    addKey(erasure, new Provenance.Scope(source.name(), false, time, 0, to));
  }

  private void addKey(KeyErasure erasure, Provenance.Scope scope) {
    addScoped(
        Wire.hash(erasure.getKeyHash()),
        erasure.getStream().isEmpty() ? null : erasure.getStream(),
        erasure.getExceptList(),
        scope,
        null);
  }

  private void addScoped(
      Hash target,
      @Nullable String stream,
      List<String> except,
      Provenance.Scope scope,
      @Nullable EntryErasure relayed) {
    pendingErasures.add(
        new PendingErasure(
            (stamp, locks) ->
                new ErasureCell(
                    stamp, reason, by, target, stream, union(except, locks), null, 0, false, scope),
            relayed));
  }

  private static List<String> union(Collection<String> some, Collection<String> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
  }

  /**
   * At a site: handles the own entry whose copy headquarters has erased, if its body is gone. If
   * even its header is cut, a record names it by place and digest, which finds its rows.
   */
  private void findOriginal(EntryErasure erasure) {
    Origin origin = Origin.parse(erasure.getOriginal().getOrigin());
    EntryRef ref = new EntryRef(origin, erasure.getOriginal().getVersion());
    Hash digest = Wire.hash(erasure.getOriginalDigest());
    Optional<Entry> header = host.log().entry(ref, EntryFilter.ALL);
    header
        .filter(one -> one.digest().equals(digest))
        .ifPresent(original -> addHeader(original, erasure));
    if (header.isEmpty()
        && mayHaveRowsWithoutBodies(host)
        && ref.isCoveredBy(host.state().cuts())) {
      pendingErasures.add(
          new PendingErasure(
              (stamp, locks) -> new ErasureCell(stamp, reason, by, digest, null, locks, ref),
              null));
    }
  }

  /** Writes the erasures for which the log has no entry to name, and waits for that. */
  void commit() {
    if (!pendingErasures.isEmpty() || !doubtful.isEmpty()) {
      host.apply(this::stage);
    }
  }

  private void stage(WriteBatch batch) {
    doubtful.forEach(one -> IncompleteSearches.add(batch, host.now(), Cause.REPEAT, one));
    List<String> locks =
        union(CellKinds.locks(host.store(), batch.changes().put()).locks(), List.of());
    for (PendingErasure pending : pendingErasures) {
      // This record has a dummy stamp, and only serves to look for an earlier one of the request.
      ErasureCell next = pending.factory().at(new Stamp(batch.current(), 1, 0), locks);
      if (batch.named(ErasureCell.KIND, next.name()).stream()
          .noneMatch(one -> request(one).equals(request(next)))) {
        batch.write(stamp -> pending.factory().at(stamp, locks));
        Optional.ofNullable(pending.relayed())
            .ifPresent(entry -> RelaySender.storeRequest(batch, next, entry));
      }
    }
  }

  /** Identifies the sender's request, however often it is applied. */
  private static List<?> request(ErasureCell erasure) {
    Provenance.Scope scope = erasure.scope();
    return List.of(
        erasure.target(),
        Objects.toString(erasure.stream(), ""),
        scope == null ? List.of() : List.of(scope.site(), scope.time()));
  }
}
