package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.CellWeight;
import io.parley.replica.internal.field.Records;
import io.parley.replica.internal.kind.KindTraits;
import java.util.List;
import java.util.function.Predicate;

/**
 * A partition's progress as one unit: the states reflect each entry that the cursor covers exactly
 * once, except the parked ones (I16).
 *
 * @param number from 1 in each epoch
 * @param states ascending by name; none if the group only keeps a cursor
 * @param failed ascending by ref
 */
public record PartitionCheckpoint(
    long number,
    long time,
    String member,
    VersionVector cursor,
    List<StateRef> states,
    List<FailedEntry> failed) {
  public static final int MAX_STATES = 32;

  /** No further entry is parked at this number. The two sides of a split may together exceed it. */
  public static final int MAX_FAILED = 256;

  /** Where a partition starts. */
  public static final PartitionCheckpoint START =
      new PartitionCheckpoint(0, 0, "none", VersionVector.EMPTY, List.of(), List.of());

  /** Refuses values out of bounds with an {@link InvalidInputException}. */
  public PartitionCheckpoint {
    GroupCell.requireName("member", member);
    states = Records.ascending("states", states, StateRef::name, MAX_STATES);
    failed = Records.ascending("parked", failed, FailedEntry::ref, Integer.MAX_VALUE);
  }

  /** Binds the cursor, each state's name, format, size and root, and the parked entries. */
  public Hash id() {
    CanonicalWriter unit = new CanonicalWriter(PartitionCell.KIND.tag());
    EntryRef.writeVector(cursor, unit);
    unit.records(states, StateRef::write)
        .records(parked(), (one, to) -> one.ref().write(to).number(one.tries()));
    return Hash.sha256(unit.toByteArray());
  }

  /** The size of all states. */
  public long bytes() {
    return states.stream().mapToLong(StateRef::size).sum();
  }

  /** The entries that the group went on without. */
  public List<FailedEntry> parked() {
    return failed.stream().filter(FailedEntry::parked).toList();
  }

  /** What it takes in a cell, in bytes. */
  public int weight() {
    CellWeight weight = new CellWeight();
    write(weight);
    return weight.bytes();
  }

  /** See {@link KindTraits#redacted}. The {@link #id} stays. */
  PartitionCheckpoint redacted(Predicate<String> refs) {
    return new PartitionCheckpoint(
        number,
        time,
        member,
        cursor,
        states,
        failed.stream()
            .map(
                one ->
                    refs.test(one.ref().toString())
                        ? new FailedEntry(
                            one.ref(), one.tries(), KindTraits.REDACTED, one.time(), one.parked())
                        : one)
            .toList());
  }

  static PartitionCheckpoint read(FieldReader in) {
    return new PartitionCheckpoint(
        in.natural(),
        in.natural(),
        in.name(),
        EntryRef.readVector(in),
        in.records(MAX_STATES, StateRef::read),
        in.records(Integer.MAX_VALUE, FailedEntry::read));
  }

  void write(FieldWriter to) {
    EntryRef.writeVector(cursor, to.number(number).number(time).text(member));
    to.records(states, StateRef::write).records(failed, FailedEntry::write);
  }
}
