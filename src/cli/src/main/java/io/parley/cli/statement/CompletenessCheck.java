package io.parley.cli.statement;

import io.parley.app.statement.IdentityBlock;
import io.parley.app.statement.IdentitySet;
import io.parley.app.statement.Manifest;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.view.Correction;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.Remarks;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Bytes;
import io.parley.cli.signer.Signer;
import io.parley.cli.signer.SiteProofs;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that headquarters has left out nothing that its sites have recorded, for {@code
 * --require-complete} and of a full proof. Each site signs {@link Manifest}s, which list its
 * entries, and every listed entry must be found or reported.
 *
 * <p>The check sorts the listed entries and the stored ones by event, and a {@link SiteEvent}
 * compares them. That happens before the view's conditions and periods apply, because the time of
 * an absent entry is unknown. {@link ManifestChains} shows that no manifest is absent, and {@link
 * PeriodRecount} that the statements count what is stored. {@link OutsideEntries} gets what the
 * definition keeps out of the recomputed periods.
 */
final class CompletenessCheck {
  // The kinds of records that are sorted by event: an item of a manifest, an entry of the view's
  // streams, a statement's listing, and an entry of another stream with or without its body.
  private static final int LISTED = 0;
  private static final int STORED = 1;
  private static final int MENTIONED = 2;
  private static final int IN_OTHER_STREAM = 3;
  private static final int GONE_IN_OTHER_STREAM = 4;

  /**
   * The request for {@link #otherStreams} names each one. Beyond this many, it asks for all
   * streams.
   */
  private static final int MAX_STREAMS = 32;

  private final Map<String, ManifestChains> sites = new TreeMap<>();
  private final List<CompletenessReport> reports = new ArrayList<>();

  /** The periods in which sites have something to bill; see {@link #duePeriods}. */
  private final Set<Period> billable = new HashSet<>();

  private final SiteProofs proofs;
  private final ViewDefinition view;
  private final ExternalSort.Section events;
  private final long now;

  /**
   * The streams outside the view that may have a site's entries. It stops growing at one more than
   * {@link #MAX_STREAMS}, which stands for all streams.
   */
  private final Set<String> otherStreams = new TreeSet<>();

  /** The period of each list of identities, which a sorted record names by its index. */
  private final List<Period> mentioning = new ArrayList<>();

  private final SiteEvent.Context context;

  final OutsideEntries outside;

  CompletenessCheck(
      SiteProofs proofs, ViewDefinition view, StatementReads reads, ExternalSort sort, long now) {
    this.outside = new OutsideEntries(view);
    this.context = new SiteEvent.Context(view, sites, reports, reads, outside);
    this.proofs = proofs;
    this.view = view;
    this.events = sort.new Section();
    this.now = now;
    proofs
        .sites()
        .forEach(site -> sites.put(site, new ManifestChains(proofs.hasReplacedKey(site))));
  }

  /** Adds a period, by its last statement. */
  CompletenessReport reportOf(Statement last) {
    CompletenessReport report = new CompletenessReport(last, sites, now);
    reports.add(report);
    outside.recomputes(last.period());
    return report;
  }

  /**
   * Takes the header of each entry, and notes the streams outside the view that may have a site's
   * entries. A copy from a site always has an identity.
   */
  void header(Entry header) {
    if (otherStreams.size() <= MAX_STREAMS && mayBeOtherCopy(header)) {
      otherStreams.add(header.stream());
    }
  }

  private boolean mayBeOtherCopy(Entry header) {
    return header.header().identity() != null
        && !sites.isEmpty()
        && !view.reads(header.stream())
        && !StatementStreams.includes(header.stream())
        && !StatementStreams.holdsNotices(header.stream());
  }

  /** Takes each list of identities of each statement. */
  void add(Period period, IdentityBlock block) {
    mentioning.add(period);
    for (int i = 0; i < block.hashes().length && !sites.isEmpty(); i++) {
      Sighting seen = block.get(i).sighting();
      events.add(
          LoggedRows.groupOf(block.hashes()[i]),
          0,
          new Bytes.Writer()
              .natural(MENTIONED)
              .natural(mentioning.size() - 1)
              .text(block.kind().name())
              .bytes(
                  seen == null ? null : seen.write(ByteBuffer.allocate(Sighting.BYTES)).array()));
    }
  }

