package io.parley.export;

import io.parley.merkle.Hash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes a file's first line, and then frames whose hashes each cover all bytes before. */
final class FrameWriter {
  static final String NAME = "parley-export ";
  static final int VERSION = 1;

  private final OutputStream out;
  private Hash chain;
  private long position;

  FrameWriter(OutputStream out) throws IOException {
    byte[] line = (NAME + VERSION + "\n").getBytes(StandardCharsets.US_ASCII);
    this.out = out;
    this.chain = Hash.sha256(line);
    this.position = line.length;
    out.write(line);
  }

  long position() {
    return position;
  }

  void write(Frame frame) throws IOException {
    write(FrameCodec.encode(frame));
  }

  /**
   * Writes a frame: the content's length in four bytes, the content, and the SHA-256 of the
   * previous frame's hash and the content. The chain begins with the hash of the first line.
   */
  void write(byte[] content) throws IOException {
    chain = Hash.sha256(chain.bytes(), content);
    out.write(RecordWriter.length(content));
    out.write(content);
    out.write(chain.bytes());
    position += Integer.BYTES + content.length + Hash.SIZE;
  }
}
