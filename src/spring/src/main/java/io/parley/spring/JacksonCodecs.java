package io.parley.spring;

import io.parley.client.Codec;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes codecs that write JSON with the application's own mapper, and so with its modules and
 * annotations. The starter provides it as a bean. Thread-safe.
 *
 * @since 2.0.0
 */
public final class JacksonCodecs {
  private final JsonMapper mapper;

  public JacksonCodecs(JsonMapper mapper) {
    this.mapper = mapper;
  }

  public <T> Codec<T> of(Class<T> type) {
    return codec(mapper.constructType(type));
  }

  /** For a generic type, such as {@code new TypeReference<List<Item>>() {}}. */
  public <T> Codec<T> of(TypeReference<T> type) {
    return codec(mapper.constructType(type));
  }

  private <T> Codec<T> codec(JavaType type) {
    ObjectWriter writer = mapper.writerFor(type);
    ObjectReader reader = mapper.readerFor(type);
    return Codec.<T>of("application/json", writer::writeValueAsBytes, reader::readValue);
  }
}
