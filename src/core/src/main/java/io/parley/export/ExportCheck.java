package io.parley.export;

import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads an export file frame by frame, and verifies all that can be checked without a node: the
 * hash chain, the order and completeness of frames, the signatures, and the chunks of checkpoint
 * states.
 */
public final class ExportCheck {
  /** Receives the progress after each frame. */
  @FunctionalInterface
  public interface Progress {
    /** Reports what has been read so far. The expected number of entries is an estimate. */
    void update(long bytes, long entries, long expectedEntries);
  }

  private final FrameReader frames;
  private final Frame.Header header;

  /**
   * The heads of the previous page's proofs. A log's pages usually share their head, whose
   * signatures are then not verified again.
   */
  private Set<Head> verified = Set.of();

  private final List<Hash> chunks = new ArrayList<>();

  /** The state whose chunks must come next, or null. */
  private @Nullable StateHead state;

  /** How far the pages so far reach in each origin. It begins where the export began. */
  private VersionVector version;

  /** Whether the last page announced another page. */
  private boolean more;

  private long entries;
  private long cells;
  private long states;

  ExportCheck(InputStream in) throws IOException {
    this.frames = new FrameReader(in);
    if (!(frames.next() instanceof Frame.Header first)) {
      throw frames.malformed("the header is missing");
    }
    this.header = first;
    this.version = first.after();
  }

  /**
   * Reads a file to its end, in constant memory.
   *
   * @throws ExportException unless it is a whole, intact export
   */
  public static ExportSummary read(InputStream in, Progress progress) throws IOException {
    ExportCheck file = new ExportCheck(in);
    while (true) {
      Frame frame = file.next();
      progress.update(
          file.frames.position(), file.entries, Math.max(file.entries, file.header.entries()));
      if (frame instanceof Frame.Trailer trailer) {
        return file.summary(trailer);
      }
    }
  }

  Frame.Header header() {
    return header;
  }

  /**
   * Returns a version of an origin that the exporting node certainly had: the header's, or the one
   * that the pages have reached if that is higher.
   */
  long known(Origin origin) {
    return header.logs().stream()
        .filter(log -> log.origin().equals(origin))
        .mapToLong(Frame.Log::version)
        .reduce(version.get(origin), Math::max);
  }

  /** Creates an exception with the position of the frame that was read last. */
  ExportException refusal(ExportException.Kind kind, String cause) {
    return new ExportException(kind, frames.start(), cause);
  }

  ExportSummary summary(Frame.Trailer end) {
    return new ExportSummary(
        header.node(),
        version,
        frames.position(),
        entries,
        cells,
        states,
        end.missingStates(),
        end.archivedEntries());
  }

  /**
   * Reads the next frame, and checks it and its place. A state's chunks must follow it at once.
   * While a page has announced another, only states and pages may come. At the trailer, the pages
   * must have reached all versions in the header, and the file must end.
   */
  Frame next() throws IOException {
    Frame frame = frames.next();
    if (frame instanceof Frame.Failure failure) {
      throw frames.malformed(
          "the file is incomplete, because its export failed: " + failure.cause());
    }
    if (state != null) {
      checkChunk(state, frame);
    } else if (frame instanceof Frame.State next) {
      state = next.head();
      states++;
    } else if (frame instanceof Frame.Cells page) {
      checkPage(page);
    } else if (more) {
      throw frames.malformed("a page is missing");
    } else if (frame instanceof Frame.Kept kept) {
      require(
          kept.from() < kept.to() && kept.to() <= version.get(kept.origin()),
          "a list of cells reaches beyond the pages");
    } else if (frame instanceof Frame.Signed signed) {
      signed.heads().forEach(this::checkSignatures);
    } else {
      require(frame instanceof Frame.Trailer, "the frame is out of place");
      require(
          header.logs().stream().allMatch(log -> log.version() <= version.get(log.origin())),
          "a page is missing");
      frames.end();
    }
    return frame;
  }

  private void checkChunk(StateHead head, Frame frame) {
    if (!(frame instanceof Frame.Bytes next)
        || next.chunk().bytes().length != head.chunkBytes(chunks.size())) {
      throw frames.malformed("a chunk of the state " + head.root().hex() + " is missing");
    }
    chunks.add(next.chunk().name());
    if (chunks.size() == head.chunks()) {
      require(
          Manifest.of(head, chunks).isPresent(),
          "the chunks do not match the state " + head.root().hex());
      chunks.clear();
      state = null;
    }
  }

  private void checkPage(Frame.Cells frame) {
    Set<Origin> origins = new HashSet<>();
    for (Delta delta : frame.page().deltas()) {
      Origin origin = delta.origin();
      require(
          origins.add(origin) && delta.from() == version.get(origin) && delta.to() > delta.from(),
          "the page does not continue " + origin);
      int count = DeltaCodec.entries(delta).size();
      require(count == 0 || delta.head() != null, "the page has no root for " + origin);
      version = version.with(origin, delta.to());
      entries += count;
      cells += delta.cells().size() - count;
    }
    for (PrefixProof proof : frame.proofs()) {
      require(
          origins.contains(proof.head().origin()) && proof.isValid(),
          "the proof for " + proof.head().origin() + " is invalid");
      checkSignatures(proof.head());
    }
    verified = frame.proofs().stream().map(PrefixProof::head).collect(Collectors.toSet());
    more = frame.page().more();
  }

  private void checkSignatures(Head head) {
    require(
        verified.contains(head)
            || (!head.signatures().isEmpty()
                && head.signatures().stream()
                    .allMatch(one -> one.key().verifies(head.text(), one.bytes()))),
        "a signature of the head of " + head.origin() + " is invalid");
  }

  private void require(boolean holds, String cause) {
    if (!holds) {
      throw frames.malformed(cause);
    }
  }

  /** Reads the next chunk of the current state. {@link #next} refuses any other frame there. */
  byte[] nextChunk() {
    try {
      return ((Frame.Bytes) next()).chunk().bytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
