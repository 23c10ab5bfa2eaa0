package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.node.link.Link;
import io.parley.node.site.Hub;
import io.parley.node.site.Sites;
import io.parley.node.transfer.Host;
import io.parley.replica.Changes;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.Provenance;
import io.parley.site.exchange.ErasureRepeat;
import io.parley.site.exchange.ErasureSender;
import io.parley.site.exchange.LateCopies;
import io.parley.site.exchange.Received;
import io.parley.site.exchange.RegisterIndex;
import io.parley.site.exchange.Senders;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A node's part in links: as headquarters, or as a site. It has no thread of its own. */
@NullMarked
public final class Transfers {
  private final Host host;
  private final RegisterIndex registers;
  private final Senders senders;
  private final Sites sites;
  private final Hub hub;
  private final @Nullable Link link;

  /**
   * @param workers serve the sites' requests
   * @param parts null unless the node is part of a site
   */
  public Transfers(
      Host host, RandomGenerator random, Executor workers, Link.@Nullable Parts parts) {
    ErasureSender erasures = new ErasureSender(host);
    this.host = host;
    this.registers = new RegisterIndex(host);
    this.senders = new Senders(host);
    this.sites = new Sites(host, erasures, senders, random);
    this.hub = new Hub(sites, registers, workers);
    this.link = parts == null ? null : new Link(host, erasures, registers, parts);
    host.data()
        .retention()
        .describeWith(
            entry ->
                sites.isEmpty() && !Link.hasRules(host)
                    ? batch -> {}
                    : erasures.describing(entry, isSent(entry.stream())));
    if (link != null) {
      host.data().registers().guardWith(link::requireOwn);
      host.data().corrections().guardWith(link::requireCorrectable);
    }
  }

  private boolean isSent(String stream) {
    return sites.sends(stream) || Link.sends(host, stream);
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

  /** The other end of a link that has sent a log beyond its first {@code size} entries. */
  public Optional<String> senderBeyond(Origin origin, long size) {
    return senders.beyond(origin, size);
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
    new ErasureRepeat(host).request(sites::knownNames);
    if (link != null) {
      link.supervise();
    }
  }

  /** Whether no copy that has escaped an erasure is left. It may wait for commits. */
  public boolean eraseLateCopies(ErasureCell erasure) {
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
