package io.parley.app.threshold.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says that a key's total for a period has reached a threshold. Nodes that cannot reach each other
 * must write equal copies, so it has neither the total nor a time.
 */
record Notice(Threshold threshold, String key, String period) {
  /**
   * Names a notice.
   *
   * @param subject a hash of all its content but the period
   */
  record Id(String period, String subject) {
    /** Empty unless the entry is a notice with its body. */
    static Optional<Id> of(Entry entry) {
      return Optional.ofNullable(entry.attributes().identity())
          .filter(any -> StatementStreams.WRITER.equals(entry.attributes().writer()))
          .map(Identity::id)
          .map(id -> id.split("/", -1))
          .filter(parts -> parts.length == 2)
          .map(parts -> new Id(parts[0], parts[1]));
    }

    String text() {
      return period + "/" + subject;
    }
  }

  /**
   * The id by which all nodes recognise this notice. It includes the level, so a key is notified
   * again if it reaches a threshold that was raised.
   */
  Id id() {
    return new Id(
        period,
        Threshold.hash(
            threshold.view(),
            threshold.name(),
            threshold.value(),
            threshold.at().toPlainString(),
            key));
  }

  /** The key of the notice's entry; null if the view's key is not valid as an entry's own key. */
  @Nullable String entryKey() {
    try {
      EntryAttributes.check("key", key);
      return key;
    } catch (InvalidInputException e) {
      return null;
    }
  }

  /** The entry to append. Every node must give the same bytes, also after an upgrade. */
  NewEntry entry() {
    String json =
        DefinitionJson.object()
            .add("type", "threshold")
            .add("view", threshold.view())
            .add("name", threshold.name())
            .add("key", key)
            .add("period", period)
            .add("value", threshold.value())
            .add("at", threshold.at().toPlainString())
            .build()
            .toString();
    return new NewEntry(
        StatementStreams.ofNotices(threshold.view()),
        "application/json",
        json.getBytes(UTF_8),
        new EntryAttributes(entryKey(), Identity.of(id().text()), StatementStreams.WRITER));
  }
}
