package io.parley.export;

import io.parley.checkpoint.CheckpointPolicy;
import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.head.PrefixProof;
import io.parley.head.PrunedException;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.Stamp;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that an imported file continues this node's history without a gap or a contradiction.
 * Where both have writes of the same origin, those must be identical. A mismatch throws an {@link
 * ExportException}. Only the node's writer thread may use it.
 */
final class HistoryCheck {
  private final ExportHost host;
  private final ExportCheck file;

  HistoryCheck(ExportHost host, ExportCheck file) {
    this.host = host;
    this.file = file;
  }

  private OriginState stored(Origin origin) {
    return host.replica().state().of(origin);
  }

  /**
   * Checks the file's header, before anything is merged.
   *
   * @param foreign whether to accept a file from an unrelated cluster
   */
  void header(boolean foreign) {
    Frame.Header header = file.header();
    for (Frame.Log log : header.logs()) {
      OriginState here = stored(log.origin());
      if (here.version() < log.after()) {
        throw conflict(
            "there is a gap: the file continues "
                + log.origin()
                + " after version "
                + log.after()
                + ", and this node has version "
                + here.version()
                + "; import the earlier file first, or export after this node's cursor");
      }
      // The roots can be compared now if this node has all of the file's entries of this log.
      // Otherwise the merge compares them.
      if (!log.head().equals(LogHead.UNKNOWN)
          && (log.version() <= here.version() || log.head().size() <= here.log().size())) {
        root(log.origin(), log.head());
      }
      if (log.version() > here.version()) {
        requireNotLinked(log.origin(), here);
        if (log.head().equals(LogHead.UNKNOWN) || log.head().size() > here.log().size()) {
          requireNotRewritten(log.origin(), header);
        }
      }
    }
    if (!foreign && !header.logs().isEmpty() && !isRelated(header) && hasData()) {
      throw conflict(
          "the file of node "
              + header.node()
              + " seems to be from another cluster: this node has other data, and knows none of its origins or keys; foreign=true merges it for good, with its users, retention policies and erasures");
    }
  }

  /** Refuses a log whose further entries have already reached this cluster over a site link. */
  private void requireNotLinked(Origin origin, OriginState here) {
    Optional<String> sender = host.linkedSender(origin, here.log().size());
    if (sender.isPresent()) {
      throw conflict(
          "this cluster has copies of the entries of %s from its link with %s, so the file's would count twice; let the link send the rest"
              .formatted(origin, sender.get()));
    }
  }

  /**
   * Refuses a log whose entries may have reached this cluster from another log of its node. The
   * copies that a link has brought may be cut, or made from copies, so they are not looked up.
   */
  private void requireNotRewritten(Origin origin, Frame.Header header) {
    Optional<String> sender = host.rewritingSender(origin, header.keys());
    if (sender.isPresent()) {
      throw conflict(
          "this cluster's link with %s has brought entries of another log of node %s; a fork or a restamping may have copied the entries of %s there, so the file's could count twice; import the file at %s instead if entries are missing, and let the link send them; if the file is of an unrelated cluster, export it at its node %s"
              .formatted(sender.get(), origin.node(), origin, sender.get(), origin.node()));
    }
  }

  /**
   * Whether the file seems to be from this node's cluster: they share an origin or a signing key,
   * or the file's node is a peer whose key is not known yet, and so cannot be compared.
   */
  private boolean isRelated(Frame.Header header) {
    HeadsState heads = host.heads();
    return header.logs().stream().anyMatch(log -> stored(log.origin()).version() > 0)
        || !Collections.disjoint(header.keys(), heads.keys())
        || (heads.current(header.node()).isEmpty()
            && host.imports().peers().contains(header.node()));
  }

  /**
   * Whether this node has application data. Users, policies and checkpoints do not count, because a
   * new node may have them.
   */
  private boolean hasData() {
    Replica replica = host.replica();
    // The application's values are told from the other cells by the fact that their tombstones can
    // be purged. The policy of checkpoints is stored in registers, which are excluded by name.
    return replica.state().entries() > 0
        || replica.state().origins().values().stream()
            .flatMap(one -> named(one.origin(), 0, one.version()).stream())
            .anyMatch(
                cell ->
                    cell.deletableFrom() != Long.MAX_VALUE
                        && !cell.name().startsWith(CheckpointPolicy.REGISTER));
  }

  private List<NamedCell> named(Origin origin, long after, long upTo) {
    return after >= upTo
        ? List.of()
        : host.replica()
            .store()
            .named(origin, after, upTo, Limits.MAX_PAGE_CELLS, Exporter.PAGE_BYTES);
  }

