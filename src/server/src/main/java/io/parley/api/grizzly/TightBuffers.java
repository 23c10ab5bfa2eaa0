package io.parley.api.grizzly;

import java.util.Arrays;
import org.glassfish.grizzly.memory.HeapBuffer;
import org.glassfish.grizzly.memory.HeapMemoryManager;

/**
 * Allocates buffers that keep at most twice the bytes that they hold. Grizzly's own are slices of
 * large arrays, so one byte from a client can keep 64 KiB, or 25 KiB behind TLS. Thread-safe.
 */
final class TightBuffers extends HeapMemoryManager {
  private static final class Tight extends HeapBuffer {
    Tight(int size) {
      super(new byte[size], 0, size);
    }

    /** TLS allocates room for a whole record, and calls this once it knows how much it has used. */
    @Override
    public void trim() {
      super.trim();
      // These are HeapBuffer's fields. Its cached ByteBuffer wraps the old array, so it is dropped.
      if (lim < heap.length / 2) {
        heap = Arrays.copyOfRange(heap, offset, offset + lim);
        offset = 0;
        cap = lim;
        byteBuffer = null;
      }
    }
  }

  @Override
  protected HeapBuffer allocateHeapBuffer(int size) {
    return new Tight(size);
  }

  @Override
  protected HeapBuffer allocateHeapBufferAtLeast(int size) {
    return new Tight(size);
  }
}
