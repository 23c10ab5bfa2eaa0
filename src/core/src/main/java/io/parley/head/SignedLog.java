package io.parley.head;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The signed heads that a node keeps of one origin's log, and the evidence against any. They all
 * match its copy of the log, or did before it was cut.
 *
 * @param heads by ascending size; may be empty
 * @param writing whether this database was still appending to the log when it last signed. If so,
 *     and the node restarts with another origin, it still signs the rest of this log as its writer
 */
public record SignedLog(Origin origin, List<Head> heads, boolean writing, List<Evidence> evidence) {
  /** The limit on heads; the smallest go first. */
  public static final int MAX_HEADS = 12;

  /**
   * This many of the latest heads stay in memory even if they are superseded. Cosignatures arrive
   * late, and could otherwise not be collected on one head.
   */
  private static final int RECENT = 4;

  private static final int MAX_EVIDENCE = 8;

  /** Copies the lists. */
  public SignedLog {
    heads = List.copyOf(heads);
    evidence = List.copyOf(evidence);
  }

  /** A log of which nothing is known. */
  public static SignedLog empty(Origin origin) {
    return new SignedLog(origin, List.of(), false, List.of());
  }

  /** The largest head. */
  public Optional<Head> latest() {
    return heads.isEmpty() ? Optional.empty() : Optional.of(heads.get(heads.size() - 1));
  }

  /** The number of entries that a head covers. */
  public long size() {
    return latest().map(Head::size).orElse(0L);
  }

  /** The largest head that the log's own node has signed. */
  public Optional<Head> latestByWriter() {
    return heads.stream().filter(Head::isSignedByWriter).reduce((smaller, larger) -> larger);
  }

  /** The best head for an entry's receipt: the writer's if possible, with the most witnesses. */
  public Optional<Head> covering(long sequence) {
    return heads.stream()
        .filter(head -> head.size() > sequence)
        .max(
            Comparator.comparing(Head::isSignedByWriter)
                .thenComparingInt(head -> head.witnesses().size())
                .thenComparingLong(Head::size));
  }

  /** The heads that no other supersedes. Only these are stored and sent. */
  public List<Head> essential() {
    return heads.stream().filter(head -> !isSuperseded(head, heads)).toList();
  }

  private static boolean isSuperseded(Head head, List<Head> all) {
    return all.stream().anyMatch(other -> other.supersedes(head));
  }

  Optional<Head> find(long size) {
    return heads.stream().filter(head -> head.size() == size).findFirst();
  }

  /**
   * Adds a head, or adds its signatures to the head of the same size, which must have the same
   * root. Then drops the superseded heads that are not among the {@link #RECENT} ones.
   */
  SignedLog with(Head added) {
    List<Head> all = new ArrayList<>(heads);
    all.removeIf(head -> head.size() == added.size());
    all.add(find(added.size()).map(head -> head.with(added.signatures())).orElse(added));
    all.sort(Comparator.comparingLong(Head::size));
    long smallestRecent = all.get(Math.max(0, all.size() - RECENT)).size();
    List<Head> kept =
        all.stream()
            .filter(head -> head.size() >= smallestRecent || !isSuperseded(head, all))
            .toList();
    return withHeads(kept.subList(Math.max(0, kept.size() - MAX_HEADS), kept.size()));
  }

  SignedLog with(Evidence found) {
    if (evidence.stream().anyMatch(known -> known.covers(found))) {
      return this;
    }
    Stream<Evidence> others = evidence.stream().filter(known -> !found.covers(known));
    // FORK is the first kind, so the limit drops other evidence before that of forks.
    return withEvidence(
        Stream.concat(others, Stream.of(found))
            .sorted(Comparator.comparing(Evidence::kind))
            .limit(MAX_EVIDENCE)
            .toList());
  }

  SignedLog withHeads(List<Head> kept) {
    return new SignedLog(origin, kept, writing, evidence);
  }

  SignedLog withEvidence(List<Evidence> kept) {
    return new SignedLog(origin, heads, writing, kept);
  }

  SignedLog withWriting(boolean isWriting) {
    return new SignedLog(origin, heads, isWriting, evidence);
  }

  /**
   * The canonical bytes, with only the {@link #essential} heads. Usually below 1 KiB, at most 2
   * MiB.
   */
  public byte[] encode() {
    return Fields.encode(
        to ->
            to.text(origin.toString())
                .records(essential(), Head::write)
                .flag(writing)
                .records(evidence, Evidence::write));
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static SignedLog decode(byte[] bytes) {
    return Fields.decode(
        bytes,
        in ->
            new SignedLog(
                Origin.parse(in.name()),
                in.records(MAX_HEADS, Head::read),
                in.flag(),
                in.records(MAX_EVIDENCE, Evidence::read)));
  }
}
