package io.parley.app.sink;

/**
 * Writes an entry as JSON for a webhook. The HTTP layer implements it, so that a webhook gets the
 * same JSON as the API returns.
 */
public interface EntryFormat {
  /** One JSON object, which also has the message's {@code webhook-id}. */
  byte[] write(Message message, String webhookId, SinkDefinition.Format format);
}
