package io.parley.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.ByteBuffersDataInput;
import org.apache.lucene.store.ByteBuffersDataOutput;
import org.apache.lucene.store.DataInput;

/**
 * The list of an index's files at its last commit. The list is stored as pages too, and is replaced
 * in one transaction.
 *
 * @param erasing whether the files that it no longer lists may hold erased data
 */
record Catalog(Map<String, Listed> files, boolean erasing) {
  /** The file number under which the catalog itself is stored. */
  static final long FILE = 0;

  static final Catalog EMPTY = new Catalog(Map.of(), false);

  record Listed(long number, long length) {}

  List<Pages.Page> encode() throws IOException {
    ByteBuffersDataOutput out = new ByteBuffersDataOutput();
    out.writeByte((byte) (erasing ? 1 : 0));
    out.writeVInt(files.size());
    for (Map.Entry<String, Listed> file : files.entrySet()) {
      out.writeString(file.getKey());
      out.writeVLong(file.getValue().number());
      out.writeVLong(file.getValue().length());
    }
    byte[] bytes = out.toArrayCopy();
    List<Pages.Page> pages = new ArrayList<>();
    for (int at = 0; at < bytes.length; at += PageFormat.SIZE) {
      pages.add(
          PageFormat.seal(
              FILE, pages.size(), bytes, at, Math.min(PageFormat.SIZE, bytes.length - at)));
    }
    return pages;
  }

  static Catalog decode(String index, List<Pages.Page> pages) throws IOException {
    if (pages.isEmpty()) {
      return EMPTY;
    }
    List<ByteBuffer> parts = new ArrayList<>();
    for (Pages.Page page : pages) {
      if (page.number() != parts.size() || !PageFormat.isIntact(page)) {
        throw new CorruptIndexException("the list of its files is damaged", index);
      }
      parts.add(
          ByteBuffer.wrap(page.content(), 0, page.content().length - PageFormat.CHECKSUM).slice());
    }
    DataInput in = new ByteBuffersDataInput(parts);
    boolean erasing = in.readByte() == 1;
    Map<String, Listed> files = new TreeMap<>();
    for (int left = in.readVInt(); left > 0; left--) {
      files.put(in.readString(), new Listed(in.readVLong(), in.readVLong()));
    }
    return new Catalog(files, erasing);
  }
}
