package io.parley.node.backup;

import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/** Reads files in pieces, into one buffer. For one thread at a time. */
final class FileReads {
  /** Direct reads must be aligned to the file system's blocks, which can be this large on NFS. */
  private static final int PIECE = 1 << 20;

  private final Set<OpenOption> options;
  private final ByteBuffer buffer;

  private FileReads(Set<OpenOption> options, ByteBuffer buffer) {
    this.options = options;
    this.buffer = buffer;
  }

  static FileReads cached() {
    return new FileReads(Set.of(StandardOpenOption.READ), ByteBuffer.allocate(PIECE));
  }

  /**
   * Bypasses the operating system's cache, which would hide a damaged disk until the next boot.
   * Falls back to that cache if the sample cannot be read in this way.
   */
  static FileReads uncached(Path sample) {
    Optional<OpenOption> direct = BackupFolder.directReads();
    if (direct.isEmpty()) {
      return cached();
    }
    try {
      ByteBuffer aligned = ByteBuffer.allocateDirect(2 * PIECE).alignedSlice(PIECE);
      FileReads reads = new FileReads(Set.of(StandardOpenOption.READ, direct.get()), aligned);
      try (FileChannel channel = reads.open(sample)) {
        var _ = reads.read(channel, 0);
      }
      return reads;
    } catch (IOException | UnsupportedOperationException e) {
      return cached();
    }
  }

  FileChannel open(Path file) throws IOException {
    return FileChannel.open(file, options);
  }

  /** The result is valid until the next call, and is empty at the end of the file. */
  ByteBuffer read(FileChannel channel, long position) throws IOException {
    channel.read(buffer.clear().limit(PIECE), position);
    return buffer.flip();
  }
}
