package io.parley.app.erasure.service;

import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.erasure.IncompleteSearches.Cause;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.writer.Write;
import io.parley.replica.ErasureCell;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Which searches one erasure could not finish, and which it has made up for. It updates the stored
 * list of {@link IncompleteSearches}, which tells administrators what is left to do.
 *
 * @param subject what the request has searched for
 * @param incomplete the searches that it could not finish
 * @param madeUp those that an earlier request may have left, and that this one has finished
 */
public record SearchReport(String subject, List<Cause> incomplete, List<Cause> madeUp) {
  /**
   * Reports on the erasure of an entry. It settles an earlier {@link Cause#REPEAT} of that entry,
   * and also a {@link Cause#ARCHIVE} if all its corrections were found this time.
   */
  static SearchReport ofEntry(Target target, List<Cause> incomplete) {
    return new SearchReport(
        target.name().orElse("-"),
        incomplete,
        target.hasUnknownCorrections()
            ? List.of(Cause.REPEAT)
            : List.of(Cause.REPEAT, Cause.ARCHIVE));
  }

  /**
   * Reports on the erasure of a key, whose subject has only the key's hash. A request that keeps
   * the mentions has not asked for a whole search, so it neither lacks one nor makes up for one.
   */
  static SearchReport ofKey(KeyRequest request, boolean cutOffFromSite, boolean searched) {
    List<Cause> incomplete = new ArrayList<>();
    if (cutOffFromSite) {
      incomplete.add(Cause.SITE);
    }
    if (!request.keepsMentions() && !searched) {
      incomplete.add(Cause.MENTIONS);
    }
    return new SearchReport(
        ErasureCell.hashOf(request.key()).hex() + Objects.toString(request.stream(), ""),
        incomplete,
        !request.keepsMentions() && searched ? List.of(Cause.MENTIONS) : List.of());
  }

  public List<Warning> warnings() {
    return incomplete.stream().map(cause -> cause.warning(subject)).toList();
  }

  /** Changes the list in the commit of an erasure, which then also stages {@code more}. */
  Write<Erasures.Result> addTo(Write<Erasures.Result> erasure, Consumer<WriteBatch> more) {
    return new Write<>(
        batch -> {
          Erasures.Result result = erasure.operation().stage(batch);
          long time = result.absence().time();
          madeUp.forEach(cause -> IncompleteSearches.remove(batch, cause, subject));
          incomplete.forEach(cause -> IncompleteSearches.add(batch, time, cause, subject));
          more.accept(batch);
          return result;
        },
        erasure.bytes());
  }
}