  /** Takes each entry of the view's streams. */
  void add(SignedLog.Item item, @Nullable Reading reading, Remarks remarks, Signer signer) {
    Entry entry = item.entry();
    Provenance from = entry.attributes().from();
    Discrepancy unread = null;
    if (reading != null && reading.rejection() != null) {
      unread = Discrepancy.REJECTED;
    } else if (reading == null && remarks.skipped().isPresent()) {
      unread = Discrepancy.SKIPPED;
    }
    noteKeyless(signer);
    if (!StatementStreams.includes(entry.stream()) && !sites.isEmpty()) {
      events.add(
          LoggedRows.groupOf(IdentitySet.hash(ViewRow.eventOf(entry))),
          entry.timestamp(),
          // These are the components of SiteEvent.Stored, in their order.
          new Bytes.Writer()
              .natural(STORED)
              .text(
                  from == null
                      ? ""
                      : SiteEvent.name(entry.stream(), from.origin(), from.sequence(), from.time()))
              .origin(entry.origin())
              .natural(entry.version())
              .natural(entry.header().identity() == null ? 0 : 1)
              .text(signer instanceof Signer.Site site ? site.name() : null)
              .text(item.gap() == null ? null : item.gap().name())
              .bytes(Correction.in(entry).map(Correction::encode).orElse(null))
              .fixed(from == null ? entry.timestamp() : from.time())
              .fixed(from == null ? 0 : Sighting.contentOf(entry))
              .fixed(reading == null ? remarks.skipped().orElse(SiteEvent.NO_TIME) : reading.time())
              .text(unread == null ? null : unread.name()));
    }
  }

  private void noteKeyless(Signer signer) {
    if (signer instanceof Signer.Unknown unknown) {
      outside.addSiteWithoutKey(unknown.site());
    }
  }

  /**
   * Finds the sites' entries in streams that the view does not read. They only raise a doubt about
   * headquarters, so their signatures need not be checked.
   */
  private void readOtherStreams(SignedLog log) {
    Set<String> names = otherStreams.size() > MAX_STREAMS ? Set.of("**") : otherStreams;
    var _ =
        log.read(
            names.stream().map(StreamPattern::new).toList(),
            0,
            log.size(),
            found -> {
              Entry entry = found.entry();
              Provenance from = entry.attributes().from();
              Gap gap = found.gap();
              if (!mayBeOtherCopy(entry)) {
                return;
              }
              long event = IdentitySet.hash(ViewRow.eventOf(entry));
              if (from != null) {
                addInOtherStream(event, from.site(), entry.stream());
              } else if (gap != null) {
                events.add(
                    LoggedRows.groupOf(event),
                    0,
                    new Bytes.Writer()
                        .natural(GONE_IN_OTHER_STREAM)
                        .text(entry.stream())
                        .text(gap.name())
                        .fixed(entry.timestamp()));
              }
            });
  }

  private void addInOtherStream(long event, String site, String stream) {
    events.add(
        LoggedRows.groupOf(event),
        0,
        new Bytes.Writer().natural(IN_OTHER_STREAM).text(site).text(stream));
  }

  /**
   * Reads the manifests, and judges all events. Call it once, after the entries.
   *
   * @param last the view's last statement
   */
  void run(Map<Origin, SignedLog> logs, LoggedRows rows, Summary last) {
    // The source has each log only up to that log's own signed head. So it may have a manifest in
    // n1's log, and still lack the copy of a listed entry at the end of n2's log. Copies are
    // therefore demanded only if the source has all that the last statement has read, and if that
    // statement has read the manifest too or there is only one log.
    boolean hasAllThatWasRead =
        last.logs().stream()
            .allMatch(
                read ->
                    Optional.ofNullable(logs.get(read.origin())).map(SignedLog::size).orElse(0L)
                        >= read.size());
    // No entry that retention has cut from any log is later than this time.
    long cutUntil =
        logs.keySet().stream()
            .map(rows::cut)
            .filter(one -> one.size() > 0)
            .mapToLong(LoggedRows.Cut::latest)
            .max()
            .orElse(0);
    for (SignedLog log : logs.values()) {
      if (!otherStreams.isEmpty()) {
        readOtherStreams(log);
      }
      var _ =
          log.read(
              List.of(new StreamPattern(StatementStreams.MANIFESTS)),
              0,
              log.size(),
              found -> {
                Entry copy = found.entry();
                Signer signer =
                    found.gap() == null ? proofs.signerOf(copy) : new Signer.Headquarters();
                noteKeyless(signer);
                boolean copiesAreDue =
                    hasAllThatWasRead
                        && (logs.size() == 1 || EntryRef.of(copy).isCoveredBy(last.cursor()));
                // In this stream, an entry that is no copy is headquarters' request for manifests.
                if (found.gap() == null && copy.attributes().from() == null) {
                  reports.forEach(report -> report.noteRequest(copy.timestamp()));
                } else if (signer instanceof Signer.Site) {
                  Provenance from = Objects.requireNonNull(copy.attributes().from());
                  // An item's copy must be here, unless the source lags, the copy may be cut, or
                  // the site's own log was imported, after which the link makes no copies.
                  // Subtracting the skew converts the item's time to the clock of headquarters.
                  list(
                      Manifest.in(copy),
                      from,
                      item ->
                          copiesAreDue
                              && item.time() - from.skew() > cutUntil
                              && !logs.containsKey(item.origin()));
                }
              });
    }
    events.forEachGroup("matching manifests", this::judge);
  }

