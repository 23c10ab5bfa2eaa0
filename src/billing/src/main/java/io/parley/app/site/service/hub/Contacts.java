package io.parley.app.site.service.hub;

import io.parley.app.site.LinkException;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Contact;
import io.parley.app.site.proto.ContactList;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.Report;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.SharedRecords;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks at headquarters when each site last called, and what it reported. A site may call any
 * node, so each node stores its contacts for its peers. It writes them in shards of many sites, and
 * seldom while nothing changes, so an idle site causes almost no writes. Thread-safe.
 */
final class Contacts {
  private static final int SHARDS = 8;
  private static final int MAX_MESSAGE_CHARS = 300;
  private static final int MAX_REPORT_BYTES = 8192;
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);

  /** The longest time for which this node keeps a contact from its peers. */
  private static final long SHARE_DELAY = 30 * SECOND;

  /** The shorter delay for a contact that changes the site's status. */
  private static final long SHARE_CHANGE_DELAY = 2 * SECOND;

  /** A site that has not called for this long counts as offline. A site calls every 15 s. */
  private static final long SILENCE = 40 * SECOND;

  /** A site's last contact with any node. */
  record Last(Contact contact, @Nullable String node, boolean connected) {}

  private final Host host;
  private final Map<String, Contact> heardHere = new ConcurrentHashMap<>();

  /** By shard, when it is to be written. */
  private final Map<Integer, Long> due = new ConcurrentHashMap<>();

  Contacts(Host host) {
    this.host = host;
  }

  private static int shard(String site) {
    return Math.floorMod(site.hashCode(), SHARDS);
  }

  private static String record(String node, int shard) {
    return "contacts/" + node + "/" + shard;
  }

  /** Records a site's call in memory, and schedules the write that tells the other nodes. */
  void heard(String site, Report said) {
    Report.Builder report = said.toBuilder();
    String message = said.getFailure().getMessage();
    if (message.codePointCount(0, message.length()) > MAX_MESSAGE_CHARS) {
      report
          .getFailureBuilder()
          .setMessage(message.substring(0, message.offsetByCodePoints(0, MAX_MESSAGE_CHARS)) + "…");
    }
    if (report.build().getSerializedSize() > MAX_REPORT_BYTES) {
      throw new LinkException(
          LinkException.INVALID,
          "report: got more than %d bytes, want fewer".formatted(MAX_REPORT_BYTES));
    }
    // Parsing refuses a malformed cursor before it is stored.
    var _ = Wire.vector(said.getErased().getCursorList());
    Contact here = heardHere.get(site);
    long now = host.now();
    boolean returned = here == null || now - here.getTime() > SILENCE;
    Report before = here == null || returned ? last(site).contact().getReport() : here.getReport();
    // A site omits its finished erasures while others are under way, so its last word stays.
    if (!said.hasErased()) {
      report.setErased(before.getErased()).setErasedRelayed(before.getErasedRelayed());
    }
    Report next = report.build();
    heardHere.put(site, Contact.newBuilder().setSite(site).setTime(now).setReport(next).build());
    boolean changed =
        (returned && !isShared(site, now))
            || next.getPaused() != before.getPaused()
            || !next.getFailure().getType().equals(before.getFailure().getType())
            || !refused(next).equals(refused(before))
            || !next.getErased().equals(before.getErased());
    // A closing at any node must be able to warn of a loss.
    long delay =
        !next.getLost().equals(before.getLost()) ? 0 : changed ? SHARE_CHANGE_DELAY : SHARE_DELAY;
    due.merge(shard(site), now + delay, Math::min);
  }

  /** The report of a site's latest loss. It reads only what is shared, so all nodes agree. */
  Optional<Report> withLoss(String site) {
    return nodes().stream()
        .flatMap(node -> stored(node, site).stream())
        .map(Contact::getReport)
        .filter(Report::hasLost)
        .max(Comparator.comparingLong(report -> report.getLost().getTime()));
  }

  /** The entry that stops a site's link. */
  static Optional<EntryName> refused(Report report) {
    return RefusedEntry.in(report.getFailure().getMessage());
  }

  /** Whether the peers already take the site for connected. */
  private boolean isShared(String site, long now) {
    return nodes().stream()
        .anyMatch(
            node ->
                stored(node, site).filter(one -> now - one.getTime() < SHARE_DELAY).isPresent());
  }

  private Set<String> nodes() {
    Set<String> nodes = new TreeSet<>();
    host.state().states().forEach((origin, state) -> nodes.add(origin.node()));
    return nodes;
  }

  private Stream<Contact> stored(String node, int shard) {
    return host.records().get(record(node, shard), ContactList.parser()).all().stream()
        .flatMap(list -> list.getContactsList().stream());
  }

  private Optional<Contact> stored(String node, String site) {
    Contact sought = Contact.newBuilder().setSite(site).build();
    Contact latest = null;
    // Each list is sorted by site.
    for (ContactList list :
        host.records().get(record(node, shard(site)), ContactList.parser()).all()) {
      int at =
          Collections.binarySearch(
              list.getContactsList(), sought, Comparator.comparing(Contact::getSite));
      latest = at < 0 ? latest : list.getContacts(at);
    }
    return Optional.ofNullable(latest);
  }

  /** How far a site's clock is behind, as it last told this node or else any other. */
  long behind(String site) {
    Contact here = heardHere.get(site);
    boolean recent = here != null && host.now() - here.getTime() <= SILENCE;
    return Math.max(
        0, -(here != null && recent ? here : last(site).contact()).getReport().getSkew());
  }

  /** A site's latest contact with any node. Its node is null if the site has never called. */
  Last last(String site) {
    Contact latest = heardHere.getOrDefault(site, Contact.getDefaultInstance());
    String heard = heardHere.containsKey(site) ? host.self() : null;
    Set<String> nodes = nodes();
    for (String node : nodes) {
      Contact there = stored(node, site).orElse(latest);
      if (there.getTime() > latest.getTime()) {
        latest = there;
        heard = node;
      }
    }
    // Another node may have had a later call, and not have told this one yet.
    long timeout = SILENCE + (nodes.size() > 1 ? SHARE_DELAY : 0);
    return new Last(latest, heard, heard != null && host.now() - latest.getTime() <= timeout);
  }

  /** Writes what is due, without waiting. A write that fails is made up for by the next. */
  void share(Predicate<String> exists) {
    long now = host.now();
    for (Map.Entry<Integer, Long> one : new TreeMap<>(due).entrySet()) {
      int shard = one.getKey();
      // The shard is not due yet. If it is due further ahead than any delay, the clock has gone
      // back, and it is written now.
      if (now < one.getValue() && now >= one.getValue() - SHARE_DELAY) {
        continue;
      }
      due.remove(shard);
      heardHere.keySet().removeIf(exists.negate());
      SortedMap<String, Contact> all = new TreeMap<>();
      stored(host.self(), shard).forEach(old -> all.put(old.getSite(), old));
      all.putAll(heardHere);
      all.keySet().removeIf(site -> shard(site) != shard || !exists.test(site));
      ContactList list = ContactList.newBuilder().addAllContacts(all.values()).build();
      var _ =
          host.submit(
              Host.atomic(
                  batch -> SharedRecords.write(batch, record(host.self(), shard), list),
                  list.getSerializedSize()));
    }
  }
}
