package io.parley.node.revert;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.segment.RecordSort;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sorts the cells of the two sides of a comparison by name, and uses temporary files to bound its
 * memory. Snapshots and stores have them by origin and version instead. Add all cells first, and
 * then read once.
 *
 * <p>A record is the cell's name, a zero, its type, its side, its stamp and its content.
 */
final class SortedCells implements AutoCloseable {
  private static final int BUFFER_BYTES = 16 << 20;
  private static final List<ValueType> TYPES = List.of(ValueType.values());

  /** The cells of one item on both sides. */
  record Group(Item item, List<NamedCell> before, List<NamedCell> after) {}

  private final Predicate<Item> wanted;
  private final Progress progress;
  private final SortFolder folder = new SortFolder();
  private final RecordSort records;
  private long size;

  SortedCells(Predicate<Item> wanted, Progress progress) {
    this.wanted = wanted;
    this.progress = progress;
    this.records = new RecordSort(folder::create, BUFFER_BYTES, bytes -> progress.repeat());
  }

  /** Adds a cell to one side: the second checkpoint or the present if {@code after} is true. */
  void add(NamedCell cell, boolean after) {
    ValueType type = ValueType.of(cell).orElse(null);
    if (type == null || !wanted.test(new Item(type, cell.name()))) {
      return;
    }
    // The 4 single bytes are the zero, the type, the side and the node's length. The 3 longs are
    // the incarnation, the version and the timestamp. The zero keeps a name's records together.
    byte[] name = cell.name().getBytes(UTF_8);
    byte[] node = cell.origin().node().getBytes(US_ASCII);
    byte[] content = cell.content();
    ByteBuffer record =
        ByteBuffer.allocate(name.length + 4 + node.length + 3 * Long.BYTES + content.length);
    record.put(name).put((byte) 0).put((byte) TYPES.indexOf(type)).put((byte) (after ? 1 : 0));
    record.put((byte) node.length).put(node).putLong(cell.origin().incarnation());
    record.putLong(cell.version()).putLong(cell.timestamp()).put(content);
    try {
      records.add(record.array());
    } catch (IOException e) {
      throw folder.failure(e);
    }
    size++;
  }

  /** Gives the items by name, as the last step of the progress. */
  void forEach(Consumer<Group> action) {
    Group group = null;
    for (long done = 0; done < size; done++) {
      byte[] bytes = next();
      int end = 0;
      while (bytes[end] != 0) {
        end++;
      }
      ByteBuffer record = ByteBuffer.wrap(bytes).position(end + 1);
      Item item = new Item(TYPES.get(record.get()), new String(bytes, 0, end, UTF_8));
      if (group == null || !group.item().equals(item)) {
        if (group != null) {
          action.accept(group);
        }
        group = new Group(item, new ArrayList<>(), new ArrayList<>());
      }
      (record.get() == 0 ? group.before() : group.after()).add(cell(record));
      progress.at(done, size);
    }
    if (group != null) {
      action.accept(group);
    }
  }

  private byte[] next() {
    try {
      return Objects.requireNonNull(records.next()).bytes;
    } catch (IOException e) {
      throw folder.failure(e);
    }
  }

  private static NamedCell cell(ByteBuffer record) {
    byte[] node = new byte[Byte.toUnsignedInt(record.get())];
    record.get(node);
    Origin origin = new Origin(new String(node, US_ASCII), record.getLong());
    Stamp stamp = new Stamp(origin, record.getLong(), record.getLong());
    byte[] content = new byte[record.remaining()];
    record.get(content);
    return CellKinds.read(stamp, content);
  }

  @Override
  public void close() {
    records.close();
    folder.delete();
  }
}
