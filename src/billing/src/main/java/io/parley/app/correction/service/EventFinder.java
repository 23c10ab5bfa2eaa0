package io.parley.app.correction.service;

import io.parley.app.correction.service.Outcome.State;
import io.parley.entry.CorrectionBody.Place;
import io.parley.merkle.Hash;
import io.parley.node.retention.EventVersions;
import io.parley.node.retention.StoredHeaders;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the events that one request names, with all their copies and corrections. It may read the
 * archive.
 *
 * <p>Everything is found by identity. An event's <b>subject</b> is the hash of its id, or of its
 * place if it has none, and its corrections have an identity that is derived from the subject. A
 * site link gives each copy a new identity, derived from the site's name. So this class computes
 * every identity under which a version may be stored, and has {@link KnownEntries} look them up. A
 * node forgets the identities of old, archived entries. For those it scans the archive's headers up
 * to a limit, and is not {@linkplain #isComplete complete} if it reaches that.
 *
 * <p>Use {@link #find} for the names in a request to correct, {@link #versionsOf} for an erasure,
 * and {@link #eventsOf} for the entries that a consumer has read.
 */
final class EventFinder {
  private final Store store;
  private final WholeLog log;
  private final ReplicaState state;
  private final String stream;
  private final KnownEntries known;
  private boolean complete = true;
  private boolean erases;

  EventFinder(Store store, WholeLog log, ReplicaState state, String stream, KnownEntries known) {
    this.store = store;
    this.log = log;
    this.state = state;
    this.stream = stream;
    this.known = known;
  }

  /** False if the archive may have corrections that were not found. */
  boolean isComplete() {
    return complete;
  }

  /**
   * The events that fit the name in each change.
   *
   * @param sites the names of the sites that may have sent entries
   * @param thorough whether a change's unknown identity is worth a search in the archive
   */
  List<List<Event>> find(List<Change> changes, List<String> sites, Predicate<Change> thorough) {
    List<EventName> names = changes.stream().map(Change::event).toList();
    Map<EventName, Version> inRuns = readRuns(names);
    List<Optional<Version>> byPlace =
        names.stream()
            .map(name -> Optional.ofNullable(inRuns.get(name)).or(() -> readIfByPlace(name)))
            .toList();
    List<EventName.ByIdentity> unfound =
        names.stream()
            .filter(EventName.ByIdentity.class::isInstance)
            .map(EventName.ByIdentity.class::cast)
            .toList();
    // Search the cheapest way first, and each further way only for the names that are left: as the
    // name says, then under each site, then in the archive's headers.
    known.lookUp(identitiesAtSites(unfound, List.of()));
    unfound = unfound.stream().filter(name -> versions(name, List.of()).isEmpty()).toList();
    for (String site : sites) {
      known.lookUp(identitiesAtSites(unfound, List.of(site)));
    }
    Set<Hash> archived = new HashSet<>();
    for (Change change : state.cuts().size() == 0 ? List.<Change>of() : changes) {
      if (change.event() instanceof EventName.ByIdentity name
          && versions(name, sites).isEmpty()
          && thorough.test(change)) {
        archived.addAll(identitiesAtSites(List.of(name), sites));
      }
    }
    if (!archived.isEmpty()) {
      // An event that this search misses is reported as unknown.
      var _ = known.scan(archived, 0, state.cuts());
    }
    List<List<Version>> found = new ArrayList<>();
    for (EventName name : names) {
      found.add(
          name instanceof EventName.ByIdentity byIdentity
              ? versions(byIdentity, sites)
              : byPlace.get(found.size()).stream().toList());
    }
    readRelated(found.stream().flatMap(List::stream).toList(), true);
    return found.stream().map(this::events).toList();
  }

  /**
   * Reads the entries that are named by consecutive places. Finding a place takes several queries,
   * so only the first of each run is searched for.
   */
  private Map<EventName, Version> readRuns(List<EventName> names) {
    List<EventName.ByPlace> places =
        names.stream()
            .filter(EventName.ByPlace.class::isInstance)
            .map(EventName.ByPlace.class::cast)
            .toList();
    Map<EventName, Version> found = new HashMap<>();
    for (List<EventName.ByPlace> run :
        Runs.among(places, EventName.ByPlace::origin, EventName.ByPlace::sequence)) {
      OriginState its = state.of(run.get(0).origin());
      new StoredHeaders(store)
          .at(its, run.get(0).sequence()).stream()
              .flatMap(
                  first -> known.readRun(EntryRef.of(first), its.version(), run.size()).stream())
              .forEach(
                  one ->
                      found.put(new EventName.ByPlace(its.origin(), one.header().sequence()), one));
    }
    return found;
  }

  private Optional<Version> readAt(Place place) {
    return state.origins().keySet().stream()
        .filter(origin -> origin.toString().equals(place.origin()))
        .findFirst()
        .flatMap(origin -> readIfByPlace(new EventName.ByPlace(origin, place.sequence())));
  }

  private Optional<Version> readIfByPlace(EventName name) {
    if (!(name instanceof EventName.ByPlace place)) {
      return Optional.empty();
    }
    return new StoredHeaders(store)
        .at(state.of(place.origin()), place.sequence())
        .or(() -> log.cutHeader(place.origin(), place.sequence()))
        .map(known::read);
  }

  /** The identities of these names, and for those that allow any site, theirs at these sites. */
  private Set<Hash> identitiesAtSites(List<EventName.ByIdentity> names, List<String> sites) {
    Set<Hash> all = new HashSet<>();
    for (EventName.ByIdentity name : names) {
      all.addAll(identities(name));
      sites.stream().filter(site -> name.orAnySite()).forEach(site -> all.addAll(sent(name, site)));
    }
    return all;
  }

  /** The identities of the event and of its corrections, which may outlive it. */
  private List<Hash> identities(EventName.ByIdentity name) {
    Hash own = name.identity().hash(stream);
    return name.site() == null
        ? List.of(own, Version.correctionsOf(own, stream))
        : sent(name, name.site());
  }

  /**
   * The identities that a site's event has here: that of its copy, of this cluster's corrections of
   * it, and of the copies of the site's own corrections.
   */
  private List<Hash> sent(EventName.ByIdentity name, String site) {
    Hash there = name.identity().hash(stream);
    Hash here = Originals.identity(site, there).hash(stream);
    return List.of(
        here,
        Version.correctionsOf(here, stream),
        Originals.identity(site, Version.correctionsOf(there, stream)).hash(stream));
  }

  /** The versions read so far for a name. Those of sites count only if the name finds no others. */
  private List<Version> versions(EventName.ByIdentity name, List<String> sites) {
    List<Version> own = known.with(identities(name));
    return own.isEmpty() ? known.with(identitiesAtSites(List.of(name), sites)) : own;
  }

  /**
   * Reads all originals and corrections of these entries' events into {@link #known}.
   *
   * <p>The originals come first, because they tell under which identities to look for corrections.
   * For example, headquarters has a sale from the site berlin. Its own corrections have an identity
   * that follows from the subject, but those that berlin has sent have one that only the sale's
   * body leads to. Each of the two steps asks the indexes first, and then scans for what they
   * forgot.
   *
   * @param mayScan whether the archive's headers may be scanned
   */
  private void readRelated(List<Version> named, boolean mayScan) {
    Set<Hash> subjects = readOriginals(named, mayScan);
    readCorrections(Stream.concat(named.stream(), known.with(subjects).stream()).toList(), mayScan);
  }

  /** Reads the originals of these entries' events, and returns the events' subjects. */
  private Set<Hash> readOriginals(List<Version> named, boolean mayScan) {
    Set<Hash> subjects = new HashSet<>();
    named.forEach(one -> subjects.add(one.event().subject()));
    known.lookUp(subjects);
    for (Version version : named) {
      // A correction names the place of its original, so that can be read even if the node has
      // forgotten its id. The range's lower bound is exclusive.
      EntryRef original = version.event().original();
      if (version.isCorrection()
          && original != null
          && !known.has(original)
          && original.isCoveredBy(state.version())) {
        log.index()
            .headers(
                EntryFilter.ALL, original.origin(), original.version() - 1, original.version(), 1)
            .forEach(known::read);
      }
    }
    // A site's correction does not say where its original is in this cluster. If the look-up has
    // not found that, the node may have forgotten its id. It cannot have arrived before the site
    // appended it, so the scan starts then, less an hour in case the site's clock is ahead.
    named.stream()
        .filter(one -> mayScan && lacksOriginal(one))
        .mapToLong(one -> Math.max(0, one.event().appended() - TimeUnit.HOURS.toMicros(1)))
        .min()
        .ifPresent(from -> complete &= known.scan(subjects, from, state.cuts()));
    return subjects;
  }

  /** An erasure also needs the copies that have outlived an expired original in the archive. */
  private boolean lacksOriginal(Version version) {
    Stream<Version> originals =
        known.with(List.of(version.event().subject())).stream().filter(version::isOfEventOf);
    return (erases && version.isCorrection())
        ? originals.allMatch(one -> one.state() == State.EXPIRED)
        : version.event().original() == null && originals.findAny().isEmpty();
  }

  private void readCorrections(List<Version> related, boolean mayScan) {
    Set<Hash> corrections = new HashSet<>();
    related.forEach(one -> corrections.addAll(one.corrections()));
    known.lookUp(corrections);
    // The node forgets the identities of cut entries oldest first. If it still lists a sale of
    // January, it also lists the sale's correction of February, and the look-up has found that. If
    // the sale is cut and no longer listed, the correction may not be either, so scan from January.
    related.stream()
        .map(Version::header)
        .filter(
            header ->
                mayScan && EntryRef.of(header).isCoveredBy(state.cuts()) && !known.isListed(header))
        .mapToLong(Entry::timestamp)
        .min()
        .ifPresent(from -> complete &= known.scan(corrections, from, state.cuts()));
  }

  /**
   * The versions of each entry's event, for an erasure.
   *
   * @param mayScan whether the archive's headers may be scanned for forgotten identities
   */
  List<EventVersions> versionsOf(List<Entry> headers, boolean mayScan) {
    erases = true;
    List<Version> named =
        headers.stream().map(header -> Objects.requireNonNull(known.read(header))).toList();
    readRelated(named, mayScan);
    // Each list begins with the named version. Any others lead to further corrections, so their
    // relatives are read in a second pass.
    List<List<Version>> leads = named.stream().map(this::withReplaced).toList();
    List<Version> all = leads.stream().flatMap(List::stream).toList();
    if (all.size() > named.size()) {
      readRelated(all, mayScan);
    }
    if (mayScan) {
      scanOtherOrigins(all);
    }
    return leads.stream().map(some -> Event.versionsOf(some.get(0), related(some))).toList();
  }

  /**
   * A version, followed by the earlier corrections that no lookup by identity has found, but that
   * later ones name as replaced.
   *
   * <p>For example, the site berlin corrects a sale, and headquarters then corrects it again. Once
   * the sale's body is erased, the identity of berlin's correction cannot be derived any more. But
   * the second correction names its place, and so the erasure still finds it.
   */
  private List<Version> withReplaced(Version named) {
    List<Version> related = related(List.of(named));
    Stream<Version> replaced =
        related.stream()
            .flatMap(one -> Stream.ofNullable(one.follows()))
            .flatMap(place -> readAt(place).stream())
            .filter(one -> one.event().subject().equals(named.event().subject()))
            .filter(one -> !related.contains(one));
    return Stream.concat(Stream.of(named), replaced).toList();
  }

  /**
   * Scans the archive for corrections of entries that are not cut yet. Each origin has its own cut.
   * So the database can still have an old entry of n1, while the later correction that n2 wrote is
   * cut and its identity forgotten. That is usual for the last entries of an origin that has ended.
   */
  private void scanOtherOrigins(List<Version> named) {
    long latestCut = new StoredHeaders(store).latestCut(state);
    if (latestCut == 0) {
      return;
    }
    List<Version> related = related(named);
    Set<Hash> corrections = new HashSet<>();
    related.forEach(one -> corrections.addAll(one.corrections()));
    related.stream()
        .map(Version::header)
        .filter(one -> one.timestamp() < latestCut && !EntryRef.of(one).isCoveredBy(state.cuts()))
        .mapToLong(Entry::timestamp)
        .min()
        .ifPresent(from -> complete &= known.scan(corrections, from, state.cuts()));
  }

  /** The event of each entry, for a consumer. */
  Map<Version, Event> eventsOf(List<Entry> entries) {
    List<Version> named =
        entries.stream().map(entry -> Objects.requireNonNull(known.add(entry))).distinct().toList();
    readRelated(named, true);
    return named.stream().collect(Collectors.toMap(one -> one, one -> events(List.of(one)).get(0)));
  }

  /** The events that these versions belong to, without others that have only reused their id. */
  private List<Event> events(List<Version> named) {
    return Event.among(related(named)).stream()
        .filter(event -> event.all().anyMatch(named::contains))
        .toList();
  }

  /**
   * All versions read so far that share a subject with these, or are corrections of such a version.
   * It reads nothing new; see {@link #readRelated}.
   */
  private List<Version> related(List<Version> named) {
    Set<Hash> identities = new HashSet<>();
    named.forEach(one -> identities.add(one.event().subject()));
    Stream.concat(named.stream(), known.with(identities).stream())
        .toList()
        .forEach(one -> identities.addAll(one.corrections()));
    return known.with(identities);
  }
}
