package io.parley.client.internal.json;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Objects as JSON, by JSON-B (Jakarta JSON Binding 3.0); the one class that needs it. */
public final class JsonbCodec<T> implements CheckingCodec<T> {
  /** Shared, because creating an instance takes longer than writing a value. */
  private static final Jsonb SHARED = JsonbBuilder.create();

  private final Type type;
  private final DeclaredType declared;
  private final Jsonb jsonb;

  /**
   * Takes the type of the values, and a class loader that sees all its classes (null for the JDK's
   * own).
   */
  public JsonbCodec(Type type, @Nullable ClassLoader loader) {
    this.type = type;
    this.declared = DeclaredType.of(type, DeclaredType.OBJECT);
    // A Jsonb caches the classes that it has seen. The shared one would keep another class loader
    // alive after its application is undeployed, so such a type gets its own.
    this.jsonb =
        loader == null || loader.equals(JsonbCodec.class.getClassLoader())
            ? SHARED
            : JsonbBuilder.create();
  }

  @Override
  public String mediaType() {
    return "application/json";
  }

  @Override
  public byte[] encode(T value) {
    return checked(value, false);
  }

  @Override
  public byte[] encodeReadable(T value) {
    return checked(value, true);
  }

  private byte[] checked(T value, boolean mustRead) {
    byte[] bytes;
    try {
      bytes = jsonb.toJson(value).getBytes(StandardCharsets.UTF_8);
    } catch (JsonbException e) {
      throw explained(e);
    }
    RoundTrip.check(value, declared, mustRead, () -> decode(bytes));
    return bytes;
  }

  @Override
  public T decode(byte[] bytes) {
    try {
      return jsonb.fromJson(new String(bytes, StandardCharsets.UTF_8), type);
    } catch (JsonbException e) {
      throw explained(e);
    }
  }

  /** Adds the remedy to a failure of access, which the provider's own message leaves out. */
  private JsonbException explained(JsonbException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IllegalAccessException) {
        return new JsonbException(
            "JSON-B cannot access %s, or a type in it. If a class or record is not public, make it public: %s"
                .formatted(type.getTypeName(), failure.getMessage()),
            failure);
      }
    }
    return failure;
  }
}
