package io.parley.api.checkpoint;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.route.RequestContext;
import io.parley.checkpoint.Checkpoint;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.CheckpointCells;
import io.parley.replica.HeaderCell;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a caller may do with checkpoints. The caller's rights to names apply to the name of a
 * checkpoint's series. A checkpoint without a series (null in these methods) may hold any data, so
 * its states need unrestricted access. Each {@code require} method throws a {@link
 * ForbiddenException}.
 */
record CheckpointRights(Caller caller) {
  static CheckpointRights of(HttpServletRequest request) {
    return new CheckpointRights(RequestContext.of(request).caller());
  }

  private Rights rights() {
    return caller.rights();
  }

  /** Whether the caller may see a checkpoint's status, sizes and roots. */
  boolean maySee(@Nullable String series) {
    return series == null || rights().mayReadName(series);
  }

  void requireSee(@Nullable String series) {
    if (!maySee(series)) {
      throw forbidden("readNames");
    }
  }

  /**
   * A state is readable whole or not at all, because a filtered state would not match its root
   * hash.
   */
  void requireReadState(@Nullable String series) {
    if (series == null) {
      rights().requireReadEverything("Reading a state");
    }
    requireSee(series);
  }

  /** As {@link #requireReadState(String)}, for an id that may be unknown here. */
  void requireReadState(CheckpointCells cells, String id) {
    Optional<Checkpoint> known = Checkpoint.of(cells, id);
    // The series of an unknown checkpoint is unknown too. A caller who may read some series passes
    // here and gets 404 later, so that it tries again when the checkpoint has arrived. One who may
    // read none is refused at once.
    if (known.isPresent() || rights().readNames().isEmpty()) {
      requireReadState(known.map(Checkpoint::series).orElse(null));
    }
  }

  void requireOpenOrEnd(@Nullable String series) {
    if (series != null) {
      requireWrite(series);
    } else if (!caller.may(Role.ADMIN)) {
      throw new ForbiddenException(
          "Opening or ending a checkpoint without a series needs the role %s. Use a series that the caller's writeNames allow."
              .formatted(Role.ADMIN.label()));
    }
  }

  /** Refuses a caller who could end no checkpoint at all. */
  void requireEndAny() {
    if (rights().writeNames().isEmpty()) {
      throw forbidden("writeNames");
    }
  }

  void requireSubmit(Checkpoint checkpoint) {
    String series = checkpoint.series();
    if (series == null) {
      rights().requireUnrestricted("Submitting a state");
    } else {
      requireWrite(series);
    }
  }

  /** As {@link #requireSubmit(Checkpoint)}, for an id that may be unknown here. */
  void requireSubmit(CheckpointCells cells, String id) {
    if (rights().writeNames().isEmpty()) {
      rights().requireUnrestricted("Submitting a state");
    }
    // An unknown checkpoint passes here. The upload checks the rights again when it is stored.
    Checkpoint.of(cells, id).ifPresent(this::requireSubmit);
  }

  /**
   * The refusal of a different state describes the first one, which a caller who may only write
   * must not learn.
   */
  void requireNoHiddenConflict(Checkpoint checkpoint, String node, long logicalTime, Hash root) {
    HeaderCell first = checkpoint.headers().get(node);
    if (!maySee(checkpoint.series())
        && first != null
        && (first.logicalTime() != logicalTime || !first.root().equals(root))) {
      throw new MergeConflictException(
          "%s has submitted a different state to \"%s\" already. Submit this one to a new checkpoint."
              .formatted(node, checkpoint.id()));
    }
  }

  private void requireWrite(String series) {
    if (!rights().mayWriteName(series)) {
      throw forbidden("writeNames");
    }
  }

  /** The message does not name the series, which a caller who gave only an id may not know. */
  private static ForbiddenException forbidden(String list) {
    return new ForbiddenException(
        "The caller's %s do not cover the checkpoint's series.".formatted(list));
  }
}