  /**
   * Adds a manifest to its site's chain, and its items to the events.
   *
   * @param certain tells whether the source must have an item's copy, because the copy cannot be
   *     below a cut or beyond a head
   */
  private void list(Manifest manifest, Provenance from, Predicate<Manifest.Item> certain) {
    // A renamed site has one key under two names, so a valid signature does not prove the name. A
    // manifest counts only under the name that the site itself has written into it.
    if (!manifest.site().equals(from.site())) {
      return;
    }
    Objects.requireNonNull(sites.get(from.site())).add(manifest, from, view);
    for (Manifest.Item item : manifest.items()) {
      if (view.reads(item.stream())) {
        events.add(
            LoggedRows.groupOf(item.event()),
            0,
            new Bytes.Writer()
                .natural(LISTED)
                .text(from.site())
                .text(item.stream())
                .origin(item.origin())
                .bytes(item.encode())
                .natural(certain.test(item) ? 1 : 0));
      } else {
        addInOtherStream(item.event(), from.site(), item.stream());
      }
    }
  }

  /** Reads the sorted records of one event, in the layouts that the methods above write. */
  private void judge(Iterable<Bytes.Reader> records) {
    SiteEvent event = new SiteEvent(context);
    List<String> siteAndStream = List.of();
    Map<Gap, String> unattributed = new EnumMap<>(Gap.class);
    for (Bytes.Reader in : records) {
      int kind = in.count();
      switch (kind) {
        case IN_OTHER_STREAM -> siteAndStream = List.of(in.name(), in.name());
        case GONE_IN_OTHER_STREAM -> {
          String stream = in.name();
          Gap gap = Gap.valueOf(in.name());
          long stored = in.fixed();
          // Only a body names its site. Without it, only the manifests can rule the sites out.
          if (!sites.values().stream().allMatch(site -> site.listsAllSent(stream, stored))) {
            unattributed.put(gap, stream);
          }
        }
        case MENTIONED ->
            event.gone.mentions.add(
                new GoneVersions.Mention(
                    mentioning.get(in.count()),
                    IdentityBlock.Kind.valueOf(in.name()),
                    Optional.ofNullable(in.bytes())
                        .map(bytes -> Sighting.read(ByteBuffer.wrap(bytes)))
                        .orElse(null)));
        case LISTED ->
            event.add(
                new SiteEvent.Listed(
                    in.name(),
                    Manifest.Item.decode(in.name(), in.origin(), ByteBuffer.wrap(in.key().bytes())),
                    in.count() == 1));
        default ->
            event.stored.add(
                new SiteEvent.Stored(
                    in.name(),
                    new EntryRef(in.origin(), in.natural()),
                    in.count() == 1,
                    in.text(),
                    Optional.ofNullable(in.text()).map(Gap::valueOf).orElse(null),
                    Optional.ofNullable(in.bytes()).map(Correction::decode).orElse(null),
                    in.fixed(),
                    (int) in.fixed(),
                    in.fixed(),
                    Optional.ofNullable(in.text()).map(Discrepancy::valueOf).orElse(null)));
      }
    }
    // An event outside the view's streams is reported once: under its site if a body or a manifest
    // names one, and otherwise as gone and perhaps a site's.
    if (siteAndStream.isEmpty()) {
      unattributed.forEach(outside::addGoneInStream);
    } else {
      outside.addInStream(siteAndStream.get(0), siteAndStream.get(1));
    }
    event.judge();
    long time = event.billableAt();
    if (time != SiteEvent.NO_TIME && time < now) {
      billable.add(view.periodAt(time));
    }
  }

  /**
   * The periods that have ended, and in which sites have something to bill. Call it after {@link
   * #run}.
   */
  List<Period> duePeriods() {
    return billable.stream().filter(one -> one.end() <= now && !view.excludes(one)).toList();
  }
}
