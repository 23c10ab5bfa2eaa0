package io.parley.app.sink;

/** Writes an entry as the API does, which is above the node and so supplies this. */
public interface EntryFormat {
  /** One JSON object, which also has the message's {@code webhook-id}. */
  byte[] write(Message message, String webhookId, SinkDefinition.Format format);
}
