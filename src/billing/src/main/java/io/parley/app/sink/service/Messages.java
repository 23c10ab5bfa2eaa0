package io.parley.app.sink.service;

import io.parley.app.sink.Message;
import io.parley.app.sink.Target;
import io.parley.app.view.Correction;
import io.parley.group.Group;
import io.parley.node.group.PollService.Item;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Optional;

/** Decides which entries a sink's target gets, and in which form. */
record Messages(Sinks.Parts parts, Group group, Target.Corrections corrections) {

  /** Whether the target wants the entry, and its body is neither gone nor covered by an erasure. */
  boolean isDeliverable(Entry entry, Target.Past past) {
    return entry.absence() == null && !past.erasures().coversFirstWrite(entry) && isSelected(entry);
  }

  /**
   * Whether the target wants this kind of entry. A stream of Parley's own, such as that of
   * statements, is sent only if the sink's patterns name it, and not through {@code **}.
   */
  boolean isSelected(Entry entry) {
    return !StatementStreams.isUnnamed(entry.stream(), group.definition().streams())
        && (corrections != Target.Corrections.SKIPPED || Correction.in(entry).isEmpty());
  }

  /**
   * Makes an entry's message. If corrections are sent like other entries, as to a webhook, a
   * correction also gets the id of its event, so that the receiver can find what it corrects.
   */
  Message of(Item item) {
    Entry entry = item.entry();
    if (Correction.in(entry).isEmpty()) {
      return new Message(entry, item.conflict());
    }
    boolean sent = corrections == Target.Corrections.SENT;
    return new Message(
        entry, false, false, sent ? parts.log(null).idOfEvent(entry).orElse(null) : null);
  }

  /**
   * For a correction to a table, a message that only voids the event; otherwise empty. It is sent
   * if the correction's replacement cannot be delivered.
   */
  Optional<Message> voidOf(Entry entry) {
    return Optional.of(new Message(entry, false, true, null))
        .filter(one -> corrections == Target.Corrections.FOLLOWED && one.isCorrection());
  }
}
