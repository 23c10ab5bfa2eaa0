package io.parley.api.group.state;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.api.problem.RequestException;
import io.parley.api.text.StrictText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Splits a state in the Java client's layout into keys and values, while its bytes are written to
 * it. The layout is {@code PKV1}, then records and zero bytes in any order. A record is the key's
 * length plus one, the value's length (both unsigned LEB128), the key in UTF-8 and the value.
 */
final class StateRecords extends OutputStream {
  /** The size limit of a key with its value. Only one record is in memory at a time. */
  static final int MAX_BYTES = 1 << 20;

  private static final byte[] MAGIC = "PKV1".getBytes(US_ASCII);

  /** Takes the records in their stored order. */
  interface Listener {
    void accept(String key, byte[] value) throws IOException;
  }

  private enum Part {
    HEADER,
    KEY_LENGTH,
    VALUE_LENGTH,
    CONTENT
  }

  private final String what;
  private final Listener listener;
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private Part part = Part.HEADER;

  /** The bytes of the header, or of a length, that have been read. */
  private int read;

  private long length;
  private int keyLength;
  private int recordLength;

  /**
   * @param what names the state in messages
   */
  StateRecords(String what, Listener listener) {
    this.what = what;
    this.listener = listener;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int count) throws IOException {
    int end = from + count;
    for (int at = from; at < end; ) {
      if (part == Part.HEADER) {
        header(bytes[at++]);
      } else if (part != Part.CONTENT) {
        length(bytes[at++]);
      } else {
        int taken = Math.min(end - at, recordLength - content.size());
        content.write(bytes, at, taken);
        at += taken;
      }
      if (part == Part.CONTENT && content.size() == recordLength) {
        deliver();
      }
    }
  }

  private void header(byte next) {
    if (next != MAGIC[read++]) {
      throw otherLayout();
    }
    if (read == MAGIC.length) {
      begin(Part.KEY_LENGTH);
    }
  }

  private void length(byte next) {
    // LEB128 has seven bits in each byte, lowest first, so an int needs at most five bytes.
    length |= (next & 0x7fL) << (7 * read++);
    if (length > Integer.MAX_VALUE || read > 5) {
      throw otherLayout();
    }
    // The top bit says that another byte of this length follows.
    if (next < 0) {
      return;
    }
    if (part == Part.KEY_LENGTH) {
      // A zero byte is padding between records. It gives -1 here, and the next length is read.
      keyLength = (int) length - 1;
      begin(keyLength < 0 ? Part.KEY_LENGTH : Part.VALUE_LENGTH);
    } else if (keyLength + length > MAX_BYTES) {
      throw RequestException.invalid(
          "%s: got a key and value of %d bytes, want at most %d; download its bytes instead"
              .formatted(what, keyLength + length, MAX_BYTES));
    } else {
      recordLength = keyLength + (int) length;
      begin(Part.CONTENT);
    }
  }

  private void deliver() throws IOException {
    byte[] bytes = content.toByteArray();
    content.reset();
    begin(Part.KEY_LENGTH);
    listener.accept(
        StrictText.decode(Arrays.copyOf(bytes, keyLength)).orElseThrow(this::otherLayout),
        Arrays.copyOfRange(bytes, keyLength, bytes.length));
  }

  private void begin(Part next) {
    part = next;
    read = 0;
    length = 0;
  }

  /** Fails if the state has ended within a record. An empty state has no bytes. */
  void finish() {
    if (read > 0 || part == Part.VALUE_LENGTH || part == Part.CONTENT) {
      throw otherLayout();
    }
  }

  private RequestException otherLayout() {
    return RequestException.invalid(
        what + ": got another layout, want the Java client's; download its bytes instead");
  }
}
