package io.parley.app.site.service;

import io.parley.app.correction.service.CorrectionService;
import io.parley.app.site.service.hub.Hub;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.transfer.ErasureSender;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.LateCopies;
import io.parley.app.site.service.transfer.LinkUpgrade;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.RegisterIndex;
import io.parley.app.site.service.transfer.Senders;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.app.site.service.transfer.SiteFeedback;
import io.parley.app.view.service.Views;
import io.parley.crdt.Origin;
import io.parley.head.PublicKeys;
import io.parley.node.Platform;
import io.parley.node.state.WholeLog;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.tlog.VerifierKey;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wires up a node's part in site links. A <b>site</b> is a separate cluster that exchanges chosen
 * data with its <b>headquarters</b>. Every node has a {@link Hub} that serves sites, and a node of
 * a site also has a {@link Link}. This class has no thread of its own: {@link TransferTask} drives
 * it.
 */
public final class Transfers {
  private final Host host;
  private final RegisterIndex registers;
  private final Senders senders;
  private final Sites sites;
  private final Hub hub;
  private final @Nullable Link link;

  public Transfers(Platform node, Views views, CorrectionService corrections, LinkPorts ports) {
    WholeLog log = node.data().wholeLog();
    this.host =
        new Host(
            views,
            node.writer(),
            node.store(),
            node.data(),
            new SharedRecords(node.store(), log.local()::generation),
            ports.heads(),
            log.tiles(node.storage().tiles()),
            node.minNodes(),
            node.time(),
            node.storage().registerNames());
    Link.Parts parts = ports.link();
    ErasureSender erasures = new ErasureSender(host);
    this.registers = new RegisterIndex(host);
    this.senders = new Senders(host);
    this.sites = new Sites(host, erasures, senders, ports.random());
    this.hub = new Hub(sites, registers, ports.workers());
    this.link =
        parts == null
            ? null
            : new Link(host, erasures, registers, senders, parts, () -> node.storage().restored());
    host.data()
        .retention()
        .describeWith(
            entry ->
                sites.isEmpty() && !Link.hasRules(host) && !mayHaveForgottenRules()
                    ? batch -> {}
                    : erasures.describing(entry, isSent(entry.stream())));
    corrections.countForSitesWith(SiteFeedback::countCorrections);
    if (link != null) {
      // At a site, local writes must not contradict the data or the rules of headquarters.
      host.data().registers().guardWith(link.guard()::requireOwn);

      corrections.guardWith(link.guard()::requireCorrectable, link::forgottenUntil);
      corrections.warnOfLossWith(link::lostUntil);
    }
  }

  /** Whether another cluster may have copies of a stream's entries. */
  private boolean isSent(String stream) {
    return sites.sends(stream) || Link.sends(host, stream) || mayHaveForgottenRules();
  }

  /**
   * Whether this site may have sent streams that it no longer knows of. A site's backup can be
   * older than the rules under which it has sent entries, so a site that was restored, or has no
   * rules, treats every stream as sent.
   */
  private boolean mayHaveForgottenRules() {
    return link != null && (!Link.hasRules(host) || link.restored() > 0);
  }

  public Sites sites() {
    return sites;
  }

  public Hub hub() {
    return hub;
  }

  /** Empty unless the node is part of a site. */
  public Optional<Link> link() {
    return Optional.ofNullable(link);
  }

  /** See {@link io.parley.retention.internal.StatementHolds#sites}. */
  Function<Entry, List<String>> lacking(String stream) {
    return link == null ? hub.lacking(stream) : link.lacking(stream);
  }

  /** The other end of a link that has sent a log beyond its first {@code size} entries. */
  public Optional<String> senderBeyond(Origin origin, long size) {
    return senders.beyond(origin, size);
  }

  /**
   * The other end of a link that may have sent a log's entries from another log, as after a fork.
   * Only an entry's own node writes it again, so that other log has the same node name.
   *
   * @param keys of the node that has exported the log
   */
  public Optional<String> rewritingSender(Origin origin, List<PublicKeys> keys) {
    return senders.ofOtherLogs(origin).stream()
        .filter(name -> mayBeOf(name, origin, keys))
        .findFirst();
  }

  /**
   * Whether a log may be a sender's. Its node's name does not tell, because clusters share names.
   */
  private boolean mayBeOf(String sender, Origin origin, List<PublicKeys> keys) {
    if (senders.of(origin).contains(sender)) {
      return true;
    }
    // A site does not pin the keys of its headquarters, so it can only rule out its own nodes.
    if (sender.equals(Provenance.HQ)) {
      return !origin.node().equals(host.self()) && !host.reports().isPeer(origin.node());
    }
    // If the site has no key under the exporter's name, that node may be one that has sent nothing.
    List<VerifierKey> pinned =
        sites.keysOf(List.of(sender)).getOrDefault(sender, List.of()).stream()
            .map(VerifierKey::parse)
            .filter(key -> keys.stream().anyMatch(one -> one.log().name().equals(key.name())))
            .toList();
    return pinned.isEmpty()
        ? Collections.disjoint(keys, host.heads().get().keys())
        : keys.stream().anyMatch(one -> pinned.contains(one.log()));
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    host.records().committed(changes);
    senders.committed(changes);
    registers.committed(changes);
    hub.committed(changes);
  }

  /** Call it once a second, from one thread at a time. Without links it costs no query. */
  public void supervise() {
    hub.tick();
    new LinkUpgrade(host, sites.knownNames(), link != null).run();
    if (link != null) {
      link.supervise();
    }
  }

  /** Whether no copy that has escaped an erasure is left. It may wait for commits. */
  public boolean eraseLateCopies(ErasureCell erasure) {
    // Headquarters searches all streams. A site searches only those that have come down to it.
    Set<String> patterns =
        sites.isEmpty()
            ? Received.from(host.records(), Provenance.HQ).position().patterns()
            : Set.of("**");
    return new LateCopies(host).erase(erasure, patterns);
  }

  /** Begins no further request, and ends those that wait. */
  public void stop() {
    hub.stop();
    if (link != null) {
      link.stop();
    }
  }
}