  /**
   * Checks the part of a delta that is here already. Merging checks the rest.
   *
   * @param archived the cuts whose archived entries this node's archive has too
   */
  void overlap(Delta delta, Set<LogStart> archived) {
    Origin origin = delta.origin();
    OriginState here = stored(origin);
    LogHead head = delta.head();
    LogStart start = delta.start();
    if (start != null
        && dropsEntries(start)
        && start.archived() != null
        && !archived.contains(start)) {
      throw conflict(
          "this node would drop its entries of "
              + origin
              + ", which the exporting node has archived and this node's archive lacks; set parley.archive.url to that archive first");
    }
    if (head != null && delta.to() <= here.version()) {
      root(origin, head);
    }
    Map<Long, Cell> known =
        delta.cells().stream()
            .filter(cell -> cell.version() <= here.version())
            .collect(Collectors.toMap(Cell::version, cell -> cell));
    long upTo = known.isEmpty() ? 0 : Collections.max(known.keySet());
    for (List<NamedCell> ours = named(origin, delta.from(), upTo);
        !ours.isEmpty();
        ours = named(origin, ours.get(ours.size() - 1).version(), upTo)) {
      for (NamedCell cell : ours) {
        // A version that the file omits was replaced there, so the cell is compared with itself.
        if (!Arrays.equals(
            cell.canonical(), known.getOrDefault(cell.version(), cell).canonical())) {
          throw contradiction(origin, "version " + cell.version() + " is another write");
        }
      }
    }
  }

  /**
   * Checks a delta's new entries against the proofs of signed heads.
   *
   * @param proofs of this delta's log, by ascending size
   * @return the size of the log up to which its writer's signature proves the new entries; 0 if
   *     none
   */
  long signed(Delta delta, List<PrefixProof> proofs) {
    Origin origin = delta.origin();
    Frontier log = stored(origin).before(delta).log();
    long first = log.size();
    List<Hash> leaves =
        DeltaCodec.entries(delta).stream()
            .filter(entry -> entry.sequence() >= first)
            .map(Entry::leaf)
            .toList();
    // Each round extends a copy of the stored log with the new entries, up to the size of the next
    // proof, and compares the roots. A proof that ends within the stored log covers nothing new.
    long signed = 0;
    for (PrefixProof proof : proofs) {
      if (proof.size() <= log.size()) {
        continue;
      }
      log =
          log.appendAll(
              leaves.subList(
                  (int) (log.size() - first), (int) Math.min(proof.size() - first, leaves.size())));
      if (!log.root().equals(proof.root())) {
        throw conflict(
            "the entries of "
                + origin
                + " before sequence "
                + proof.size()
                + " contradict the signed head; the file was altered, or this node has another history");
      }
      if (isByWriter(proof.head())) {
        signed = proof.size();
      }
    }
    return signed;
  }

  /**
   * Whether the node that wrote the log has signed this head. The key in the file is trusted only
   * if no signed head of the log is known here, and the log is from an unknown node or from this
   * node's earlier database.
   */
  private boolean isByWriter(Head head) {
    HeadsState known = host.heads();
    boolean unknown =
        known.log(head.origin()).latestByWriter().isEmpty()
            && (head.origin().node().equals(host.replica().state().current().node())
                || known.current(head.origin().node()).isEmpty());
    return unknown ? head.isSignedByWriter() : known.isAuthentic(head);
  }

  /** Requires that the stored log begins with these entries, unless it is cut beyond them. */
  void root(Origin origin, LogHead head) {
    Frontier log = stored(origin).log();
    try {
      if (head.size() > 0
          && !head.root()
              .equals(
                  head.size() >= log.size()
                      ? log.root()
                      : host.tiles().tree(origin, head.size()).root())) {
        throw contradiction(origin, "the first " + head.size() + " entries differ");
      }
    } catch (PrunedException e) {
      // Nothing is left to compare with, and none of these entries is merged.
    }
  }

  /**
   * Checks that the stored and the listed cells can belong to one history, in which versions and
   * timestamps rise together. The list has only stamps, so contents cannot be compared. But if a
   * cloned node has used version 7 for another write, the two stamps of version 7 have different
   * timestamps, and the versions no longer rise strictly when sorted by time.
   */
  void sameWrites(List<NamedCell> ours, Frame.Kept theirs) {
    List<Stamp> both =
        Stream.concat(ours.stream().map(Cell::stamp), theirs.stamps().stream())
            .distinct()
            .sorted(Comparator.comparingLong(Stamp::timestamp))
            .toList();
    for (int i = 1; i < both.size(); i++) {
      if (both.get(i).version() <= both.get(i - 1).version()) {
        throw contradiction(
            theirs.origin(), "version " + both.get(i).version() + " is another write");
      }
    }
  }

  ExportException contradiction(Origin origin, String detail) {
    return conflict("the file contradicts this node's history of " + origin + ": " + detail);
  }

  private ExportException conflict(String cause) {
    return file.refusal(ExportException.Kind.CONFLICT, cause);
  }

  /** Whether taking over this cut would delete entries that this node still stores. */
  boolean dropsEntries(LogStart cut) {
    OriginState here = stored(cut.origin());
    return cut.size() > here.log().size() && here.log().size() > here.pruning().firstSequence();
  }
}
