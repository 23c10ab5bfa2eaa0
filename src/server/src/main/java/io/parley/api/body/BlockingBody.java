package io.parley.api.body;

import io.parley.limit.FairShares;

/**
 * Charges the bytes of a body that the request thread reads itself to the memory limit that all
 * bodies share. The first piece of a body is free. Not thread-safe.
 */
final class BlockingBody {
  private final FairShares.Lease pieces;
  private long length;
  private int chargedPieces;
  private boolean refused;

  /**
   * @param caller the caller whose share of the memory it uses
   * @param pieces the memory limit for all bodies, in {@link BufferedBody#PIECE}s
   */
  BlockingBody(String caller, FairShares pieces) {
    this.pieces = pieces.lease(caller);
  }

  void arrived(int bytes) {
    length += bytes;
    // A body of 1 to PIECE bytes needs 0 pieces, because the first is free.
    int more = (int) ((length - 1) / BufferedBody.PIECE) - chargedPieces;
    // After a refusal, the server reads the rest of the body and discards it.
    if (more > 0 && !refused) {
      if (!pieces.tryGrow(more)) {
        refused = true;
        throw BodyBuffers.full();
      }
      chargedPieces += more;
    }
  }

  /**
   * Releases the memory when the call is answered. Until then its result may hold the bytes. For
   * any thread.
   */
  void release() {
    pieces.release();
  }
}
