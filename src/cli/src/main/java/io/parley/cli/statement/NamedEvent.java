package io.parley.cli.statement;

import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the event that an entry describes or corrects, as a {@link Correction} names it.
 *
 * @param subject the hash of the event's identity, with its stream
 * @param content a hash of the event's first content
 * @param appended when the event was first written
 */
record NamedEvent(String subject, int content, long appended) {
  /**
   * Names an entry's event. For an entry of a site's own log, pass that site's name to get the
   * event of its copy at headquarters.
   */
  static NamedEvent of(Entry entry, @Nullable String site) {
    Correction own = Correction.in(entry).orElseGet(() -> Correction.of(entry, IdWindow.EMPTY));
    Correction here = site == null ? own : own.copiedFrom(site, entry.stream());
    return new NamedEvent(here.subject().hex() + entry.stream(), own.content(), own.appended());
  }

  /**
   * Whether both name the same event. An equal subject is not enough, because an id can be used
   * again for another event once it is forgotten. So the content or the time of the first write
   * must agree too.
   */
  boolean is(NamedEvent other) {
    return subject.equals(other.subject)
        && (content == other.content || appended == other.appended);
  }
}
