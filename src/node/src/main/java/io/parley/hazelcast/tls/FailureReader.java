package io.parley.hazelcast.tls;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.internal.nio.ClassLoaderUtil;
import com.hazelcast.internal.serialization.SerializationClassNameFilter;
import com.hazelcast.nio.serialization.ClassNameFilter;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes the exceptions that members answer with, using Java serialization. Hazelcast checks
 * only class names, so this class also limits sizes. A list that claims 2,000 million elements
 * would take eight gigabytes before its first element is read.
 */
final class FailureReader {
  /** A stack trace has 1,024 lines at most. */
  private static final ObjectInputFilter SMALL =
      ObjectInputFilter.Config.createFilter(
          "maxarray=1024;maxdepth=50;maxrefs=50000;maxbytes=1000000");

  private final ClassNameFilter classes;

  /**
   * Creates a reader that refuses all other classes than the allowed ones.
   *
   * @param classes the allowed classes
   */
  FailureReader(JavaSerializationFilterConfig classes) {
    this.classes = new SerializationClassNameFilter(classes);
  }

  private final class Input extends ObjectInputStream {
    private final @Nullable ClassLoader loader;

    Input(InputStream in, @Nullable ClassLoader loader) throws IOException {
      super(in);
      this.loader = loader;
      setObjectInputFilter(SMALL);
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass described) throws ClassNotFoundException {
      classes.filter(described.getName());
      return ClassLoaderUtil.loadClass(loader, described.getName());
    }

    @Override
    protected Class<?> resolveProxyClass(String[] interfaces) {
      throw new SecurityException("proxy: a failure has none");
    }
  }

  /** The next object. */
  Object read(InputStream in, @Nullable ClassLoader loader) {
    try {
      return new Input(in, loader).readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw new HazelcastSerializationException(e);
    }
  }
}
