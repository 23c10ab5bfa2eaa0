package io.parley.replica.internal.dedup;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.replica.Limits;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.replica.Usage;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.scan.CellMerge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Lists the identities of the entries in one block of 256, so that a repeated append is still
 * recognised after retention has cut that block from the log (I15). It has only fields of headers,
 * and so nothing that an erasure must remove. Merge: the latest write wins.
 *
 * @param name sorts by the time of the last listed entry
 * @param log the origin of the block
 * @param parts none in a tombstone
 */
public record CutIdentitiesCell(Stamp stamp, String name, Origin log, List<Part> parts)
    implements NamedCell {

  /** The entries of one stream and media type. */
  public record Part(String stream, String mediaType, List<Item> items) {
    public Part {
      StreamPattern.requireName(stream);
      Checks.mediaType(mediaType);
      Checks.range("entries", items.size(), 1, LogStart.BLOCK);
      items = List.copyOf(items);
    }

    static Part read(FieldReader in) {
      return new Part(in.name(), in.name(), in.records(LogStart.BLOCK, Item::read));
    }

    void write(FieldWriter to) {
      to.text(stream).text(mediaType).records(items, Item::write);
    }
  }

  public record Item(
      Hash identity, long sequence, long version, long timestamp, int size, int partition) {
    public Item {
      Checks.version(version, 1);
      // Versions count from 1 and sequences from 0, and every entry takes a version.
      Checks.atLeast("version", version - 1, sequence);
    }

    static Item read(FieldReader in) {
      return new Item(
          in.hash(),
          in.natural(),
          in.natural(),
          in.natural(),
          Checks.range("size", in.natural(), 0, Limits.MAX_VALUE_BYTES),
          Checks.range("partition", in.natural(), 0, EntryHeader.PARTITIONS) - 1);
    }

    void write(FieldWriter to) {
      to.hash(identity)
          .number(sequence)
          .number(version)
          .number(timestamp)
          .number(size)
          .number(partition + 1L);
    }
  }

  public static final CellKind<CutIdentitiesCell> KIND =
      new CellKind<>(
          IdentityIndex.BLOCK_TAG,
          CutIdentitiesCell.class,
          false,
          (stamp, in) ->
              new CutIdentitiesCell(
                  stamp,
                  in.name(),
                  new Origin(in.name(), in.number()),
                  in.records(LogStart.BLOCK, Part::read)));

  private static final Hash NO_DIGEST = Hash.sha256();

  public CutIdentitiesCell {
    Checks.name(name);
    int entries = parts.stream().mapToInt(part -> part.items().size()).sum();
    Checks.range("entries", entries, 0, LogStart.BLOCK);
    parts = List.copyOf(parts);
  }

  /** The list of these entries of one block, which all have an identity. */
  public static CutIdentitiesCell of(Stamp stamp, List<Entry> entries) {
    Map<List<String>, List<Item>> items = new LinkedHashMap<>();
    for (Entry entry : entries) {
      EntryHeader header = entry.header();
      items
          .computeIfAbsent(List.of(entry.stream(), entry.mediaType()), same -> new ArrayList<>())
          .add(
              new Item(
                  Objects.requireNonNull(header.identity()),
                  entry.sequence(),
                  entry.version(),
                  entry.timestamp(),
                  header.size(),
                  header.partition()));
    }
    List<Part> parts = new ArrayList<>();
    items.forEach((shared, its) -> parts.add(new Part(shared.get(0), shared.get(1), its)));
    return new CutIdentitiesCell(stamp, nameOf(entries), entries.get(0).origin(), parts);
  }

  /**
   * The name under which every node lists these entries: the last one's timestamp in hexadecimal,
   * and then a short hash of the origin. Lists thus sort by age, and old ones are found by a range.
   */
  public static String nameOf(List<Entry> entries) {
    Entry last = entries.get(entries.size() - 1);
    Hash log = Hash.sha256(new CanonicalWriter(1).text(last.origin().toString()).toByteArray());
    return firstNameAt(last.timestamp()) + log.hex().substring(0, 8);
  }

  /** Sorts after the names of all lists that end before this time. */
  public static String firstNameAt(long timestamp) {
    return String.format(Locale.ROOT, "%016x", Math.max(0, timestamp));
  }

  /** The listed entries. They have no body, and their digests are not the real ones. */
  public List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    for (Part part : parts) {
      for (Item item : part.items()) {
        EntryHeader header =
            new EntryHeader(
                item.sequence(),
                part.mediaType(),
                item.size(),
                NO_DIGEST,
                part.stream(),
                item.partition(),
                item.identity());
        entries.add(new Entry(new Stamp(log, item.version(), item.timestamp()), header, null));
      }
    }
    return entries;
  }

  public CutIdentitiesCell tombstone(Stamp at) {
    return new CutIdentitiesCell(at, name, log, List.of());
  }

  @Override
  public CellKind<CutIdentitiesCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(log.node()).number(log.incarnation()).records(parts, Part::write);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  @Override
  public boolean live() {
    return !parts.isEmpty();
  }

  @Override
  public long deletableFrom() {
    return timestamp();
  }

  /**
   * Keeps the lists out of snapshots. A week of them would not fit, and a snapshot has the logs'
   * roots anyway.
   */
  @Override
  public boolean confidential() {
    return true;
  }

  @Override
  public boolean replacesLargeValues() {
    return true;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
