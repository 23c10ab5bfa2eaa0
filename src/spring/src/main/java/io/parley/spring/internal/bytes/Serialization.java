package io.parley.spring.internal.bytes;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ConfigurableObjectInputStream;

/**
 * Java's serialization for the allowed classes only, because whoever may write to Parley could
 * otherwise make the application run any class. Thread-safe.
 */
public final class Serialization {
  private static final String USUAL =
      """
      java.lang.*;java.math.*;java.net.URI;java.net.URL;java.sql.*;java.time.**;java.util.*;\
      java.util.concurrent.**;sun.util.calendar.ZoneInfo;org.springframework.cache.support.NullValue;\
      org.springframework.data.domain.*;org.springframework.http.*;org.springframework.security.**;\
      org.springframework.util.*;org.springframework.validation.**;org.springframework.web.**""";

  /** Keeps a few bytes from claiming the whole stack or heap. */
  private static final String LIMITS = "maxdepth=500;maxarray=16777216";

  private final ObjectInputFilter filter;
  private final @Nullable ClassLoader classes;

  /**
   * @param allowed further patterns, as for {@link ObjectInputFilter.Config#createFilter}
   */
  public Serialization(List<String> allowed, @Nullable ClassLoader classes) {
    this.filter =
        ObjectInputFilter.Config.createFilter(
            String.join(";", LIMITS, String.join(";", allowed), USUAL, "!*"));
    this.classes = classes;
  }

  /**
   * Serializes a value.
   *
   * @param what names the value in a message
   * @throws IllegalArgumentException if {@link #read} would refuse the bytes
   */
  public byte[] write(Object value, String what) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<String> refused = new ArrayList<>();
    try (ObjectOutputStream out =
        new ObjectOutputStream(bytes) {
          @Override
          protected void annotateClass(Class<?> type) {
            if (filter.checkInput(new OfClass(type)) == ObjectInputFilter.Status.REJECTED) {
              refused.add(type.getTypeName());
            }
          }
        }) {
      out.writeObject(value);
    } catch (NotSerializableException e) {
      throw new IllegalArgumentException(
          "%s has an object of %s, which must implement Serializable"
              .formatted(what, e.getMessage()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!refused.isEmpty()) {
      throw new IllegalArgumentException(
          "%s needs these classes in parley.allowed-classes: %s"
              .formatted(what, String.join(", ", refused)));
    }
    return bytes.toByteArray();
  }

  /**
   * Deserializes a value.
   *
   * @throws IOException if a class has changed, is gone or is not allowed
   */
  public Object read(byte[] bytes) throws IOException {
    try (ObjectInputStream in =
        new ConfigurableObjectInputStream(new ByteArrayInputStream(bytes), classes)) {
      in.setObjectInputFilter(filter);
      return Objects.requireNonNull(in.readObject());
    } catch (ClassNotFoundException | RuntimeException e) {
      throw new IOException(e);
    }
  }

  private record OfClass(Class<?> serialClass) implements ObjectInputFilter.FilterInfo {
    @Override
    public long arrayLength() {
      return -1;
    }

    @Override
    public long depth() {
      return 0;
    }

    @Override
    public long references() {
      return 0;
    }

    @Override
    public long streamBytes() {
      return 0;
    }
  }
}
