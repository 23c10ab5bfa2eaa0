package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.head.HeadSignature.Role;
import io.parley.merkle.Hash;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.SignedNote;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The size and root of an origin's log, with the signatures that were collected for it. */
public record Head(Origin origin, long size, Hash root, List<HeadSignature> signatures) {
  /** Further cosignatures are dropped. */
  static final int MAX_SIGNATURES = 48;

  /**
   * Refuses an empty log. Sorts the signatures by role, so that the limit drops cosignatures before
   * those of the writer and of custodians.
   */
  public Head {
    if (size < 1) {
      throw new IllegalArgumentException("size: got " + size + ", want 1 or more");
    }
    signatures =
        signatures.stream()
            .sorted(Comparator.comparing(HeadSignature::role))
            .limit(MAX_SIGNATURES)
            .toList();
  }

  /** The text that is signed. */
  public String text() {
    return new TreeHead(KeyNames.log(origin), size, root).text();
  }

  /** This head as a C2SP checkpoint. */
  public SignedNote note() {
    return new SignedNote(
        text(),
        signatures.stream()
            .map(one -> new NoteSignature(one.key().name(), one.key().id(), one.bytes()))
            .toList());
  }

  /** Whether the log's own node has signed it. */
  public boolean isSignedByWriter() {
    return signatures.stream().anyMatch(one -> one.role() == Role.WRITER);
  }

  /**
   * The writer's newest signature, or else that of the custodian with the lowest node id. Every
   * stored head has one. A writer has several if its key was changed.
   */
  public HeadSignature signature() {
    return signatures.stream()
        .filter(one -> one.role() == Role.WRITER)
        .reduce((earlier, later) -> later)
        .or(
            () ->
                signatures.stream()
                    .filter(one -> one.role() == Role.CUSTODIAN)
                    .min(Comparator.comparing(HeadSignature::signer)))
        .orElseThrow();
  }

  /** The key names of its cosigners, sorted. */
  public List<String> witnesses() {
    return signatures.stream()
        .filter(one -> one.role().cosigns())
        .map(one -> one.key().name())
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether this key has signed or cosigned it. */
  public boolean isSignedBy(VerifierKey key) {
    return signatures.stream().anyMatch(one -> one.key().equals(key));
  }

  /** This head with further signatures, one for each key. */
  public Head with(List<HeadSignature> more) {
    Map<VerifierKey, HeadSignature> all = new LinkedHashMap<>();
    Stream.concat(signatures.stream(), more.stream())
        .forEach(one -> all.putIfAbsent(one.key(), one));
    return new Head(origin, size, root, List.copyOf(all.values()));
  }

  /** This head with only some of its signatures. */
  public Head only(Predicate<HeadSignature> kept) {
    return new Head(origin, size, root, signatures.stream().filter(kept).toList());
  }

  /** Whether its writer or a custodian has signed it. Cosignatures alone do not make a head. */
  boolean hasLogSignature() {
    return signatures.stream().anyMatch(one -> !one.role().cosigns());
  }

  boolean verifies(HeadSignature signature) {
    return signature.key().verifies(text(), signature.bytes());
  }

  /** Whether this head proves all that a smaller one does, on the word of the same signers. */
  boolean supersedes(Head other) {
    return size > other.size
        && (isSignedByWriter() || !other.isSignedByWriter())
        && witnesses().containsAll(other.witnesses());
  }

  /** The canonical bytes. */
  public byte[] encode() {
    return Fields.encode(this::write);
  }

  /**
   * Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. Verifies
   * nothing.
   */
  public static Head decode(byte[] bytes) {
    return Fields.decode(bytes, Head::read);
  }

  void write(FieldWriter to) {
    to.text(origin.toString()).number(size).hash(root).records(signatures, HeadSignature::write);
  }

  static Head read(FieldReader in) {
    Origin origin = Origin.parse(in.name());
    return new Head(
        origin,
        in.natural(),
        in.hash(),
        in.records(MAX_SIGNATURES, one -> HeadSignature.read(origin, one)));
  }
}
