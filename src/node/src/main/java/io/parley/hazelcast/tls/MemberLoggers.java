package io.parley.hazelcast.tls;

import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.StandardLoggerFactory;
import java.lang.reflect.Field;
import java.util.logging.Logger;

/**
 * Names the loggers of the Hazelcast that this class loader has. The JVM shares loggers by name, so
 * a filter on one of them would also apply to an application's own Hazelcast.
 */
public final class MemberLoggers {
  private static volatile String prefix = "";

  private MemberLoggers() {}

  /** The logger to which a class of Hazelcast writes. */
  public static Logger of(String className) {
    return Logger.getLogger(prefix + className);
  }

  /** Gives all names a prefix. Call it before any other use of Hazelcast. */
  public static void moveBelow(String namePrefix) {
    prefix = namePrefix;
    // Hazelcast takes a factory only from a system property, which the application's would read
    // too.
    set(
        "loggerFactory",
        new StandardLoggerFactory() {
          @Override
          protected ILogger createLogger(String name) {
            return super.createLogger(namePrefix + name);
          }
        });
    set("loggerFactoryClassOrType", System.getProperty("hazelcast.logging.class", "jdk"));
  }

  private static void set(String name, Object value) {
    try {
      Field field = com.hazelcast.logging.Logger.class.getDeclaredField(name);
      field.setAccessible(true);
      field.set(null, value);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This Hazelcast has no field " + name, e);
    }
  }
}
