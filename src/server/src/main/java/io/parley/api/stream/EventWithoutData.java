package io.parley.api.stream;

import io.parley.api.http.Payara;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import java.lang.reflect.Type;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An event with only a name and an id. The event builders of both servers drop the name and the id
 * of an event without data, so this record takes their place.
 */
@NullMarked
record EventWithoutData(@Nullable String name, @Nullable String id) implements OutboundSseEvent {
  /** To write no data line, Jersey needs empty text and RESTEasy null. */
  @Override
  public @Nullable Object getData() {
    return Payara.IS_SERVER ? "" : null;
  }

  @Override
  public @Nullable String getName() {
    return name;
  }

  @Override
  public @Nullable String getId() {
    return id;
  }

  @Override
  public Class<?> getType() {
    return String.class;
  }

  @Override
  public Type getGenericType() {
    return String.class;
  }

  @Override
  public MediaType getMediaType() {
    return MediaType.TEXT_PLAIN_TYPE;
  }

  @Override
  public @Nullable String getComment() {
    return null;
  }

  @Override
  public long getReconnectDelay() {
    return RECONNECT_NOT_SET;
  }

  @Override
  public boolean isReconnectDelaySet() {
    return false;
  }
}
