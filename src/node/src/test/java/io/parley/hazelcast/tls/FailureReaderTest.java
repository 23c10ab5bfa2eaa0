package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

class FailureReaderTest {
  private final FailureReader reader = new FailureReader(allowed());

  private static JavaSerializationFilterConfig allowed() {
    JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
    filter.setDefaultsDisabled(true);
    filter.getWhitelist().addPackages("java.lang").addClasses("java.util.ArrayList");
    filter
        .getWhitelist()
        .addClasses("[Ljava.lang.StackTraceElement;", "java.util.Collections$EmptyList");
    return filter;
  }

  private static byte[] written(Object object) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(object);
    }
    return bytes.toByteArray();
  }

  private Object read(byte[] bytes) {
    return reader.read(new ByteArrayInputStream(bytes), getClass().getClassLoader());
  }

  @Test
  void aFailureIsReadWithItsCause() throws IOException {
    RuntimeException failure = new IllegalStateException("why", new InterruptedException("so"));
    RuntimeException read = (RuntimeException) read(written(failure));
    assertEquals("why", read.getMessage());
    assertEquals("so", read.getCause().getMessage());
    assertEquals(failure.getStackTrace().length, read.getStackTrace().length);
  }

  @Test
  void aListThatStatesMoreThanAnyFailureHasTakesNoMemory() throws IOException {
    int size = 1000;
    byte[] bytes = written(new ArrayList<>(Collections.nCopies(size, 7)));
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int at = 0;
    while (buffer.getInt(at) != size) {
      at++;
    }
    buffer.putInt(at, Integer.MAX_VALUE - 8);
    assertThrows(HazelcastSerializationException.class, () -> read(bytes));
  }

  @Test
  void whatIsNoFailureIsNotRead() throws IOException {
    byte[] bytes = written(new HashMap<>());
    assertThrows(SecurityException.class, () -> read(bytes));
  }
}
