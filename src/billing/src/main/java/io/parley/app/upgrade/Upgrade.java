package io.parley.app.upgrade;

/**
 * Converts the old shapes of one store, so that all other code knows only today's. These are all
 * the conversions of the applications:
 *
 * <ul>
 *   <li>{@code view.index.IndexUpgrade}, whenever a view's index is opened.
 *   <li>{@code sink.service.sql.TableUpgrade}, whenever a sink's table is opened. Its database
 *       belongs to a user, and may be unreachable when the node starts.
 *   <li>{@code site.service.transfer.LinkUpgrade}, whenever the links are checked. Their records
 *       are replicated, so an old one can arrive at any time.
 * </ul>
 *
 * <p>None of them relies on a node's start or on a version number. Each looks at the data, so it
 * also converts what a restore, an import or a peer has brought.
 */
public interface Upgrade {
  /**
   * Converts what is due, and costs little if nothing is. The old shape goes in the same commit in
   * which the new one comes, so a run that a crash has ended is simply repeated.
   */
  void run() throws Exception;
}
