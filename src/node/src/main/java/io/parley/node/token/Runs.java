package io.parley.node.token;

import io.parley.node.error.ParleyException;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Operation;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells this installation's tokens from those of a copy, which has the same node id and key, and
 * even the same origin if its files were copied unnoticed.
 *
 * <p>A <em>run</em> lasts from a node's start to its stop, and is named by the microsecond of that
 * start. Each token names the run that issued it. A node accepts its own run, those that its peers
 * report, and those with a replicated record. The reports serve during a split, and the records
 * after a restart or a restore. A copy's runs reach the original in neither way. Thread-safe.
 */
final class Runs {
  private static final System.Logger LOG = System.getLogger(Runs.class.getName());

  /**
   * How long a run's record outlasts the token that needed it, so that the next tokens need no
   * further write.
   */
  private static final Duration SPARE = Duration.ofDays(30);

  private final Tokens.Parts parts;
  private final Records records;

  /** The latest expiry of the links and sessions that this run has issued. Guarded by this. */
  private Instant lastExpiry = Instant.MIN;

  /**
   * The {@link LinkedViews#namesOf} this run's links, and whether a record lacks some. Guarded by
   * this.
   */
  private final Set<String> views = new TreeSet<>();

  private boolean hasNewViews;

  Runs(Tokens.Parts parts, Records records) {
    this.parts = parts;
    this.records = records;
  }

  boolean isKnown(long run, Records.Snapshot now) {
    return run == parts.run()
        || now.runs().containsKey(run)
        || parts.writer().status().peers().stream()
            .flatMap(peer -> peer.report().stream())
            .anyMatch(report -> report.started() == run);
  }

  /**
   * Makes sure that this run stays known until the token expires, and returns the token. Links and
   * sessions need that, because they have no record of their own by which other nodes, or this one
   * after a restart, could recognise them.
   */
  synchronized Issued cover(Issued token) {
    lastExpiry = token.expires().isAfter(lastExpiry) ? token.expires() : lastExpiry;
    publish();
    return token;
  }

  /** As {@link #cover(Issued)} for a link. The record names its views for {@link LinkedViews}. */
  synchronized Issued cover(Issued link, List<String> linked) {
    hasNewViews |= views.addAll(linked);
    return cover(link);
  }

  /**
   * Writes a record of this run, unless one already outlasts all of its tokens. A failure is only
   * logged, because staff must be able to sign on while the node accepts no writes. Each sweep
   * tries again.
   */
  synchronized void publish() {
    try {
      if (lastExpiry.isAfter(parts.clock().instant())
          && (hasNewViews
              || lastExpiry.getEpochSecond() > records.now().runs().getOrDefault(parts.run(), 0L))
          && parts.writer().status().writable()) {
        // The record is named like the id of a session, although it is no token. The sweep
        // deletes a record whose name is an expired id.
        // One with other views gets another name, so that it replaces none.
        long number = parts.run() + views.hashCode();
        TokenId id = TokenId.of(TokenId.Kind.SESSION, lastExpiry.plus(SPARE), number, "");
        String json = LinkedViews.record(parts.run(), views);
        Operation<?> put = batch -> DefinitionService.record(batch, Records.TOKEN, id.text(), json);
        records.commit(parts.cells().removing(put));
        hasNewViews = false;
      }
    } catch (ParleyException | StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "This run will be recorded later", e);
    }
  }
}
