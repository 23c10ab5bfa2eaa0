package io.parley.cli.statement;

import io.parley.app.view.Correction;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import org.jspecify.annotations.Nullable;

/** The event that an entry describes or corrects, in the terms of a {@link Correction}. */
record NamedEvent(String subject, int content, long appended) {
  /** An entry of a site's own log needs that site's name, and then gives the event of its copy. */
  static NamedEvent of(Entry entry, @Nullable String site) {
    Correction own = Correction.in(entry).orElseGet(() -> Correction.of(entry, IdWindow.EMPTY));
    Correction here = site == null ? own : own.copiedFrom(site, entry.stream());
    return new NamedEvent(here.subject().hex() + entry.stream(), own.content(), own.appended());
  }

  /** False for an event that has only reused the id. */
  boolean is(NamedEvent other) {
    return subject.equals(other.subject)
        && (content == other.content || appended == other.appended);
  }
}
